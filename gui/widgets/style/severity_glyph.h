#pragma once

#include <QIcon>

#include "gui/models/status/cluster_headline.h"
#include "gui/widgets/style/state_glyph.h"

namespace swimscope::gui {

/// Returns the glyph for a status.
Glyph severityGlyph(diagnosis::Health health);
Glyph severityGlyph(diagnosis::Severity severity);
/// Returns the colors of a severity. Critical has those of the dead state, and warning those of the
/// suspect state.
StateColors severityColors(diagnosis::Severity severity);
/// Returns the application icon for the window and the tray. For the warning and critical levels,
/// it has a severity badge in its corner.
QIcon badgedAppIcon(diagnosis::Health health);

}  // namespace swimscope::gui
