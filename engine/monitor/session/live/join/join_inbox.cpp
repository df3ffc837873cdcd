#include "engine/monitor/session/live/join/join_inbox.h"

namespace swimscope::session {

io::Task<std::optional<JoinInput>> JoinInbox::receiveAny(base::Instant deadline) {
    while (m_inputs.empty() && now() < deadline) {
        co_await m_signal.wait(deadline);
    }
    if (m_inputs.empty()) {
        co_return std::nullopt;
    }
    JoinInput input = std::move(m_inputs.front());
    m_inputs.pop_front();
    co_return input;
}

io::Task<> JoinInbox::wait(base::Duration duration) {
    clear();
    co_await m_scheduler.sleepUntil(now() + duration);
}

void JoinInbox::post(JoinInput input) {
    if (m_signal.hasWaiter()) {
        m_inputs.push_back(std::move(input));
        m_signal.notify();
    }
}

std::optional<base::Instant> JoinInbox::deadline() const {
    return hasInputs() ? now() : m_scheduler.deadline();
}

void JoinInbox::resume() {
    m_scheduler.expire(now());
    clear();
}

}  // namespace swimscope::session
