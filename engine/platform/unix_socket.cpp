#include "engine/platform/unix_socket.h"

#include <cerrno>
#include <filesystem>

#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

namespace swimscope::platform {

namespace {

/// Creates a socket and calls `setUp` with it and the address of `path`.
template <typename Function>
Descriptor openUnixSocket(const std::string& path, Function setUp) {
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    if (path.empty() || path.size() >= sizeof(address.sun_path)) {
        errno = path.empty() ? ENOENT : ENAMETOOLONG;
        return Descriptor(-1);
    }
    path.copy(address.sun_path, path.size());
    const int fd = ::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (fd < 0 || setUp(fd, reinterpret_cast<const sockaddr*>(&address))) {
        return Descriptor(fd);
    }
    const int error = errno;
    ::close(fd);
    errno = error;
    return Descriptor(-1);
}

}  // namespace

Descriptor connectUnixSocket(const std::string& path) {
    return openUnixSocket(path, [](int fd, const sockaddr* address) {
        return ::connect(fd, address, sizeof(sockaddr_un)) == 0;
    });
}

Descriptor listenUnixSocket(const std::string& path) {
    std::error_code ignored;
    if (std::filesystem::is_socket(path, ignored) && !connectUnixSocket(path) &&
        errno == ECONNREFUSED) {
        ::unlink(path.c_str());
    }
    // No client can connect before listen(), so the mode is set in time.
    return openUnixSocket(path, [&path](int fd, const sockaddr* address) {
        return ::bind(fd, address, sizeof(sockaddr_un)) == 0 && ::chmod(path.c_str(), 0660) == 0 &&
               ::listen(fd, SOMAXCONN) == 0;
    });
}

}  // namespace swimscope::platform
