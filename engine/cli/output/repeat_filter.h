#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "engine/events/event_record.h"

namespace swimscope::cli {

/// Keeps strangers from filling a log with lines that say the same again and again. The first of
/// them is printed at once, of equal messages the first hundred; while others follow, every
/// kSummaryInterval the last of them is, with how many like it were left out.
class RepeatFilter {
public:
    using Clock = std::chrono::steady_clock;
    static constexpr std::chrono::seconds kSummaryInterval{10};

    explicit RepeatFilter(bool json) : m_json(json) {}

    /// What is to be printed of a report's line now.
    std::string filter(const events::EventRecord& report, std::string line, Clock::time_point now);
    /// Lines that waited for their time, or, at the end, for nothing more.
    std::string takeDue(Clock::time_point now);
    std::string takeAll();
    /// When due() is wanted next.
    std::optional<Clock::time_point> nextDue() const { return m_next; }
    /// The same for poll(), which waits for ever at -1.
    int timeout(Clock::time_point now) const;

private:
    struct Series {
        std::string last;
        std::uint64_t suppressed = 0;
        /// After the first one.
        std::uint64_t printed = 0;
    };
    std::string formatSummary(Series& series) const;

    const bool m_json;
    std::map<std::string, Series> m_series;
    std::optional<Clock::time_point> m_next;
};

}  // namespace swimscope::cli
