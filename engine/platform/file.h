#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <system_error>

namespace swimscope::platform {

/// Reads a file or a pipe into `text`. Returns std::errc::file_too_large for more than `maxBytes`
/// bytes, and std::errc::broken_pipe if a pipe has no writer for three seconds.
std::error_code readFile(const std::string& path, std::size_t maxBytes, std::string& text);

/// Creates the file if necessary and restricts it to its owner. Keeps existing contents.
std::error_code createPrivateFile(const std::string& path);

/// Atomically replaces the file with one that contains `text` and that only its owner can access.
std::error_code replacePrivateFile(const std::string& path, std::string_view text);

}  // namespace swimscope::platform
