#pragma once

#include <QList>
#include <QObject>

class QAction;
class QMainWindow;

namespace swimscope::gui {

class LabFlow;
class LabModel;
class LessonLibrary;
class WindowMenus;
class WindowParts;

/// The ways to a lab, from the first screen and from the menus, and what the menus do with it.
class LabActions final : public QObject {
    Q_OBJECT

public:
    LabActions(LabModel& lab, LabFlow& labs, const LessonLibrary& lessons, const WindowParts& parts,
               const WindowMenus& menus, QMainWindow& window);
    /// Names the lessons anew, in the window's language.
    void offerLessons();

private:
    void connectStart();
    void connectLessons();
    void connectMenus(LabModel& lab);

    LabFlow& m_labs;
    const LessonLibrary& m_lessons;
    const WindowParts& m_parts;
    const WindowMenus& m_menus;
    /// With the line below them.
    QList<QAction*> m_lessonActions;
};

}  // namespace swimscope::gui
