#pragma once

#include <map>
#include <optional>
#include <vector>

#include "engine/monitor/events/event_record.h"
#include "engine/monitor/session/command.h"

namespace swimscope::session::remote {

/// The commands for a remote engine that have no final result yet.
class PendingCommands {
public:
    void add(swim::CommandId id, SessionCommand command) {
        m_commands.emplace(id, std::move(command));
    }
    void handleEvent(const events::SessionEvent& event);

    const std::map<swim::CommandId, SessionCommand>& all() const { return m_commands; }
    /// Returns the last record of each message whose end the engine can no longer report.
    std::vector<events::MessageRef> abandonMessages(base::WallTime now, const base::Phrase& reason);
    /// Returns the record of a command that the engine has not reported, or null if the command
    /// sends no message.
    events::MessageRef failMessage(base::WallTime now, swim::CommandId id,
                                   const SessionCommand& command, const base::Phrase& reason);
    /// Returns the ID of a pending LeaveCommand.
    std::optional<swim::CommandId> findLeave() const;

private:
    std::map<swim::CommandId, SessionCommand> m_commands;
    /// The pending messages by their first commands.
    std::map<swim::CommandId, events::MessageRef> m_messages;
    /// The last result of failMessage(), to which further commands of its group add their nodes.
    events::MessageRecord m_lastFailed;
};

}  // namespace swimscope::session::remote
