// Replaces the glibc functions that load shared libraries at run time. In a static program, they
// would load libraries of the host, which may belong to an incompatible glibc version.
//
// Only unused features of third-party libraries refer to these functions, such as SQLite extensions
// and OpenSSL sockets. Swimscope resolves host names with c-ares and uses numeric ports. Each
// replacement reports a failure.

#include <cerrno>
#include <cstddef>

#include <netdb.h>
#include <openssl/crypto.h>

namespace {

// The host's OpenSSL configuration may require a provider module, which cannot be loaded.
[[maybe_unused]] const int kOpenSslResult =
    OPENSSL_init_crypto(OPENSSL_INIT_NO_LOAD_CONFIG, nullptr);

}  // namespace

extern "C" {

void* __wrap_dlopen(const char*, int) {
    return nullptr;
}

int __wrap_getaddrinfo(const char*, const char*, const addrinfo*, addrinfo**) {
    return EAI_FAIL;
}

hostent* __wrap_gethostbyname(const char*) {
    return nullptr;
}

servent* __wrap_getservbyname(const char*, const char*) {
    return nullptr;
}

int __wrap_getservbyname_r(const char*, const char*, servent*, char*, std::size_t,
                           servent** found) {
    *found = nullptr;
    return ENOENT;
}

int __wrap_getservbyport_r(int, const char*, servent*, char*, std::size_t, servent** found) {
    *found = nullptr;
    return ENOENT;
}

int __wrap_getnetbyname_r(const char*, netent*, char*, std::size_t, netent** found, int*) {
    *found = nullptr;
    return ENOENT;
}

int __wrap_getprotobyname_r(const char*, protoent*, char*, std::size_t, protoent** found) {
    *found = nullptr;
    return ENOENT;
}

// libpcap can capture live from D-Bus, which needs libsystemd. Debian 12 has only a shared version
// of that library. Swimscope only reads files, so these entry points report that no such device
// exists.

void* __wrap_dbus_create(const char*, char*, int* isDbusDevice) {
    *isDbusDevice = 0;
    return nullptr;
}

int __wrap_dbus_findalldevs(void*, char*) {
    return 0;
}

}  // extern "C"
