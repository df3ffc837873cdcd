#pragma once

#include <optional>
#include <set>

#include "engine/events/event_record.h"
#include "engine/session/console.h"

namespace swimscope::cli {

/// Decides when a console command from a script may run. A person waits for the join before sending
/// a message, and for the result before quitting. A script on a pipe cannot.
class ScriptGate {
public:
    /// Returns true for a command that needs peers while a join is in progress, and for `leave` and
    /// `quit` while such a command has no result yet.
    bool mustWait(const session::ConsoleLine& line) const;
    /// Stops waiting for the current join and the current results.
    void giveUp();

    void recordSubmission(swim::CommandId id, const session::SessionCommand& command);
    void handle(const events::SessionEvent& event);

private:
    /// True until the first join attempt of the session has a result.
    bool m_isStarting = true;
    std::optional<swim::CommandId> m_joinId;
    /// Joins and commands that need peers, without a final result.
    std::set<swim::CommandId> m_pending;
};

}  // namespace swimscope::cli
