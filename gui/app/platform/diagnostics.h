#pragma once

#include <QString>

#include "engine/monitor/events/feed.h"
#include "gui/models/connection/connection_settings.h"

namespace swimscope::gui {

/// Adds Qt's messages to the diagnostic log. They still reach stderr, once. Call once at startup.
void installQtMessageLogger();

/// Returns the English text for a bug report: versions, settings, connection state, active findings
/// and the recent log. It contains no keys or payloads. `status` is null before the first poll.
QString collectDiagnostics(const ConnectionSettings& settings,
                           const events::ConnectionState& connection,
                           const diagnosis::ClusterStatus* status);

}  // namespace swimscope::gui
