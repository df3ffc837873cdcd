#pragma once

#include <QList>
#include <QObject>

class QAction;
class QMainWindow;

namespace swimscope::gui {

class LabController;
class LabModel;
class LessonLibrary;
class SessionBridge;
class WindowMenus;
class WindowWidgets;

/// Connects the lab actions of the welcome screen and the menus to the lab controller and model.
class LabMenuBindings final : public QObject {
    Q_OBJECT

public:
    LabMenuBindings(SessionBridge& bridge, LabController& labs, const LessonLibrary& lessons,
                    const WindowWidgets& parts, const WindowMenus& menus, QMainWindow& window);

private:
    void rebuildLessonActions();
    void connectWelcomeView();
    void connectLessons();
    void connectMenus(LabModel& lab);

    LabController& m_labs;
    const LessonLibrary& m_lessons;
    const WindowWidgets& m_widgets;
    const WindowMenus& m_menus;
    /// The lesson menu entries and the separator below them.
    QList<QAction*> m_lessonActions;
};

}  // namespace swimscope::gui
