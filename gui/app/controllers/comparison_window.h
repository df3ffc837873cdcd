#pragma once

class QWidget;

namespace swimscope::gui {

class SessionBridge;

/// Opens the Compare dialog for the current history, which must be available. In a replay, it
/// compares the cursor with the end of the history. Otherwise it compares the ends of the visible
/// range. Returns immediately.
void openComparison(SessionBridge& bridge, QWidget& window);

}  // namespace swimscope::gui
