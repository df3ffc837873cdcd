#pragma once

#include <QObject>

class QMainWindow;

namespace swimscope::gui {

class SessionPages;
class Translator;
class WindowMenus;

/// Applies the user's theme, animation and zoom choices, stores the language for the next start,
/// and saves and restores the window's appearance between runs.
class WindowAppearance final : public QObject {
    Q_OBJECT

public:
    WindowAppearance(WindowMenus& menus, const Translator& translator, QMainWindow& window);

    void restore(SessionPages& pages);
    void save(SessionPages& pages) const;

Q_SIGNALS:
    void restartRequested();

private:
    void addThemeMenu(WindowMenus& menus);
    void addLanguageMenu(WindowMenus& menus);
    void addMotionMenu(WindowMenus& menus);
    void addZoomActions(WindowMenus& menus);
    /// Stores the language for the next start and offers to restart.
    void chooseLanguage(const QString& code);
    /// Restores the saved geometry, constrained to the current screen.
    void restoreGeometry(const QByteArray& geometry);

    const Translator& m_translator;
    /// The choice in the menu: "system", "en" or "zh_CN".
    QString m_language;
    QMainWindow& m_window;
};

}  // namespace swimscope::gui
