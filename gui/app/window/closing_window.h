#pragma once

class QWidget;

namespace swimscope::gui {

/// Makes `window` ignore all further input, and closes its dialogs and menus, including those that
/// open later. A dialog is rejected, and its exec() returns in a later pass of the event loop. The
/// effect lasts until the window is destroyed.
void markAsClosing(QWidget& window);

}  // namespace swimscope::gui
