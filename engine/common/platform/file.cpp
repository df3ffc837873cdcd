#include "engine/common/platform/file.h"

#include <array>
#include <atomic>
#include <cerrno>
#include <charconv>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <thread>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/common/platform/descriptor.h"
#include "engine/common/platform/terminal.h"

namespace swimscope::platform {

namespace {

/// Number of retries, and the time between them, while waiting for a pipe to get a writer or
/// a reader.
constexpr int kPipeRetries = 300;
constexpr std::chrono::milliseconds kPipeRetryDelay(10);

std::error_code lastError() {
    return {errno, std::generic_category()};
}

bool isSameFile(const struct stat& a, const struct stat& b) {
    return a.st_dev == b.st_dev && a.st_ino == b.st_ino;
}

std::error_code writeToDescriptor(int fd, std::string_view text) {
    return {writeAll(fd, text), std::generic_category()};
}

std::error_code writeToPipe(const std::string& path, std::string_view text) {
    for (int retries = 0; retries <= kPipeRetries; ++retries) {
        // With O_NONBLOCK, open() fails with ENXIO instead of blocking until there is a reader.
        const Descriptor pipe(::open(path.c_str(), O_WRONLY | O_NONBLOCK | O_CLOEXEC));
        if (pipe) {
            return writeToDescriptor(pipe.get(), text);
        }
        if (errno != ENXIO) {
            return lastError();
        }
        std::this_thread::sleep_for(kPipeRetryDelay);
    }
    return make_error_code(std::errc::broken_pipe);
}

/// Returns N for a path such as /dev/fd/N or /proc/self/fd/N, and -1 for any other path.
int parseDescriptorPath(const std::filesystem::path& path) {
    int fd = -1;
    std::error_code ignored;
    if (std::filesystem::equivalent(path.parent_path(), "/dev/fd", ignored)) {
        const std::string name = path.filename().string();
        std::from_chars(name.data(), name.data() + name.size(), fd);
    }
    return fd;
}

/// Returns the end of a chain of symbolic links. Unlike with canonical(), it need not exist.
std::filesystem::path followLinks(std::filesystem::path path) {
    constexpr int kMaxLinks = 40;
    for (int links = 0; links < kMaxLinks; ++links) {
        std::error_code isNoLink;
        const std::filesystem::path next = std::filesystem::read_symlink(path, isNoLink);
        if (isNoLink) {
            break;
        }
        path = path.parent_path() / next;
    }
    return path;
}

/// Checks that `path` leads to `target`, and that `target` is missing or a writable regular file.
std::error_code checkReplaceable(const std::string& path, const std::string& target) {
    // Unlike followLinks(), stat() refuses a link that another user has placed in a shared folder.
    struct stat viaPath{};
    const bool exists = ::stat(path.c_str(), &viaPath) == 0;
    if (!exists && errno != ENOENT) {
        return lastError();
    }
    struct stat direct{};
    const bool targetExists = ::lstat(target.c_str(), &direct) == 0;
    if (!exists && !targetExists) {
        return {};
    }
    if (!S_ISREG(viaPath.st_mode) || !isSameFile(viaPath, direct)) {
        return make_error_code(std::errc::not_supported);
    }
    // rename() would ignore the write protection of the file.
    return ::faccessat(AT_FDCWD, target.c_str(), W_OK, AT_EACCESS) == 0 ? std::error_code()
                                                                        : lastError();
}

std::error_code copyOwnerAndMode(const struct stat& old, int fd) {
    constexpr auto kSameOwner = static_cast<uid_t>(-1);
    const bool keepsGroup =
        ::fchown(fd, old.st_uid, old.st_gid) == 0 || ::fchown(fd, kSameOwner, old.st_gid) == 0;
    mode_t mode = old.st_mode & 0777;
    if (!keepsGroup) {
        const mode_t othersAsGroup = (mode & 0007) << 3;
        mode &= 0707 | othersAsGroup;
    }
    // A file system without modes, such as FAT, refuses the call. The file then stays as created.
    const bool isDone = ::fchmod(fd, mode) == 0 || errno == EPERM || errno == ENOTSUP;
    return isDone ? std::error_code() : lastError();
}

/// Returns true if the file can be one that FileLock has created, possibly before a crash.
bool isLockFile(const struct stat& file) {
    return S_ISREG(file.st_mode) && file.st_size == 0 && (file.st_mode & 0077) == 0;
}

}  // namespace

std::error_code readFile(const std::string& path, std::size_t maxBytes, std::string& text) {
    // O_NONBLOCK prevents open() from blocking on a pipe that has no writer.
    const Descriptor file(::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
    if (!file) {
        return lastError();
    }
    std::error_code ignored;
    const bool isPipe = std::filesystem::is_fifo(path, ignored);
    text.clear();
    for (int retries = 0; retries <= kPipeRetries; ++retries) {
        const std::error_code error = readToEnd(file.get(), maxBytes, text);
        if (error || !isPipe || !text.empty()) {
            return error;
        }
        std::this_thread::sleep_for(kPipeRetryDelay);
    }
    return make_error_code(std::errc::broken_pipe);
}

std::error_code readToEnd(int fd, std::size_t maxBytes, std::string& text) {
    std::array<char, 16384> chunk;
    while (text.size() <= maxBytes) {
        const ssize_t count = ::read(fd, chunk.data(), chunk.size());
        if (count > 0) {
            text.append(chunk.data(), static_cast<std::size_t>(count));
        } else if (count == 0) {
            return {};
        } else if (errno == EAGAIN) {
            waitReadable({fd});
        } else if (errno != EINTR) {
            return lastError();
        }
    }
    return make_error_code(std::errc::file_too_large);
}

std::error_code createPrivateFile(const std::string& path) {
    const Descriptor file(::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
    return file ? std::error_code() : lastError();
}

Descriptor openForAppending(const std::string& path) {
    return Descriptor(::open(path.c_str(), O_WRONLY | O_APPEND | O_CLOEXEC));
}

FileReplacement::~FileReplacement() {
    if (!m_temporary.empty()) {
        ::unlink(m_temporary.c_str());
    }
}

std::error_code FileReplacement::open(const std::string& path, NewFileMode mode) {
    m_target = followLinks(path).string();
    if (const std::error_code error = checkReplaceable(path, m_target)) {
        return error;
    }
    // The old file may be private, and commit() copies its mode only at the end.
    std::error_code ignored;
    return createTemporary(std::filesystem::exists(m_target, ignored) ? NewFileMode::Private
                                                                      : mode);
}

std::error_code FileReplacement::createTemporary(NewFileMode mode) {
    // mkostemp() cannot apply the umask. The name omits that of the target, which may already have
    // the maximum length.
    constexpr int kMaxAttempts = 100;
    static std::atomic<unsigned> counter = 0;
    const std::filesystem::path folder = std::filesystem::path(m_target).parent_path();
    for (int attempt = 0; attempt < kMaxAttempts; ++attempt) {
        const std::string path =
            folder / (".swimscope-" + std::to_string(::getpid()) + "-" + std::to_string(++counter));
        Descriptor file(::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
                               mode == NewFileMode::Private ? 0600 : 0666));
        if (file) {
            m_temporary = path;
            m_file.emplace(std::move(file));
            return {};
        }
        if (errno != EEXIST) {
            return lastError();
        }
    }
    return make_error_code(std::errc::file_exists);
}

std::error_code FileReplacement::write(std::string_view text) {
    return writeToDescriptor(m_file->get(), text);
}

std::error_code FileReplacement::commit() {
    if (struct stat old{}; ::lstat(m_target.c_str(), &old) == 0) {
        if (!S_ISREG(old.st_mode)) {
            return make_error_code(std::errc::not_supported);
        }
        if (const std::error_code error = copyOwnerAndMode(old, m_file->get())) {
            return error;
        }
    }
    if (::fsync(m_file->get()) != 0) {
        return lastError();
    }
    // Once the file has its name, closing it could release the locks of an SQLite connection.
    m_file.reset();
    if (::rename(m_temporary.c_str(), m_target.c_str()) != 0) {
        return lastError();
    }
    m_temporary.clear();
    // The file has been replaced, so a folder that cannot be read or synced is not an error.
    const std::filesystem::path parent = std::filesystem::path(m_target).parent_path() / ".";
    if (const Descriptor folder(::open(parent.c_str(), O_RDONLY | O_CLOEXEC)); folder) {
        ::fsync(folder.get());
    }
    return {};
}

std::error_code writeFile(const std::string& path, std::string_view text, NewFileMode mode) {
    if (struct stat file{}; ::stat(path.c_str(), &file) == 0) {
        // A descriptor can refer to a regular file, to which the shell appends other output too.
        for (const int fd : {parseDescriptorPath(path), STDOUT_FILENO, STDERR_FILENO}) {
            if (struct stat stream{}; ::fstat(fd, &stream) == 0 && isSameFile(file, stream)) {
                return writeToDescriptor(fd, text);
            }
        }
        if (S_ISFIFO(file.st_mode)) {
            return writeToPipe(path, text);
        }
    }
    FileReplacement replacement;
    if (const std::error_code error = replacement.open(path, mode)) {
        return error;
    }
    if (const std::error_code error = replacement.write(text)) {
        return error;
    }
    return replacement.commit();
}

std::error_code createTemporaryFile(std::string& path) {
    path += "." + std::string(6, 'X');
    const Descriptor file(::mkostemp(path.data(), O_CLOEXEC));
    return file ? std::error_code() : lastError();
}

FileLock::~FileLock() {
    struct stat file{};
    if (m_file && ::lstat(m_path.c_str(), &file) == 0 && isLockFile(file)) {
        ::unlink(m_path.c_str());
    }
}

std::error_code FileLock::acquire(const std::string& path) {
    Descriptor file(::open(path.c_str(), O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600));
    struct stat status{};
    if (!file || ::flock(file.get(), LOCK_EX | LOCK_NB) != 0 || ::fstat(file.get(), &status) != 0) {
        return lastError();
    }
    if (status.st_nlink == 0) {
        // The previous owner deleted the file after open(), so this lock excludes no other caller.
        return make_error_code(std::errc::operation_would_block);
    }
    m_path = path;
    m_file.emplace(std::move(file));
    return {};
}

}  // namespace swimscope::platform
