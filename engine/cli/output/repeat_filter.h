#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "engine/events/event_record.h"

namespace swimscope::cli {

/// Rate-limits repeated log lines, so that remote hosts cannot flood the log. Similar lines from
/// one source form a series. The first line of a series is printed immediately; for identical user
/// messages, the first 100 are. After that, only the latest line is printed every kSummaryInterval,
/// with the number of omitted lines.
class RepeatFilter {
public:
    using Clock = std::chrono::steady_clock;
    static constexpr std::chrono::seconds kSummaryInterval{10};

    explicit RepeatFilter(bool json) : m_json(json) {}

    /// Returns the event's line if it should be printed now, or an empty string if it is
    /// suppressed.
    std::string filter(const events::EventRecord& report, std::string line, Clock::time_point now);
    /// Return the summaries of suppressed lines: takeDue() once the interval has elapsed, takeAll()
    /// immediately.
    std::string takeDue(Clock::time_point now);
    std::string takeAll();
    /// Returns the time at which takeDue() should be called next.
    std::optional<Clock::time_point> nextDue() const { return m_next; }

private:
    struct Series {
        std::string last;
        std::uint64_t suppressed = 0;
        /// Number of similar lines received after the first, whether printed or suppressed.
        std::uint64_t printed = 0;
    };
    std::string formatSummary(Series& series) const;

    const bool m_json;
    std::map<std::string, Series> m_series;
    std::optional<Clock::time_point> m_next;
};

}  // namespace swimscope::cli
