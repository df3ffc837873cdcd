#include "gui/models/status/remote_status.h"

#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

RemoteStatus::RemoteStatus(const ConnectionSettings& settings)
    : m_state(settings.hasExternalEngine() ? State::Connecting : State::Connected),
      m_command(settings.routeText()),
      m_isAttached(settings.attach() != nullptr) {}

void RemoteStatus::apply(const events::FeedRecord& record) {
    const auto* update = record.asChangeOf(events::SessionUpdate::Part::Connection);
    if (record.asChangeOf(events::SessionUpdate::Part::Start)) {
        m_state = State::Connected;
    } else if (update && update->connection.kind == events::ConnectionState::Kind::Reconnecting &&
               m_state != State::Reconnecting) {
        m_state = State::Reconnecting;
        m_lostSince = wallTime(record);
    }
}

}  // namespace swimscope::gui
