#pragma once

#include "engine/base/result.h"
#include "engine/session/lab.h"
#include "engine/session/session.h"
#include "gui/models/connection/connection_settings.h"

namespace swimscope::gui {

/// What the dialog holds as what a session takes. An error is one sentence about a word that is not
/// known; addresses and keys are judged by the session itself.
base::Result<session::LiveSettings> toLiveSettings(const ConnectionSettings& settings);
/// Its tags make the others take us for one of their servers, and nobody has confirmed that.
bool actsAsServer(const ConnectionSettings& settings);
/// Returns the translated session::catalogWarning(), or an empty string if there is none.
QString joinWarning(const ConnectionSettings& settings);
/// And of a lab; the script is judged by the session.
base::Result<session::LabSettings> toLabSettings(const LabRequest& request);

}  // namespace swimscope::gui
