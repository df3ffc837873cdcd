#include "engine/programs/cli/commands/script_gate.h"

namespace swimscope::cli {

namespace {

using ConnectionKind = events::ConnectionState::Kind;

/// Serf drops a user event that is 512 Lamport times behind the latest one, and gossip sends the
/// newest broadcast first (protocol.md 8.3). With LAN timing, the rate is about 30 events per
/// second, so that a push/pull can often still deliver an event that gossip has missed.
constexpr std::size_t kMaxEventsInFlight = 8;

template <typename... Commands>
bool isAnyOf(const session::SessionCommand* command) {
    return (std::get_if<Commands>(command) || ...);
}

bool needsPeers(const session::SessionCommand* command) {
    return isAnyOf<session::SendCommand, session::BroadcastCommand, session::UserEventCommand,
                   session::QueryCommand, session::PingCommand, session::MembersCommand,
                   session::HealthCommand, session::ConnectivityCommand>(command);
}

bool startsJoin(const session::SessionCommand* command) {
    const auto* set = std::get_if<session::SetModeCommand>(command);
    return set ? set->mode == session::AccessMode::Join
               : isAnyOf<session::JoinCommand, session::AcceptJoinCommand>(command);
}

bool startsLeave(const session::SessionCommand* command) {
    const auto* set = std::get_if<session::SetModeCommand>(command);
    return set ? set->mode && !startsJoin(command) : isAnyOf<session::LeaveCommand>(command);
}

bool isJoining(ConnectionKind kind) {
    return kind == ConnectionKind::Connecting || kind == ConnectionKind::Joining;
}

}  // namespace

bool ScriptGate::mustWait(const ConsoleLine& line) const {
    if (m_joinId || m_isLeaving || mustThrottle(line)) {
        return true;
    }
    const auto* command = std::get_if<session::SessionCommand>(&line);
    if (std::holds_alternative<QuitRequest>(line) || startsLeave(command)) {
        return !m_pending.empty() || !m_trackedEvents.empty();
    }
    return m_isStarting && (needsPeers(command) || isAnyOf<session::AcceptJoinCommand>(command));
}

bool ScriptGate::mustThrottle(const ConsoleLine& line) const {
    return isAnyOf<session::UserEventCommand>(std::get_if<session::SessionCommand>(&line)) &&
           m_pending.size() >= kMaxEventsInFlight;
}

void ScriptGate::giveUp() {
    m_isStarting = false;
    m_isLeaving = false;
    m_joinId.reset();
    m_pending.clear();
    m_trackedEvents.clear();
}

void ScriptGate::recordSubmission(swim::CommandId id, const session::SessionCommand& command) {
    if (startsJoin(&command)) {
        m_joinId = id;
    } else if (startsLeave(&command)) {
        m_isLeaving = m_kind != ConnectionKind::Observing && m_kind != ConnectionKind::Left;
    } else if (needsPeers(&command)) {
        m_pending.insert(id);
    }
}

void ScriptGate::handle(const events::FeedRecord& record) {
    const auto* result = record.as<events::CommandResult>();
    const auto* message = record.as<events::MessageRecord>();
    if (const auto* update = record.asChangeOf(events::SessionUpdate::Part::Connection)) {
        m_kind = update->connection.kind;
        if (!isJoining(m_kind)) {
            m_isStarting = false;
        }
        if (m_kind == ConnectionKind::Observing) {
            m_isLeaving = false;
        }
    } else if (record.asChangeOf(events::SessionUpdate::Part::End)) {
        m_kind = ConnectionKind::Left;
        m_isStarting = false;
        m_isLeaving = false;
    } else if (result != nullptr && result->final && result->id == m_joinId) {
        m_joinId.reset();
        // The result of a mode change precedes the first connection state of the new attempt.
        if (result->ok && m_kind == ConnectionKind::Observing) {
            m_kind = ConnectionKind::Connecting;
        }
        m_isStarting = (m_isStarting || result->ok) && isJoining(m_kind);
    } else if (result != nullptr && result->final) {
        m_pending.erase(result->id);
    } else if (message && message->delivery == events::Delivery::UserEvent) {
        if (message->isPending) {
            m_trackedEvents.insert(message->commandId);
        } else {
            m_trackedEvents.erase(message->commandId);
        }
    }
}

}  // namespace swimscope::cli
