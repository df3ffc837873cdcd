#include "engine/common/platform/input_file.h"

#include <cerrno>
#include <utility>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/common/platform/terminal.h"

namespace swimscope::platform {

InputFile::InputFile(const std::string& path, std::function<bool()> keepWaiting)
    : m_keepWaiting(std::move(keepWaiting)),
      m_isStandardInput(path == "-"),
      m_descriptor(m_isStandardInput
                       ? duplicate(STDIN_FILENO).release()
                       : ::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC)) {
    struct stat status{};
    if (!m_descriptor || ::fstat(m_descriptor.get(), &status) != 0) {
        m_error = {errno, std::generic_category()};
    } else if (S_ISREG(status.st_mode)) {
        m_size = static_cast<std::uint64_t>(status.st_size);
    }
}

std::FILE* InputFile::openStream() {
    if (m_error) {
        return nullptr;
    }
#ifdef __APPLE__
    const auto readInput = [](void* self, char* buffer, int capacity) {
        return static_cast<int>(static_cast<InputFile*>(self)->read(buffer, capacity));
    };
    std::FILE* const stream = ::funopen(this, readInput, nullptr, nullptr, nullptr);
#else
    const auto readInput = [](void* self, char* buffer, std::size_t capacity) {
        return static_cast<ssize_t>(static_cast<InputFile*>(self)->read(buffer, capacity));
    };
    std::FILE* const stream = ::fopencookie(this, "r", {readInput, nullptr, nullptr, nullptr});
#endif
    if (!stream) {
        m_error = {errno, std::generic_category()};
    }
    return stream;
}

bool InputFile::isTerminal() const {
    return platform::isTerminal(m_descriptor.get());
}

std::size_t InputFile::read(char* buffer, std::size_t capacity) {
    std::chrono::milliseconds timeout(0);
    do {
        const bool isReady = m_size || waitReadable({m_descriptor.get()}, timeout);
        timeout = kWaitInterval;
        // Other processes share the flags of standard input, so it stays blocking. Any other pipe
        // is read anyway, because poll() does not report a writer that left before open().
        if (m_isStandardInput && !isReady) {
            continue;
        }
        const ssize_t count = ::read(m_descriptor.get(), buffer, capacity);
        const bool isBeforeFirstWriter = count == 0 && m_bytesRead == 0 && !isReady;
        if (count >= 0 && !isBeforeFirstWriter) {
            m_bytesRead += static_cast<std::uint64_t>(count);
            return static_cast<std::size_t>(count);
        }
        if (count < 0 && errno != EAGAIN && errno != EINTR) {
            m_error = {errno, std::generic_category()};
            return 0;
        }
    } while (m_keepWaiting());
    return 0;
}

}  // namespace swimscope::platform
