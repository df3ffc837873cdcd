#pragma once

class QMenu;

namespace swimscope::gui {

class ConnectionController;

/// Makes `menu` list the recent clusters, with their color and access mode, each time it opens.
/// Choosing an entry connects to it; joining requires confirmation.
void setupRecentMenu(QMenu& menu, ConnectionController& controller);
/// Like setupRecentMenu(), but lists the saved profiles, followed by actions that open the
/// connection dialog.
void setupProfilesMenu(QMenu& menu, ConnectionController& controller);

}  // namespace swimscope::gui
