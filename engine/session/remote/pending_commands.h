#pragma once

#include <map>
#include <optional>
#include <vector>

#include "engine/session/session.h"

namespace swimscope::session::remote {

/// The commands for a remote engine that have no final result yet.
class PendingCommands {
public:
    void add(swim::CommandId id, SessionCommand command) {
        m_commands.emplace(id, std::move(command));
    }
    void handleEvent(const events::SessionEvent& event);

    const std::map<swim::CommandId, SessionCommand>& all() const { return m_commands; }
    /// Returns the messages of pending commands for which no MessageSent event has arrived.
    std::vector<events::MessageSent> listUnannouncedMessages() const;
    /// Returns the ID of a pending LeaveCommand.
    std::optional<swim::CommandId> findLeave() const;

private:
    std::map<swim::CommandId, SessionCommand> m_commands;
    /// The ID of the last MessageSent event. The engine runs commands in ascending order.
    swim::CommandId m_lastAnnouncedId = 0;
};

}  // namespace swimscope::session::remote
