#include "engine/base/text_file.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include "engine/base/bytes.h"

namespace swimscope::base {

namespace {

constexpr std::size_t kChunkSize = 65536;
/// Number of retries, and milliseconds between them, while waiting for a pipe to get a writer.
constexpr int kPipeRetries = 300;
constexpr int kPipeRetryMs = 10;

struct ScopedFd {
    int number;
    explicit ScopedFd(int opened) : number(opened) {}
    ScopedFd(const ScopedFd&) = delete;
    ScopedFd& operator=(const ScopedFd&) = delete;
    ~ScopedFd() {
        if (number >= 0) {
            ::close(number);
        }
    }
};

/// Returns true for printable UTF-8. Carriage returns are allowed for Windows line endings.
bool isText(std::string text) {
    std::replace(text.begin(), text.end(), '\r', '\n');
    return isPrintableUtf8(asBytes(text));
}

}  // namespace

std::optional<Phrase> fileTypeError(const std::string& path) {
    std::error_code ignored;
    switch (std::filesystem::status(path, ignored).type()) {
        case std::filesystem::file_type::directory:
            return phrase("{0} is a directory", path);
        case std::filesystem::file_type::character:
        case std::filesystem::file_type::block:
            return phrase("{0} is a device file", path);
        default:
            return std::nullopt;
    }
}

Result<std::string> readFile(const std::string& path, std::size_t maxBytes) {
    if (auto other = fileTypeError(path)) {
        return Error{*std::move(other)};
    }
    const auto failure = [&path] {
        return Error{phrase("Cannot read {0}: {1}", path, std::string(std::strerror(errno)))};
    };
    // O_NONBLOCK prevents open() from blocking on a pipe that has no writer.
    const ScopedFd file{::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC)};
    if (file.number < 0) {
        return failure();
    }
    std::error_code ignored;
    const bool isPipe = std::filesystem::is_fifo(path, ignored);
    int retries = 0;
    std::string text;
    while (text.size() <= maxBytes) {
        const std::size_t before = text.size();
        text.resize(before + kChunkSize);
        const ssize_t count = ::read(file.number, text.data() + before, kChunkSize);
        text.resize(before + static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
        if (count == 0 && isPipe && text.empty()) {
            if (++retries > kPipeRetries) {
                return Error{phrase("{0} is a pipe with no writer", path)};
            }
            ::poll(nullptr, 0, kPipeRetryMs);
        } else if (count == 0) {
            return text;
        } else if (count < 0 && errno == EAGAIN) {
            pollfd request{file.number, POLLIN, 0};
            ::poll(&request, 1, -1);
        } else if (count < 0 && errno != EINTR) {
            return failure();
        }
    }
    return Error{phrase("{0} is larger than {1} bytes", path, maxBytes)};
}

Result<std::string> readTextFile(const std::string& path, std::size_t maxBytes) {
    auto text = readFile(path, maxBytes);
    if (text && !isText(*text)) {
        return Error{phrase("{0} is not a text file", path)};
    }
    return text;
}

}  // namespace swimscope::base
