#pragma once

#include <string>

#include "engine/platform/descriptor.h"

/// Non-blocking Unix stream sockets. On failure, the descriptor is invalid and errno is set.
namespace swimscope::platform {

Descriptor connectUnixSocket(const std::string& path);
/// Creates a listening socket with mode 0660. Replaces a socket file that has no listener, and
/// fails with EADDRINUSE for any other existing file.
Descriptor listenUnixSocket(const std::string& path);

}  // namespace swimscope::platform
