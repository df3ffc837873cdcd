#include "engine/platform/file.h"

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <thread>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/platform/descriptor.h"
#include "engine/platform/terminal.h"

namespace swimscope::platform {

namespace {

/// Number of retries, and the time between them, while waiting for a pipe to get a writer.
constexpr int kPipeRetries = 300;
constexpr std::chrono::milliseconds kPipeRetryDelay(10);

std::error_code lastError() {
    return {errno, std::generic_category()};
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
    return file && ::fchmod(file.get(), 0600) == 0 ? std::error_code() : lastError();
}

std::error_code renameDurably(const std::string& from, const std::string& to) {
    const Descriptor file(::open(from.c_str(), O_RDONLY | O_CLOEXEC));
    if (!file || ::fsync(file.get()) != 0 || ::rename(from.c_str(), to.c_str()) != 0) {
        return lastError();
    }
    // The file has been replaced, so a folder that cannot be read or synced is not an error.
    const std::filesystem::path parent = std::filesystem::path(to).parent_path() / ".";
    if (const Descriptor folder(::open(parent.c_str(), O_RDONLY | O_CLOEXEC)); folder) {
        ::fsync(folder.get());
    }
    return {};
}

std::error_code replacePrivateFile(const std::string& path, std::string_view text) {
    // mkostemp() chooses a unique name and mode 0600, so concurrent writers do not interfere.
    std::string temporary = path + "." + std::string(6, 'X');
    const Descriptor file(::mkostemp(temporary.data(), O_CLOEXEC));
    if (!file) {
        return lastError();
    }
    std::error_code error(writeAll(file.get(), text), std::generic_category());
    if (!error) {
        error = renameDurably(temporary, path);
    }
    if (error) {
        ::unlink(temporary.c_str());
    }
    return error;
}

std::error_code createTemporaryFile(std::string& path) {
    path += "." + std::string(6, 'X');
    const Descriptor file(::mkostemp(path.data(), O_CLOEXEC));
    return file ? std::error_code() : lastError();
}

FileLock::~FileLock() {
    if (m_file) {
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
