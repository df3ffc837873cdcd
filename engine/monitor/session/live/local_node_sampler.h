#pragma once

#include <optional>

#include "engine/monitor/events/local_node_sample.h"
#include "engine/monitor/session/live/mode_machine.h"

namespace swimscope::session {

/// Reports events::LocalNodeSample. Has no deadline unless it is enabled and a local node exists.
class LocalNodeSampler {
public:
    LocalNodeSampler(ModeMachine& modes, EventOutbox& outbox) : m_modes(modes), m_outbox(outbox) {}

    /// The next sample is reported even if it equals the previous one.
    void setEnabled(bool isEnabled);
    /// Takes a sample, and reports it if it has changed.
    void sample(base::Instant now);
    std::optional<base::Instant> deadline() const { return m_deadline; }

private:
    ModeMachine& m_modes;
    EventOutbox& m_outbox;
    bool m_isEnabled = false;
    std::optional<base::Instant> m_deadline;
    std::optional<events::LocalNodeSample> m_reported;
};

}  // namespace swimscope::session
