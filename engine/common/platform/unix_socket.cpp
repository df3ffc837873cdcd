#include "engine/common/platform/unix_socket.h"

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <string_view>

#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "engine/common/platform/network.h"

namespace swimscope::platform {

namespace {

constexpr std::size_t kMaxTextBytes = 4096;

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
    Descriptor socket = createSocket(AF_UNIX, SOCK_STREAM);
    if (!setNonBlocking(socket) ||
        setUp(socket.get(), reinterpret_cast<const sockaddr*>(&address))) {
        return socket;
    }
    const int error = errno;
    ::close(socket.release());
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

void notifyServiceReady() {
    const char* const path = std::getenv("NOTIFY_SOCKET");
    if (!path) {
        return;
    }
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    const std::size_t length =
        std::string_view(path).copy(address.sun_path, sizeof(address.sun_path));
    // "@" stands for the abstract namespace.
    if (address.sun_path[0] == '@') {
        address.sun_path[0] = '\0';
    }
    constexpr std::string_view kMessage = "READY=1";
    const Descriptor sender = createSocket(AF_UNIX, SOCK_DGRAM);
    ::sendto(sender.get(), kMessage.data(), kMessage.size(), MSG_NOSIGNAL,
             reinterpret_cast<const sockaddr*>(&address),
             static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + length));
}

Descriptor acceptConnection(const Descriptor& listener) {
    Descriptor socket = acceptConnection(listener.get());
    setNonBlocking(socket);
    return socket;
}

void sendText(const Descriptor& socket, const std::string& text) {
    ::send(socket.get(), text.data(), std::min(text.size(), kMaxTextBytes), MSG_NOSIGNAL);
}

std::string receiveText(const Descriptor& socket) {
    std::string text(kMaxTextBytes, '\0');
    const ssize_t size = ::recv(socket.get(), text.data(), text.size(), 0);
    text.resize(size > 0 ? static_cast<std::size_t>(size) : 0);
    return text;
}

}  // namespace swimscope::platform
