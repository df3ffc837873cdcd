#pragma once

#include <cstddef>
#include <string>
#include <system_error>

namespace swimscope::platform {

/// Reads a file or a pipe into `text`. Returns std::errc::file_too_large for more than `maxBytes`
/// bytes, and std::errc::broken_pipe if a pipe has no writer for three seconds.
std::error_code readFile(const std::string& path, std::size_t maxBytes, std::string& text);

}  // namespace swimscope::platform
