#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "engine/observe/report.h"

namespace swimscope::headless {

/// Keeps strangers from filling a log with lines that say the same again and again. The first of
/// them is printed at once, of equal messages the first hundred; while others follow, every
/// kRepeatsEvery the last of them is, with how many like it were left out.
class RepeatedLines {
public:
    using Clock = std::chrono::steady_clock;
    static constexpr std::chrono::seconds kRepeatsEvery{10};

    explicit RepeatedLines(bool json) : m_json(json) {}

    /// What is to be printed of a report's line now.
    std::string pass(const observe::Report& report, std::string line, Clock::time_point now);
    /// Lines that waited for their time, or, at the end, for nothing more.
    std::string due(Clock::time_point now);
    std::string rest();
    /// When due() is wanted next.
    std::optional<Clock::time_point> next() const { return m_next; }
    /// The same for poll(), which waits for ever at -1.
    int timeout(Clock::time_point now) const;

private:
    struct Series {
        std::string last;
        std::uint64_t waiting = 0;
        /// After the first one.
        std::uint64_t printed = 0;
    };
    std::string lineOf(Series& series) const;

    const bool m_json;
    std::map<std::string, Series> m_series;
    std::optional<Clock::time_point> m_next;
};

}  // namespace swimscope::headless
