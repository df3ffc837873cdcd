#pragma once

#include <chrono>
#include <optional>
#include <variant>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/base/time.h"
#include "engine/diagnosis/analyzer.h"
#include "engine/events/event_record.h"

namespace swimscope::recording {

/// A call to diagnosis::Analyzer::evaluate().
struct Evaluation {};

/// The first entry of a segment. Replay can start here.
struct Keyframe {
    /// The result of diagnosis::Analyzer::saveState(). Empty at the start of a session.
    base::Bytes analyzerState;
    /// Replaces `analyzerState` in a replay by a version that cannot load that state.
    diagnosis::HistoryRestored history;
    /// Earlier events that still apply, such as the connection state. See events::EventDigest.
    std::vector<events::EventRecord> context;
};

/// One step of a session. A segment is a Keyframe and the entries up to the next one.
struct Entry {
    /// The session's monotonic time. For inputs and evaluations, this is the analyzer's time.
    base::Instant at{};
    /// Stored with millisecond resolution.
    base::WallTime wallTime;
    std::variant<diagnosis::Input, Evaluation, events::SessionEvent, Keyframe> content;
};

/// Returns the approximate memory use of an entry in bytes, including data that it shares.
std::size_t estimateSize(const Entry& entry);

/// Returns the event of the poller or the local node that an input contains, if sessions emit it.
std::optional<events::SessionEvent> toSessionEvent(diagnosis::Input input);

/// Returns the events that precede `status`, the analyzer's latest result. If `isFirst` is set, the
/// consumer has received no earlier result, so the findings that began earlier count as restored.
std::vector<events::SessionEvent> takeAnalyzerEvents(diagnosis::Analyzer& analyzer,
                                                     const diagnosis::ClusterStatus& status,
                                                     bool isFirst);

}  // namespace swimscope::recording
