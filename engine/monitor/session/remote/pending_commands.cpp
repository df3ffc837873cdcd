#include "engine/monitor/session/remote/pending_commands.h"

#include <algorithm>

#include "engine/monitor/capture/message_tracker.h"
#include "engine/monitor/session/outbox/sent_message.h"

namespace swimscope::session::remote {

void PendingCommands::handleEvent(const events::SessionEvent& event) {
    const auto* result = std::get_if<swim::CommandResult>(std::get_if<swim::Event>(&event));
    if (result && result->final) {
        m_commands.erase(result->id);
    } else if (const auto* message = std::get_if<events::MessageRef>(&event)) {
        const swim::CommandId id = (*message)->commandId;
        if (!(*message)->isPending) {
            m_messages.erase(id);
        } else if (m_commands.contains(id) || m_messages.contains(id)) {
            m_messages[id] = *message;
        }
    }
}

std::vector<events::MessageRef> PendingCommands::abandonMessages(base::WallTime now,
                                                                 const base::Phrase& reason) {
    std::vector<events::MessageRef> records;
    for (const auto& [id, message] : m_messages) {
        auto record = std::make_shared<events::MessageRecord>(*message);
        record->isUpdate = true;
        record->isPending = false;
        if (m_commands.contains(id)) {
            record->error = reason;
        }
        records.push_back(std::move(record));
    }
    for (const auto& [id, command] : m_commands) {
        const auto* send = std::get_if<SendCommand>(&command);
        const bool hasRecord =
            m_messages.contains(id) || (send && m_messages.contains(send->group));
        if (events::MessageRef record =
                hasRecord ? nullptr : failMessage(now, id, command, reason)) {
            records.push_back(std::move(record));
        }
    }
    m_messages.clear();
    return records;
}

events::MessageRef PendingCommands::failMessage(base::WallTime now, swim::CommandId id,
                                                const SessionCommand& command,
                                                const base::Phrase& reason) {
    std::optional<events::MessageRecord> sent = describeSentMessage(id, command);
    if (!sent) {
        return nullptr;
    }
    if (sent->commandId != id && sent->commandId == m_lastFailed.commandId) {
        m_lastFailed.isUpdate = true;
        m_lastFailed.addressees.push_back(sent->addressees.front());
    } else {
        sent->id = capture::makeMessageId(m_lastFailed.id, now);
        sent->time = now;
        sent->error = reason;
        m_lastFailed = *std::move(sent);
    }
    return std::make_shared<events::MessageRecord>(m_lastFailed);
}

std::optional<swim::CommandId> PendingCommands::findLeave() const {
    const auto leave = std::ranges::find_if(m_commands, [](const auto& pending) {
        return std::holds_alternative<LeaveCommand>(pending.second);
    });
    return leave == m_commands.end() ? std::nullopt : std::optional(leave->first);
}

}  // namespace swimscope::session::remote
