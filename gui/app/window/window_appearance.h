#pragma once

#include <QObject>

class QMainWindow;

namespace swimscope::gui {

class ConsoleModel;
class NodesPage;
class Translator;
class WindowLayout;
class WindowMenus;

/// Theme, language, motion and zoom as a person chooses them, and what of the window's look the
/// next start finds again.
class WindowAppearance final : public QObject {
    Q_OBJECT

public:
    WindowAppearance(const WindowMenus& menus, Translator& translator, QMainWindow& window);

    void restore(WindowLayout& layout, NodesPage& nodes, ConsoleModel& console);
    void save(const WindowLayout& layout, NodesPage& nodes, const ConsoleModel& console) const;

private:
    void connectZoom(const WindowMenus& menus);
    void connectTheme(const WindowMenus& menus);
    void connectLanguage(const WindowMenus& menus);
    void connectMotion(const WindowMenus& menus);
    /// Where it was, if the screen still has that room.
    void restoreGeometry(const QByteArray& geometry);

    Translator& m_translator;
    QMainWindow& m_window;
};

}  // namespace swimscope::gui
