#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "engine/common/platform/descriptor.h"

/// Blocking access to the standard streams, which may be terminals, pipes, sockets or files.
namespace swimscope::platform {

bool isTerminal(int fd);
/// Returns the number of columns, or 0 if `fd` is not a terminal or its width is unknown.
std::size_t terminalWidth(int fd);

/// Returns true if a program reads a line from the controlling terminal without an echo.
bool isPasswordPromptOpen();

/// Returns true if the other end of a pipe, socket or terminal is closed. Does not block.
bool isHungUp(int fd);

/// Like dup(). On failure, errno contains the reason.
Descriptor duplicate(int fd);

/// Blocks until input is available and returns up to 64 KiB. Returns an empty string at the end of
/// the input or on an error.
std::string readSome(int fd);
/// Blocks until all of `text` is written, even if `fd` is non-blocking. Returns 0 or the errno
/// value.
int writeAll(int fd, std::string_view text);

}  // namespace swimscope::platform
