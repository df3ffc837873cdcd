#pragma once

#include <QList>
#include <QObject>

class QAction;
class QMainWindow;

namespace swimscope::gui {

class LabController;
class LabModel;
class LessonLibrary;
class WindowMenus;
class WindowWidgets;

/// The ways to a lab, from the first screen and from the menus, and what the menus do with it.
class LabMenuBindings final : public QObject {
    Q_OBJECT

public:
    LabMenuBindings(LabModel& lab, LabController& labs, const LessonLibrary& lessons,
                    const WindowWidgets& parts, const WindowMenus& menus, QMainWindow& window);
    /// Names the lessons anew, in the window's language.
    void rebuildLessonActions();

private:
    void connectWelcomeView();
    void connectLessons();
    void connectMenus(LabModel& lab);

    LabController& m_labs;
    const LessonLibrary& m_lessons;
    const WindowWidgets& m_parts;
    const WindowMenus& m_menus;
    /// With the line below them.
    QList<QAction*> m_lessonActions;
};

}  // namespace swimscope::gui
