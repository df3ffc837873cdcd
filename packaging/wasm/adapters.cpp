// Replaces the engine's sources that need a native library. NATIVE_SOURCES in module.py lists them.

#include <cstdio>
#include <cstdlib>

#include <arpa/inet.h>

#include "engine/common/base/base64_groups.h"
#include "engine/common/base/checksum.h"
#include "engine/common/base/rewording.h"
#include "engine/common/platform/network.h"
#include "engine/node/wire/aes_gcm.h"
#include "engine/node/wire/snappy.h"

namespace {

/// Has the layout of Span in primitives.zig.
struct Span {
    template <typename Range>
    explicit Span(const Range& range) : data(range.data()), size(range.size()) {}

    const void* data;
    std::size_t size;
};

/// Ends the module. engine.js reports the message as an exception.
[[noreturn]] void failUnsupported(const char* feature) {
    std::fprintf(stderr, "Cannot use %s in the browser\n", feature);
    std::abort();
}

}  // namespace

extern "C" {

void zigEncrypt(const Span& key, const std::uint8_t* nonce, const Span& aad, const Span& text,
                std::uint8_t* tag);
bool zigDecrypt(const Span& key, const std::uint8_t* nonce, const Span& aad, const Span& text,
                const std::uint8_t* tag);
std::uint32_t zigCrc32(const Span& bytes);
void zigEncodeBase64(const Span& bytes, const Span& text);
void zigDecodeBase64(const Span& text, const Span& bytes);

// Zig's C++ runtime for WASI lacks the following three functions.

void* __cxa_allocate_exception(std::size_t) noexcept {
    failUnsupported("C++ exceptions");
}

void __cxa_throw(void*, std::type_info*, void* (*)(void*)) {
    failUnsupported("C++ exceptions");
}

/// The only thread never exits, so its destructors need not run.
int __cxa_thread_atexit(void (*)(void*), void*, void*) {
    return 0;
}

}  // extern "C"

namespace swimscope::platform {

/// Rejects "%interface", because a page has no network interfaces.
std::optional<RawAddress> parseAddress(const std::string& text) {
    const bool isV6 = text.find(':') != std::string::npos;
    RawAddress address{base::Bytes(isV6 ? sizeof(in6_addr) : sizeof(in_addr))};
    if (text.find('\0') != std::string::npos ||
        inet_pton(isV6 ? AF_INET6 : AF_INET, text.c_str(), address.bytes.data()) != 1) {
        return std::nullopt;
    }
    return address;
}

std::string formatAddress(const RawAddress& address) {
    std::array<char, INET6_ADDRSTRLEN> text{};
    const int family = address.bytes.size() == sizeof(in_addr) ? AF_INET : AF_INET6;
    inet_ntop(family, address.bytes.data(), text.data(), text.size());
    return text.data();
}

}  // namespace swimscope::platform

namespace swimscope::base {

std::uint32_t crc32(BytesView bytes) {
    return zigCrc32(Span(bytes));
}

std::string toBase64(BytesView bytes) {
    std::string text((bytes.size() + 2) / 3 * 4, '\0');
    zigEncodeBase64(Span(bytes), Span(text));
    return text;
}

Bytes decodeBase64Groups(std::string_view groups) {
    Bytes bytes(groups.size() / 4 * 3);
    zigDecodeBase64(Span(groups), Span(bytes));
    return bytes;
}

/// Only the CLI sets rewordings.
std::string reword(std::string text) {
    return text;
}

}  // namespace swimscope::base

namespace swimscope::wire {

struct AesGcm::Impl {
    base::Bytes key;
};

AesGcm::AesGcm() : m_impl(std::make_unique<Impl>()) {}
AesGcm::~AesGcm() = default;

bool AesGcm::setKey(base::BytesView key) {
    m_impl->key = base::toBytes(key);
    // Zig has no AES-192.
    return key.size() == 16 || key.size() == 32;
}

AesGcm::Tag AesGcm::encrypt(const Nonce& nonce, base::BytesView aad, std::span<std::uint8_t> text) {
    Tag tag;
    zigEncrypt(Span(m_impl->key), nonce.data(), Span(aad), Span(text), tag.data());
    return tag;
}

bool AesGcm::decrypt(const Nonce& nonce, base::BytesView aad, Tag tag,
                     std::span<std::uint8_t> text) {
    return zigDecrypt(Span(m_impl->key), nonce.data(), Span(aad), Span(text), tag.data());
}

/// Simulated nodes use NonceSource::Seeded.
Nonce generateSecureNonce() {
    failUnsupported("secure nonces");
}

/// Simulated nodes compress only with LZW.
std::optional<base::Bytes> snappyDecompress(base::BytesView, std::size_t) {
    failUnsupported("Snappy");
}

}  // namespace swimscope::wire
