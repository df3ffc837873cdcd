#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <functional>
#include <optional>
#include <string>
#include <system_error>

#include "engine/common/platform/descriptor.h"

namespace swimscope::platform {

/// A file or pipe for a C library that reads from a FILE. Unlike with fopen(), the caller can end
/// the wait for a pipe. Use an object on one thread.
class InputFile {
public:
    static constexpr std::chrono::milliseconds kWaitInterval{100};

    /// Opens `path`, or standard input for "-", without blocking. A read calls `keepWaiting` before
    /// it waits and after each kWaitInterval. If the result is false, the input ends there.
    InputFile(const std::string& path, std::function<bool()> keepWaiting);
    InputFile(InputFile&&) = delete;

    /// Returns a stream that the caller must close before this object is destroyed, or null if
    /// error() is set. Call it only once.
    std::FILE* openStream();

    /// Returns the reason why opening or reading has failed.
    std::error_code error() const { return m_error; }
    bool isTerminal() const;
    /// Returns the number of bytes read from the file, including those that the stream buffers.
    std::uint64_t bytesRead() const { return m_bytesRead; }
    /// Returns the size in bytes that a regular file had when it was opened.
    std::optional<std::uint64_t> size() const { return m_size; }

private:
    /// Returns 0 at the end of the input and after an error.
    std::size_t read(char* buffer, std::size_t capacity);

    const std::function<bool()> m_keepWaiting;
    const bool m_isStandardInput;
    const Descriptor m_descriptor;
    std::error_code m_error;
    std::optional<std::uint64_t> m_size;
    std::uint64_t m_bytesRead = 0;
};

}  // namespace swimscope::platform
