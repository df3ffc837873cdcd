#pragma once

#include "engine/programs/cli/terminal/event_loop.h"

namespace swimscope::cli {

/// Shows a join plan on the terminal and asks for consent, once per request to join. Without a
/// terminal it does nothing, so the join stays refused.
class JoinPrompt {
public:
    JoinPrompt(EventLoop& loop, const Stdio& stdio) : m_loop(loop), m_stdio(stdio) {}

    /// Returns true if the question replaces the text of `state`.
    bool handleState(const events::ConnectionState& state, session::Session& session);
    /// Allows another question if the user's `command` requests a join.
    void handleCommand(const session::SessionCommand& command, session::Session& session);

private:
    void ask(session::Session& session);

    EventLoop& m_loop;
    const Stdio m_stdio;
    events::JoinPlan m_plan;
    /// False after an answer or a join, because an unexpected question would consume a command.
    bool m_mayAsk = true;
    bool m_isOpen = false;
};

}  // namespace swimscope::cli
