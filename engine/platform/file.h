#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>

#include "engine/platform/descriptor.h"

namespace swimscope::platform {

/// Reads a file or a pipe into `text`. Returns std::errc::file_too_large for more than `maxBytes`
/// bytes, and std::errc::broken_pipe if a pipe has no writer for three seconds.
std::error_code readFile(const std::string& path, std::size_t maxBytes, std::string& text);
/// Appends the input of a descriptor to `text` until its end, blocking if necessary. Returns
/// std::errc::file_too_large for more than `maxBytes` bytes.
std::error_code readToEnd(int fd, std::size_t maxBytes, std::string& text);

/// Creates the file if necessary and restricts it to its owner. Keeps existing contents.
std::error_code createPrivateFile(const std::string& path);

/// Renames a file, replacing `to`. Blocks until the contents and the new name are on the disk, so
/// that a power cut leaves either the previous file or the complete new one.
std::error_code renameDurably(const std::string& from, const std::string& to);

/// Atomically replaces the file with one that contains `text` and that only its owner can access.
std::error_code replacePrivateFile(const std::string& path, std::string_view text);

/// Creates an empty file that only its owner can access, and appends a unique suffix to `path`.
std::error_code createTemporaryFile(std::string& path);

/// An exclusive advisory lock that the kernel releases when the process ends. The lock file is
/// created on demand and deleted on destruction.
class FileLock {
public:
    FileLock() = default;
    ~FileLock();

    /// Returns std::errc::operation_would_block if another FileLock in any process owns `path`.
    /// Never blocks. Must not be called again after a success.
    std::error_code acquire(const std::string& path);

private:
    std::string m_path;
    std::optional<Descriptor> m_file;
};

}  // namespace swimscope::platform
