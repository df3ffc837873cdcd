#include "engine/cli/commands/script_gate.h"

namespace swimscope::cli {

namespace {

template <typename... Commands>
bool isAnyOf(const session::SessionCommand* command) {
    return (std::get_if<Commands>(command) || ...);
}

bool needsPeers(const session::SessionCommand* command) {
    return isAnyOf<session::SendCommand, session::BroadcastCommand, session::UserEventCommand,
                   session::PingCommand, session::MembersCommand, session::ConnectivityCommand>(
        command);
}

}  // namespace

bool ScriptGate::mustWait(const session::ConsoleLine& line) const {
    const auto* command = std::get_if<session::SessionCommand>(&line);
    if (std::holds_alternative<session::QuitRequest>(line) ||
        isAnyOf<session::LeaveCommand>(command)) {
        return !m_pending.empty();
    }
    return needsPeers(command) && (m_isStarting || (m_joinId && m_pending.contains(*m_joinId)));
}

void ScriptGate::giveUp() {
    m_isStarting = false;
    m_pending.clear();
}

void ScriptGate::recordSubmission(swim::CommandId id, const session::SessionCommand& command) {
    if (isAnyOf<session::JoinCommand>(&command)) {
        m_joinId = id;
    }
    if (id == m_joinId || needsPeers(&command)) {
        m_pending.insert(id);
    }
}

void ScriptGate::handle(const events::SessionEvent& event) {
    using Kind = events::ConnectionState::Kind;
    if (const auto* state = std::get_if<events::ConnectionState>(&event)) {
        m_isStarting =
            m_isStarting && (state->kind == Kind::Connecting || state->kind == Kind::Joining);
    }
    const auto* result = std::get_if<swim::CommandResult>(std::get_if<swim::Event>(&event));
    if (result != nullptr && result->final) {
        m_pending.erase(result->id);
    }
}

}  // namespace swimscope::cli
