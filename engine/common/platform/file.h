#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>

#include "engine/common/platform/descriptor.h"

namespace swimscope::platform {

/// Reads a file or a pipe into `text`. Returns std::errc::file_too_large for more than `maxBytes`
/// bytes, and std::errc::broken_pipe if a pipe has no writer for three seconds.
std::error_code readFile(const std::string& path, std::size_t maxBytes, std::string& text);
/// Appends the input of a descriptor to `text` until its end, blocking if necessary. Returns
/// std::errc::file_too_large for more than `maxBytes` bytes.
std::error_code readToEnd(int fd, std::size_t maxBytes, std::string& text);

/// Creates a missing file with mode 0600. An existing file keeps its contents and its mode.
std::error_code createPrivateFile(const std::string& path);

/// Opens an existing file for writes at its end. On failure, errno contains the reason.
Descriptor openForAppending(const std::string& path);

/// The mode of a file that did not exist before.
enum class NewFileMode {
    /// 0666 without the bits of the umask.
    Default,
    /// 0600.
    Private,
};

/// Replaces a regular file, or creates a missing one, by renaming a temporary file in its folder.
///
/// - Nothing changes before commit() succeeds. A power cut leaves the old or the complete new file.
/// - A symbolic link stays, and its target is replaced. Other hard links keep the old contents.
/// - The file keeps its mode and, where permitted, its owner and group. If the group changes, it
///   gets no more access than other users had.
class FileReplacement {
public:
    FileReplacement() = default;
    /// Deletes the temporary file unless it was committed.
    ~FileReplacement();

    /// Creates the temporary file. Returns std::errc::not_supported if `path` exists and is not a
    /// regular file, and fails for a file that the user may not write. Call it only once.
    std::error_code open(const std::string& path, NewFileMode mode);
    /// Returns the file that receives the new contents. It must be written in place.
    const std::string& temporaryPath() const { return m_temporary; }
    /// Returns the path that commit() replaces, which is not a symbolic link.
    const std::string& targetPath() const { return m_target; }
    std::error_code write(std::string_view text);
    /// Blocks until the contents and the new name are on the disk.
    std::error_code commit();

private:
    std::error_code createTemporary(NewFileMode mode);

    std::string m_target;
    std::string m_temporary;
    std::optional<Descriptor> m_file;
};

/// Writes directly if `path` is a pipe, /dev/fd/N or the standard output or error of this process,
/// and otherwise through a FileReplacement. Returns std::errc::broken_pipe if a pipe has no reader
/// for three seconds. Other layers call base::writeFile().
std::error_code writeFile(const std::string& path, std::string_view text, NewFileMode mode);

/// Creates an empty file that only its owner can access, and appends a unique suffix to `path`.
std::error_code createTemporaryFile(std::string& path);

/// An exclusive advisory lock that the kernel releases when the process ends. The lock file is
/// created on demand and deleted on destruction. A file that is not empty and private belongs to
/// another program, so it is locked but not deleted.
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
