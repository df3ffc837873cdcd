#pragma once

#include <QAction>
#include <QActionGroup>
#include <QList>
#include <QObject>

class QMainWindow;
class QMenu;

namespace swimscope::gui {

/// Creates the window's menus and actions with their text and shortcuts. The window connects the
/// actions.
class WindowMenus final : public QObject {
    Q_OBJECT

public:
    explicit WindowMenus(QMainWindow& window);
    void retranslate();
    /// Gives the Connect and Export shortcuts priority over a focused line edit, which could
    /// otherwise consume the same keys as editing commands.
    bool eventFilter(QObject* watched, QEvent* event) override;
    QMenu* helpMenu() const { return m_help; }
    /// All actions that have a shortcut, in menu order.
    QList<QAction*> actionsWithShortcuts() const;

    QAction* connectTo;
    /// Menu of recent clusters; filled by the window.
    QMenu* recent;
    QAction* startPage;
    QAction* openDemo;
    QAction* openLab;
    /// Lessons menu. The window inserts the lessons at the top.
    QMenu* lessons;
    QAction* copyLesson;
    QAction* userLessons;
    QAction* openRun;
    QAction* saveRun;
    QAction* exportImage;
    QAction* exportRows;
    QAction* exportCounters;
    QAction* disconnect;
    QAction* quit;
    QAction* undo;
    QAction* redo;
    QAction* find;
    QAction* copyRows;
    QAction* copyJson;
    QAction* clearConsole;
    QList<QAction*> views;
    QAction* details;
    QAction* console;
    QList<QAction*> themes;
    QList<QAction*> languages;
    /// Indexed by Motion::Preference.
    QList<QAction*> motions;
    QAction* zoomIn;
    QAction* zoomOut;
    QAction* zoomReset;
    QAction* resetLayout;
    QAction* fullScreen;
    QAction* projector;
    QAction* nextNode;
    QAction* previousNode;
    /// Indexed by AccessMode.
    QList<QAction*> accessModes;
    QAction* ping;
    QAction* message;
    QAction* kill;
    QAction* restart;
    QAction* copyAddress;
    /// Checkable action that enables desktop notifications.
    QAction* alerts;
    QAction* help;
    QAction* shortcuts;
    QAction* copyDiagnostics;
    QAction* about;

private:
    QAction* createAction(QMenu* menu, const char* name, const QKeySequence& key = {},
                          const QString& iconName = {});
    QList<QAction*> addChoices(QMenu* menu, const QStringList& names);
    QMenu* addMenu(const char* name);
    QMenu* addSubmenu(QMenu* menu, const char* name);
    void makeFileMenu();
    void makeEditMenu();
    void makeViewMenu();
    void makeClusterMenu();
    void makeHelpMenu();

    QMainWindow& m_window;
    QMenu* m_file;
    QMenu* m_edit;
    QMenu* m_view;
    QMenu* m_theme;
    QMenu* m_motion;
    QMenu* m_language;
    QMenu* m_cluster;
    QMenu* m_accessMode;
    QMenu* m_help;
    QList<QAction*> m_all;
};

}  // namespace swimscope::gui
