#pragma once

#include <string>

#include "engine/common/platform/descriptor.h"

/// Non-blocking Unix stream sockets. On failure, the descriptor is invalid and errno is set.
namespace swimscope::platform {

Descriptor connectUnixSocket(const std::string& path);
/// Creates a listening socket with mode 0660. Replaces a socket file that has no listener, and
/// fails with EADDRINUSE for any other existing file.
Descriptor listenUnixSocket(const std::string& path);
Descriptor acceptConnection(const Descriptor& listener);

/// Sends at most 4,096 bytes of `text`, which an idle socket delivers in one piece. Ignores errors.
void sendText(const Descriptor& socket, const std::string& text);
/// Returns the text that a readable socket has received, or an empty string if the peer has closed.
std::string receiveText(const Descriptor& socket);

/// Reports a successful start to systemd, as sd_notify(3) does. Does nothing without NOTIFY_SOCKET.
void notifyServiceReady();

}  // namespace swimscope::platform
