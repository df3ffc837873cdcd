#pragma once

#include <optional>
#include <set>

#include "engine/monitor/events/feed.h"
#include "engine/programs/cli/terminal/console.h"

namespace swimscope::cli {

/// Decides when a console command from a script may run. A person waits for the join before sending
/// a message, and for the result before quitting. A script on a pipe cannot.
class ScriptGate {
public:
    /// Returns true for every line while a join command has no result or the local node is leaving.
    /// A command that needs peers also waits until peers list the local node, and a command that
    /// leaves the cluster waits for the results of such commands and for the recipients of user
    /// events.
    bool mustWait(const ConsoleLine& line) const;
    /// Returns true for a user event while too many commands have no result. Unlike the rest of
    /// mustWait(), this rule also applies to a terminal, where a paste can contain many events.
    bool mustThrottle(const ConsoleLine& line) const;
    /// Stops waiting for the current join and the current results.
    void giveUp();

    void recordSubmission(swim::CommandId id, const session::SessionCommand& command);
    void handle(const events::FeedRecord& record);

private:
    events::ConnectionState::Kind m_kind = events::ConnectionState::Kind::Connecting;
    /// True until the initial or requested join has succeeded or been refused.
    bool m_isStarting = true;
    /// True from a request to leave until the session ends or starts to observe.
    bool m_isLeaving = false;
    /// ID of the `join` or `mode join` command that has no final result yet.
    std::optional<swim::CommandId> m_joinId;
    /// Commands that need peers, without a final result.
    std::set<swim::CommandId> m_pending;
    /// User events whose recipients are still being checked.
    std::set<swim::CommandId> m_trackedEvents;
};

}  // namespace swimscope::cli
