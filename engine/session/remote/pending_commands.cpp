#include "engine/session/remote/pending_commands.h"

#include <algorithm>

#include "engine/session/sent_message.h"

namespace swimscope::session::remote {

void PendingCommands::handleEvent(const events::SessionEvent& event) {
    const auto* result = std::get_if<swim::CommandResult>(std::get_if<swim::Event>(&event));
    if (result && result->final) {
        m_commands.erase(result->id);
    } else if (const auto* sent = std::get_if<events::MessageSent>(&event)) {
        m_lastAnnouncedId = sent->id;
    }
}

std::vector<events::MessageSent> PendingCommands::listUnannouncedMessages() const {
    std::vector<events::MessageSent> messages;
    for (const auto& [id, command] : m_commands) {
        if (auto sent = id > m_lastAnnouncedId ? describeSentMessage(id, command) : std::nullopt) {
            messages.push_back(*std::move(sent));
        }
    }
    return messages;
}

std::optional<swim::CommandId> PendingCommands::findLeave() const {
    const auto leave = std::ranges::find_if(m_commands, [](const auto& pending) {
        return std::holds_alternative<LeaveCommand>(pending.second);
    });
    return leave == m_commands.end() ? std::nullopt : std::optional(leave->first);
}

}  // namespace swimscope::session::remote
