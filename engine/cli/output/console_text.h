#pragma once

#include <set>
#include <string>

#include "engine/cli/output/poll_results.h"
#include "engine/cli/output/text_style.h"
#include "engine/events/event_record.h"

namespace swimscope::cli {

/// Adapts the events of a local node to an interactive terminal.
///
/// 1. A member list is a table with the latest RTT of each node.
/// 2. Lines wrap between words, except for a received payload, which must remain exact.
/// 3. A notice appears once during the first join, although each stage of a join repeats it.
class ConsoleText {
public:
    /// Must be called for every event, before format().
    void handle(const events::EventRecord& record);
    /// Records that a question has shown the risks of `plan`.
    void markRisksShown(const events::JoinPlan& plan);
    /// Returns the replacement for `text`, which is the form of `record` in a log.
    std::string format(const events::EventRecord& record, const std::string& text,
                       const TextStyle& style);

private:
    /// Returns false if rule 3 omits the notice.
    bool markShown(const std::string& notice);

    /// Receives only pings and statuses, so that it retains no member views.
    PollResults m_results;
    std::set<std::string> m_shownNotices;
    bool m_isFirstJoin = true;
};

}  // namespace swimscope::cli
