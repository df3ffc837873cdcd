#pragma once

class QWidget;

namespace swimscope::gui {

class WindowMenus;

/// Shows a modal dialog that lists all keyboard shortcuts.
void showShortcuts(const WindowMenus& menus, QWidget* parent);
/// Shows a modal dialog that confirms Copy diagnostics and describes the copied text.
void showDiagnosticsCopied(QWidget* parent);
/// Shows a modal dialog with the version, license and supported protocols.
void showAbout(QWidget* parent);

}  // namespace swimscope::gui
