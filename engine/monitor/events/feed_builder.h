#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/monitor/events/event_record.h"

namespace swimscope::events {

/// Assembles the feed from the events of a live session, a remote engine or a recording. Journal
/// entries and messages pass unchanged. Not thread-safe.
class FeedBuilder {
public:
    /// Appends the records that `record` completes to `feed`.
    void add(EventRecord record, std::vector<FeedRecord>& feed);

private:
    struct Visitor;

    SessionUpdate m_session;
    /// The events that wait for their status, and the data that waits for its result.
    StatusUpdate m_status;
    CommandResult m_answer;
    std::map<std::string, Suspicion> m_suspicions;
    diagnosis::PingClassifier m_pings;
};

}  // namespace swimscope::events
