#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/monitor/events/journal_entry.h"

namespace swimscope::events {

/// Summarizes the membership entries of a mass failure and of its recovery. A *wave* is a run of
/// entries of one kind without a long pause.
///
/// 1. The entries about the first few nodes of a wave pass.
/// 2. The others become routine. Summaries list their nodes at doubling intervals, and when the
///    wave ends.
/// 3. No summary reports a state after the node's next state. A waiting suspicion is dropped,
///    because its outcome implies it. Any other summary is written early.
///
/// Not thread-safe.
class JournalSummarizer {
public:
    /// Applies the rules to an entry that is not routine. Returns the summaries that precede it.
    /// Only rule 3 applies unless `maySummarize` is set.
    std::vector<JournalEntry> add(base::Instant now, JournalEntry& entry, bool maySummarize);
    /// Returns the summaries that are due, or all of them if `isFinal` is set.
    std::vector<JournalEntry> takeSummaries(base::Instant now, bool isFinal);
    /// Tracks an entry to which the summarizer of a remote engine has applied the rules. If that
    /// engine is lost, a final takeSummaries() returns the summaries that it has not delivered. Use
    /// either add() or follow() on one object.
    void follow(base::Instant now, const JournalEntry& entry);

private:
    struct Wave {
        base::Instant lastAt{};
        base::Instant due{};
        base::Duration interval{};
        std::set<std::string> firstNodes;
        std::set<std::string> waitingNodes;
        /// The latest summarized entry.
        JournalEntry last;
    };

    static JournalEntry takeSummary(Wave& wave);
    /// Applies rule 3.
    std::vector<JournalEntry> endEarlierState(const JournalEntry& entry);

    std::map<JournalKind, Wave> m_waves;
};

}  // namespace swimscope::events
