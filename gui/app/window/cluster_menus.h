#pragma once

class QMenu;

namespace swimscope::gui {

class ConnectionController;

/// Fills `menu`, at every opening anew, with the clusters of the first screen: each with its colour
/// and with how it is contacted. A press goes there; joining is asked about first.
void setupRecentMenu(QMenu& menu, ConnectionController& flow);
/// The same with the saved clusters alone, and below them the ways to the connection dialog.
void setupSavedMenu(QMenu& menu, ConnectionController& flow);

}  // namespace swimscope::gui
