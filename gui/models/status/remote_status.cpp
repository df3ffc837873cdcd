#include "gui/models/status/remote_status.h"

#include "gui/models/common/event_access.h"
#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

RemoteStatus::RemoteStatus(const ConnectionSettings& settings)
    : m_state(settings.hasExternalEngine() ? State::Connecting : State::Connected),
      m_command(settings.routeText()),
      m_isAttached(settings.attach() != nullptr) {}

QString RemoteStatus::commandBlockReason() const {
    if (m_isAttached) {
        return tr("Not available while attached to a service, which is read-only");
    }
    if (isConnected()) {
        return {};
    }
    return tr("Not connected to the remote host");
}

void RemoteStatus::apply(const events::EventRecord& record) {
    const auto* state = eventAs<events::ConnectionState>(record);
    if (eventAs<events::SessionStarted>(record)) {
        m_state = State::Connected;
    } else if (state != nullptr && state->kind == events::ConnectionState::Kind::Reconnecting &&
               m_state != State::Reconnecting) {
        m_state = State::Reconnecting;
        m_lostSince = wallTime(record);
    }
}

}  // namespace swimscope::gui
