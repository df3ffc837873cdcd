#pragma once

#include <chrono>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "engine/monitor/events/journal_entry.h"

namespace swimscope::events {

/// Limits the rate of the entries that peers can cause at will. A *series* has one kind, subject
/// and text template. Its first entry passes, and the others are counted and summarized at doubling
/// intervals. A series ends after an interval without entries. Not thread-safe.
class JournalLimiter {
public:
    static constexpr base::Duration kFirstInterval = std::chrono::seconds(5);
    static constexpr base::Duration kMaxInterval = std::chrono::seconds(60);
    /// Beyond this number, all further subjects and texts share one series per kind.
    static constexpr std::size_t kMaxSeries = 50;

    /// Returns false if `entry` has been counted for a later summary.
    bool admit(base::Instant now, const JournalEntry& entry);
    /// Returns the summaries that are due, or all of them if `isFinal` is set.
    std::vector<JournalEntry> takeSummaries(base::Instant now, bool isFinal);

private:
    struct Series {
        base::Instant due{};
        base::Duration interval = kFirstInterval;
        std::uint32_t count = 0;
        JournalEntry last{};
    };

    /// By kind, JournalEntry::isRoutine and topic.
    std::map<std::tuple<JournalKind, bool, std::string>, Series> m_series;
};

}  // namespace swimscope::events
