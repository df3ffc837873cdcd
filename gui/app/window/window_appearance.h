#pragma once

#include <QObject>

class QMainWindow;

namespace swimscope::gui {

class ConsoleModel;
class NodesPage;
class Translator;
class WindowLayout;
class WindowMenus;

/// Applies the user's theme, animation and zoom choices, stores the language for the next start,
/// and saves and restores the window's appearance between runs.
class WindowAppearance final : public QObject {
    Q_OBJECT

public:
    WindowAppearance(const WindowMenus& menus, const Translator& translator, QMainWindow& window);

    void restore(WindowLayout& layout, NodesPage& nodes, ConsoleModel& console);
    void save(const WindowLayout& layout, NodesPage& nodes, const ConsoleModel& console) const;

Q_SIGNALS:
    void restartRequested();

private:
    void connectZoom(const WindowMenus& menus);
    void connectTheme(const WindowMenus& menus);
    void connectLanguage(const WindowMenus& menus);
    void connectMotion(const WindowMenus& menus);
    /// Restores the saved geometry, constrained to the current screen.
    void restoreGeometry(const QByteArray& geometry);

    const Translator& m_translator;
    QMainWindow& m_window;
};

}  // namespace swimscope::gui
