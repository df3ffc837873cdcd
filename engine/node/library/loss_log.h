#pragma once

#include <chrono>
#include <cstddef>
#include <mutex>
#include <string>

namespace swimscope::library {

/// Reports lost messages on standard error, for a program that would otherwise not learn of them.
/// Thread-safe.
class LossLog {
public:
    /// Writes at most one failure per kWarningInterval, because a dead member can fail 100,000
    /// messages at once. The others are counted, and summarized before the next line.
    void reportFailure(const std::string& text);
    /// Writes the summary of the counted failures, if there are any.
    void flush();
    /// Writes one line, without a rate limit.
    static void write(const std::string& text);

private:
    void writeSummary();

    std::mutex m_mutex;
    std::chrono::steady_clock::time_point m_quietUntil;
    std::size_t m_suppressed = 0;
    std::string m_lastSuppressed;
};

}  // namespace swimscope::library
