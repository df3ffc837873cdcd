#include "gui/app/controllers/lab_menu_bindings.h"

#include <QMainWindow>
#include <QMenu>
#include <QMenuBar>
#include <QPushButton>

#include "gui/app/controllers/lab_controller.h"
#include "gui/app/window/lab_menu.h"
#include "gui/app/window/main_tool_bar.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/lesson_library.h"
#include "gui/bridge/session_bridge.h"
#include "gui/lab/lab_page.h"
#include "gui/lab/lessons/lesson_card.h"
#include "gui/lab/lessons/lesson_text.h"
#include "gui/lab/lessons/prediction_panel.h"
#include "gui/models/lab/lab_model.h"
#include "gui/pages/connect/welcome_page.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/status_line.h"

namespace swimscope::gui {

LabMenuBindings::LabMenuBindings(SessionBridge& bridge, LabController& labs,
                                 const LessonLibrary& lessons, const WindowWidgets& parts,
                                 const WindowMenus& menus, QMainWindow& window)
    : QObject(&window), m_labs(labs), m_lessons(lessons), m_widgets(parts), m_menus(menus) {
    QMenuBar& bar = *window.menuBar();
    bar.insertMenu(menus.helpMenu()->menuAction(), new LabMenu(bridge.lab(), &bar));
    connectWelcomeView();
    connectMenus(bridge.lab());
    connect(&bridge, &SessionBridge::labStarting, this, &LabMenuBindings::connectLessons,
            Qt::SingleShotConnection);
    connect(&labs, &LabController::statusMessage, parts.status, &StatusLine::setProgress);
    connect(&lessons, &LessonLibrary::changed, this, &LabMenuBindings::rebuildLessonActions);
    rebuildLessonActions();
}

void LabMenuBindings::connectWelcomeView() {
    const WelcomePage* welcome = m_widgets.welcome;
    connect(welcome, &WelcomePage::labRequested, &m_labs, &LabController::startWithNodeCount);
    connect(welcome, &WelcomePage::openSavedRunRequested, &m_labs, [this] { m_labs.open(); });
    connect(welcome, &WelcomePage::newLabRequested, &m_labs, &LabController::openNewLabDialog);
    connect(welcome, &WelcomePage::lessonRequested, &m_labs, &LabController::startLesson);
}

void LabMenuBindings::connectLessons() {
    PredictionPanel& panel = m_widgets.lab->lesson().prediction();
    connect(&panel, &PredictionPanel::nextLessonRequested, &m_labs,
            [this] { m_labs.startLesson(m_labs.nextLesson().value_or(-1)); });
    const auto updateHasNext = [this, &panel] {
        panel.setHasNext(m_labs.nextLesson().has_value());
    };
    connect(&m_labs, &LabController::started, &panel, updateHasNext);
    updateHasNext();
}

void LabMenuBindings::connectMenus(LabModel& lab) {
    connect(&lab, &LabModel::networkAccessRequested, &m_labs, &LabController::openNetworkLabDialog);
    connect(m_menus.openLab, &QAction::triggered, &m_labs, &LabController::openNewLabDialog);
    connect(m_menus.openRun, &QAction::triggered, &m_labs, [this] { m_labs.open(); });
    connect(m_menus.copyLesson, &QAction::triggered, &m_labs, &LabController::saveScriptCopy);
    connect(m_menus.userLessons, &QAction::triggered, &m_labs,
            &LabController::openUserLessonsFolder);
    connect(m_menus.saveRun, &QAction::triggered, &m_labs, &LabController::save);
    connect(m_menus.exportCounters, &QAction::triggered, &m_labs, &LabController::exportCounters);
    connect(m_menus.exportImage, &QAction::triggered, &m_labs, [this] {
        QWidget& view = m_widgets.pages->currentPage().currentView();
        m_labs.exportView(view, {m_widgets.toolBar->clusterButton().text(), view.accessibleName()});
    });
    connect(m_menus.undo, &QAction::triggered, &lab,
            [&lab] { lab.requestCommand(sim::UndoAction{}); });
    connect(m_menus.redo, &QAction::triggered, &lab,
            [&lab] { lab.requestCommand(sim::RedoAction{}); });
}

void LabMenuBindings::rebuildLessonActions() {
    qDeleteAll(m_lessonActions);
    m_lessonActions.clear();
    QStringList titles;
    for (const Lesson& lesson : m_lessons.lessons()) {
        const int number = static_cast<int>(titles.size());
        titles << LessonText::localize(lesson.title);
        auto* action = new QAction(QStringLiteral("%1  %2")
                                       .arg(QString::number(number + 1), titles.last())
                                       .replace(QLatin1Char('&'), QLatin1String("&&")),
                                   this);
        action->setObjectName(QStringLiteral("actionLesson%1").arg(number + 1));
        connect(action, &QAction::triggered, &m_labs,
                [this, number] { m_labs.startLesson(number); });
        m_lessonActions << action;
    }
    m_lessonActions << new QAction(this);
    m_lessonActions.last()->setSeparator(true);
    m_menus.lessons->insertActions(m_menus.copyLesson, m_lessonActions);
    m_widgets.welcome->setLessons(titles);
}

}  // namespace swimscope::gui

#include "moc_lab_menu_bindings.cpp"
