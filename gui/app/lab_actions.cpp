#include "gui/app/lab_actions.h"

#include <QMainWindow>
#include <QMenu>
#include <QMenuBar>
#include <QPushButton>

#include "gui/app/lab_flow.h"
#include "gui/app/lab_menu.h"
#include "gui/app/window_menus.h"
#include "gui/app/window_parts.h"
#include "gui/bridge/lesson_library.h"
#include "gui/lab/lab_page.h"
#include "gui/lab/lessons/lesson_card.h"
#include "gui/lab/lessons/lesson_text.h"
#include "gui/lab/lessons/prediction_panel.h"
#include "gui/models/lab_model.h"
#include "gui/views/session_pages.h"
#include "gui/views/status_line.h"
#include "gui/views/welcome_view.h"

namespace swimscope::gui {

LabActions::LabActions(LabModel& lab, LabFlow& labs, const LessonLibrary& lessons,
                       const WindowParts& parts, const WindowMenus& menus, QMainWindow& window)
    : QObject(&window), m_labs(labs), m_lessons(lessons), m_parts(parts), m_menus(menus) {
    QMenuBar& bar = *window.menuBar();
    bar.insertMenu(menus.helpMenu()->menuAction(), new LabMenu(lab, &bar));
    connectStart();
    connectMenus(lab);
    connect(&labs, &LabFlow::done, parts.status, &StatusLine::setProgress);
    connect(&lessons, &LessonLibrary::changed, this, &LabActions::offerLessons);
}

void LabActions::connectStart() {
    const WelcomeView* welcome = m_parts.welcome;
    connect(welcome, &WelcomeView::labRequested, &m_labs, &LabFlow::startNodes);
    connect(welcome, &WelcomeView::openRunRequested, &m_labs, [this] { m_labs.open(); });
    connect(welcome, &WelcomeView::newLabRequested, &m_labs, &LabFlow::ask);
    connect(welcome, &WelcomeView::lessonRequested, &m_labs, &LabFlow::startLesson);
    connect(&m_labs, &LabFlow::started, this, &LabActions::connectLessons,
            Qt::SingleShotConnection);
}

void LabActions::connectLessons() {
    PredictionPanel& asked = m_parts.lab->lesson().prediction();
    connect(&asked, &PredictionPanel::nextWanted, &m_labs,
            [this] { m_labs.startLesson(m_labs.nextLesson().value_or(-1)); });
    const auto offerNext = [this, &asked] { asked.setHasNext(m_labs.nextLesson().has_value()); };
    connect(&m_labs, &LabFlow::started, &asked, offerNext);
    offerNext();
}

void LabActions::connectMenus(LabModel& lab) {
    connect(&lab, &LabModel::networkWanted, &m_labs, &LabFlow::askForNetwork);
    connect(m_menus.openLab, &QAction::triggered, &m_labs, &LabFlow::ask);
    connect(m_menus.openRun, &QAction::triggered, &m_labs, [this] { m_labs.open(); });
    connect(m_menus.copyLesson, &QAction::triggered, &m_labs, &LabFlow::copyScript);
    connect(m_menus.ownLessons, &QAction::triggered, &m_labs, &LabFlow::showOwnLessons);
    connect(m_menus.saveRun, &QAction::triggered, &m_labs, &LabFlow::save);
    connect(m_menus.exportCounters, &QAction::triggered, &m_labs, &LabFlow::exportCounters);
    connect(m_menus.exportPicture, &QAction::triggered, &m_labs, [this] {
        QWidget* page = m_parts.pages->current();
        QWidget& view = page == m_parts.lab ? m_parts.lab->current() : *page;
        m_labs.exportView(view, {m_parts.cluster->text(), view.accessibleName()});
    });
    connect(m_menus.undo, &QAction::triggered, &lab,
            [&lab] { lab.request(sim::UndoIntervention{}); });
    connect(m_menus.redo, &QAction::triggered, &lab,
            [&lab] { lab.request(sim::RedoIntervention{}); });
}

void LabActions::offerLessons() {
    qDeleteAll(m_lessonActions);
    m_lessonActions.clear();
    QStringList titles;
    for (const Lesson& lesson : m_lessons.lessons()) {
        const int number = static_cast<int>(titles.size());
        titles << LessonText::of(lesson.title);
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
    m_parts.welcome->setLessons(titles);
}

}  // namespace swimscope::gui

#include "moc_lab_actions.cpp"
