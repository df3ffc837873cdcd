#pragma once

#include <QAction>
#include <QActionGroup>
#include <QList>
#include <QObject>

#include "gui/pages/history/history_bar.h"

class QMainWindow;
class QMenu;

namespace swimscope::gui {

/// Creates the window's menus and actions with their text and shortcuts. The window connects the
/// actions.
class WindowMenus final : public QObject {
    Q_OBJECT

public:
    explicit WindowMenus(QMainWindow& window);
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
    QAction* openRecording;
    /// RecordingController fills this menu.
    QMenu* histories;
    QAction* exportRecording;
    QAction* exportReport;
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
    QAction* refresh;
    QAction* pausePolling;
    /// PollingController fills these menus.
    QMenu* pollInterval;
    QMenu* rateLimit;
    QAction* ping;
    QAction* message;
    QAction* kill;
    QAction* restart;
    QAction* editMetadata;
    QAction* copyAddress;
    /// Checkable action that enables desktop notifications.
    QAction* alerts;
    HistoryActions history;
    QAction* historySettings;
    QAction* help;
    QAction* shortcuts;
    QAction* copyDiagnostics;
    QAction* about;

private:
    struct Choice {
        const char* name;
        QString text;
    };

    /// In these functions, `name` is the object name and `text` is the untranslated title.
    template <typename Parent>
    QMenu* addMenu(Parent* parent, const char* name, const QString& text);
    QAction* createAction(QMenu* menu, const char* name, const QString& text, const char* key = "",
                          const char* iconName = nullptr);
    QList<QAction*> addChoices(QMenu* menu, std::initializer_list<Choice> choices);
    void makeFileMenu();
    void makeEditMenu();
    void makeViewMenu();
    void makeClusterMenu();
    void makeHistoryMenu();
    void makeHelpMenu();

    QMainWindow& m_window;
    QMenu* m_help;
};

}  // namespace swimscope::gui
