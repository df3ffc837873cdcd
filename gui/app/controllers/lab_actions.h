#pragma once

#include <QList>
#include <QObject>

class QAction;
class QMenu;

namespace swimscope::gui {

class ConnectionController;
class LabController;
class LessonLibrary;
class SessionBridge;
class WindowLayout;
class WindowMenus;
class WindowWidgets;

/// Defines the actions that start and control a lab, for the menus and the start page.
class LabActions final : public QObject {
    Q_OBJECT

public:
    LabActions(SessionBridge& bridge, LabController& labs, ConnectionController& connections,
               const LessonLibrary& lessons, const WindowWidgets& widgets,
               const WindowLayout& layout, WindowMenus& menus, QObject* parent);

private:
    void addStartActions(WindowMenus& menus, ConnectionController& connections);
    void addFileActions(WindowMenus& menus, const WindowLayout& layout);
    void addControlActions(WindowMenus& menus);
    void connectLessons();
    void rebuildLessonActions();

    SessionBridge& m_bridge;
    LabController& m_labs;
    const LessonLibrary& m_lessons;
    const WindowWidgets& m_widgets;
    QMenu* m_lessonsMenu = nullptr;
    QList<QAction*> m_lessonActions;
};

}  // namespace swimscope::gui
