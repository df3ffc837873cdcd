#pragma once

#include <QIcon>

#include "gui/models/status/cluster_headline.h"
#include "gui/widgets/style/state_glyph.h"

namespace swimscope::gui {

/// What stands beside a sentence of this level.
Glyph glyphOf(ClusterHeadline::Level level);
Glyph glyphOf(diagnosis::Severity severity);
/// The application's mark with the level's own in its corner, for the window and the tray; without
/// one while nothing is wrong.
QIcon badgedAppIcon(ClusterHeadline::Level level);

}  // namespace swimscope::gui
