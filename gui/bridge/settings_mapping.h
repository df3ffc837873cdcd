#pragma once

#include "engine/common/base/result.h"
#include "engine/monitor/session/session.h"
#include "gui/models/connection/connection_settings.h"

namespace swimscope::gui {

/// Replaces an empty Kubernetes context with kubectl's current one, so that the session and its
/// history stay with one cluster when the user switches contexts. Blocks while kubectl runs.
void resolveKubeContext(ConnectionSettings& settings);
/// Returns the settings with the join risks and payloads that the user has accepted. Fails if the
/// user has not approved the command.
base::Result<session::LiveSettings> applyConsents(const ConnectionSettings& settings);
/// Returns true if the tags would make peers treat the local node as a Consul or Nomad server and
/// the user has not confirmed this role.
bool hasUnconfirmedServerRole(const ConnectionSettings& settings);
/// Returns a translated error if `path` is not a readable recording with data, or an empty string.
/// Accepts every capture, because its errors appear while it is read. Blocks on I/O.
QString checkRecordingFile(const QString& path);

}  // namespace swimscope::gui
