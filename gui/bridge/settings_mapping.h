#pragma once

#include "engine/base/result.h"
#include "engine/session/lab.h"
#include "engine/session/session.h"
#include "gui/models/connection/connection_settings.h"

namespace swimscope::gui {

/// Converts the connection dialog's settings to session settings. Returns an error for an unknown
/// timing profile. The session validates addresses and keys.
base::Result<session::LiveSettings> toLiveSettings(const ConnectionSettings& settings);
/// Returns true if the tags would make peers treat the local node as a server and the user has not
/// confirmed that.
bool actsAsServer(const ConnectionSettings& settings);
/// Returns the translated session::catalogWarning(), or an empty string if there is none.
QString joinWarning(const ConnectionSettings& settings);
/// Converts a lab request to lab settings. The session validates the script.
base::Result<session::LabSettings> toLabSettings(const LabRequest& request);

}  // namespace swimscope::gui
