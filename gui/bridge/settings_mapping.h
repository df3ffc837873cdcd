#pragma once

#include "engine/base/result.h"
#include "engine/session/session.h"
#include "gui/models/connection/connection_settings.h"
#include "gui/models/history/history_preferences.h"

namespace swimscope::gui {

session::RemoteSettings toRemoteSettings(const ConnectionSettings& settings);
/// Replaces an empty Kubernetes context with kubectl's current one, so that the session and its
/// history stay with one cluster when the user switches contexts. Blocks while kubectl runs.
void resolveKubeContext(ConnectionSettings& settings);
/// Converts the connection dialog's settings to session settings. Returns an error for an unknown
/// timing profile and for a command that the user has not approved. The session validates addresses
/// and keys.
base::Result<session::LiveSettings> toLiveSettings(const ConnectionSettings& settings);
/// Returns true if the tags would make peers treat the local node as a Consul or Nomad server and
/// the user has not confirmed this role.
bool hasUnconfirmedServerRole(const ConnectionSettings& settings);
/// Returns a translated error if `path` is not a readable recording with data, or an empty string.
/// Blocks on I/O.
QString checkRecordingFile(const QString& path);
/// Returns the console lines that `preferences` allow on disk. Unless payloads are stored, this
/// omits the lines that send a message, and invalid lines, which may be mistyped messages.
QStringList selectStorableLines(QStringList lines, const HistoryPreferences& preferences);

}  // namespace swimscope::gui
