#pragma once

#include <chrono>
#include <optional>
#include <variant>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/input/input.h"
#include "engine/monitor/events/event_digest.h"
#include "engine/monitor/events/event_record.h"

namespace swimscope::recording {

/// The first entry of a segment or a stream. A reader can start here.
struct Keyframe {
    /// Earlier events that still apply, such as the connection state and the last status. See
    /// events::EventDigest.
    std::vector<events::EventRecord> context = {};
};

/// One step of a session. A segment is a Keyframe and the entries up to the next one.
struct Entry {
    /// The session's monotonic time. For an input, this is the analyzer's time.
    base::Instant at{};
    /// Stored with millisecond resolution.
    base::WallTime wallTime;
    std::variant<diagnosis::Input, events::SessionEvent, Keyframe> content;
};

/// Returns null if the entry has other content.
inline const events::JournalEntry* findJournalEntry(const Entry& entry) {
    return std::get_if<events::JournalEntry>(std::get_if<events::SessionEvent>(&entry.content));
}

/// Returns true for an input or a result of the analyzer. A keyframe precedes only such an entry,
/// because other events can be late, or can occur before the session observes a cluster.
bool canFollowKeyframe(const Entry& entry);

/// Returns a keyframe with the events of `digest`, except for the past changes, findings and
/// journal entries, which the summary tables have.
Keyframe makeKeyframe(const events::EventDigest& digest);

/// Returns the events for a consumer that starts at `keyframe`: its context, in which a
/// FindingEvent::Kind::Restored for each finding precedes the status.
std::vector<events::EventRecord> listStartEvents(Keyframe keyframe);

/// Returns the approximate memory use of an entry in bytes, including data that it shares.
std::size_t estimateSize(const Entry& entry);

/// Returns the event of the poller or the local node that an input contains, if sessions emit it.
std::optional<events::SessionEvent> toSessionEvent(diagnosis::Input input);

}  // namespace swimscope::recording
