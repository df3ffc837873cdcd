#include "gui/app/controllers/lab_actions.h"

#include <QMenu>
#include <QPushButton>

#include "gui/app/controllers/confirmations.h"
#include "gui/app/controllers/connection_controller.h"
#include "gui/app/controllers/lab_controller.h"
#include "gui/app/window/main_tool_bar.h"
#include "gui/app/window/window_layout.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/lesson_library.h"
#include "gui/bridge/session_bridge.h"
#include "gui/lab/lab_page.h"
#include "gui/lab/lessons/exercise_bar.h"
#include "gui/lab/lessons/lesson_text.h"
#include "gui/lab/panels/fault_menu.h"
#include "gui/lab/timeline/time_requests.h"
#include "gui/pages/connect/welcome_page.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/status_line.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// Number of nodes that the demo cluster runs in addition to the local node.
constexpr int kDemoNodes = 5;
constexpr int kSimulationNodes = 20;

}  // namespace

LabActions::LabActions(SessionBridge& bridge, LabController& labs,
                       ConnectionController& connections, const LessonLibrary& lessons,
                       const WindowWidgets& widgets, const WindowLayout& layout, WindowMenus& menus,
                       QObject* parent)
    : QObject(parent), m_bridge(bridge), m_labs(labs), m_lessons(lessons), m_widgets(widgets) {
    addStartActions(menus, connections);
    addFileActions(menus, layout);
    addControlActions(menus);
    connect(&bridge.lab(), &LabModel::nodesChanged, &menus, &WindowMenus::refresh);
    connect(&bridge.lab(), &LabModel::frameChanged, &menus, &WindowMenus::refresh);
    connect(&bridge.lab(), &LabModel::networkAccessRequested, &labs,
            &LabController::openNetworkLabDialog);
    connect(&bridge, &SessionBridge::labStarting, this, &LabActions::connectLessons,
            Qt::SingleShotConnection);
    connect(&labs, &LabController::statusMessage, widgets.status,
            &StatusLine::showTemporaryMessage);
    connect(&lessons, &LessonLibrary::changed, this, &LabActions::rebuildLessonActions);
    rebuildLessonActions();
}

void LabActions::addStartActions(WindowMenus& menus, ConnectionController& connections) {
    const auto section = WindowMenus::Section::LabStart;
    QAction* demo = menus.add(
        section, {"actionDemo", tr("Start &demo cluster"), "", "nodes"}, [this, &connections] {
            if (!confirmEndMonitoring(m_bridge, m_widgets.status->window())) {
                return;
            }
            ClusterProfile cluster;
            cluster.settings.labNodes = kDemoNodes;
            m_widgets.status->showTemporaryMessage(connections.start(cluster));
        });
    QAction* simulation =
        menus.add(section, {"actionSimulation", tr("Start &simulation"), "", "lab"},
                  [this] { m_labs.startWithNodeCount(kSimulationNodes); });
    QAction* newLab = menus.add(section, {"actionOpenLab", tr("&New lab…"), "Ctrl+L"},
                                [this] { m_labs.openNewLabDialog(); });
    m_lessonsMenu = &menus.addSubmenu(section, {"lessonsMenu", tr("&Lessons")});
    m_lessonsMenu->addSeparator();
    const WelcomePage* welcome = m_widgets.welcome;
    connect(welcome, &WelcomePage::demoRequested, demo, &QAction::trigger);
    connect(welcome, &WelcomePage::simulationRequested, simulation, &QAction::trigger);
    connect(welcome, &WelcomePage::newLabRequested, newLab, &QAction::trigger);
    connect(welcome, &WelcomePage::lessonRequested, &m_labs, &LabController::startLesson);
}

void LabActions::addFileActions(WindowMenus& menus, const WindowLayout& layout) {
    using Section = WindowMenus::Section;
    menus.add(
        *m_lessonsMenu, {"actionCopyLesson", tr("Save a &copy of this lesson…"), "", "copy"},
        [this] { m_labs.saveScriptCopy(); },
        [this, &layout] {
            const bool isOpen = layout.isSessionVisible() && m_bridge.status().isLabView() &&
                                m_bridge.lab().hasNodes() && !m_labs.request().script.isEmpty();
            return reasonIf(!isOpen, tr("No lesson is open"));
        });
    menus.add(
        *m_lessonsMenu, {"actionExportHandout", tr("Export &handout…")},
        [this] { m_labs.exportHandout(); },
        [this, &layout] {
            const auto& script = m_bridge.lab().frame().script;
            return reasonIf(!layout.isSessionVisible() || !script || script->steps.empty(),
                            tr("No lesson is open"));
        });
    menus.add(*m_lessonsMenu, {"actionCustomLessons", tr("Open custom lessons &folder")},
              [this] { m_labs.openUserLessonsFolder(); });
    menus.add(
        Section::LabStart, {"actionSaveRun", tr("S&ave lab run…"), "Ctrl+S"},
        [this] { m_labs.save(); },
        [this] {
            return reasonIf(
                !m_bridge.isRunning() || m_bridge.status().labKind() != LabKind::Simulation,
                tr("Available only while a simulation is open"));
        });
    menus.add(
        Section::ExportPage, {"actionExportImage", tr("&Export as image…"), "Ctrl+Shift+E"},
        [this] {
            QWidget& view = m_widgets.pages->currentPage().currentView();
            m_labs.exportView(view,
                              {m_widgets.toolBar->clusterButton().text(), view.accessibleName()});
        },
        [&layout] { return layout.noPagesReason(); });
}

void LabActions::addControlActions(WindowMenus& menus) {
    using Section = WindowMenus::Section;
    using Unit = sim::StepPlayback::Unit;
    LabModel& lab = m_bridge.lab();
    // These actions only display their keys. The lab page handles the keys itself, so that they
    // keep working in text fields.
    menus.add(
        Section::Undo, {"actionUndo", tr("&Undo lab action") + QStringLiteral("\tCtrl+Z")},
        [&lab] { lab.requestCommand(sim::UndoAction{}); },
        [&lab] { return reasonIf(!lab.frame().canUndo, tr("No lab action to undo")); });
    menus.add(
        Section::Undo, {"actionRedo", tr("&Redo lab action") + QStringLiteral("\tCtrl+Shift+Z")},
        [&lab] { lab.requestCommand(sim::RedoAction{}); },
        [&lab] { return reasonIf(!lab.frame().canRedo, tr("No lab action to redo")); });

    const auto noLab = [&lab] {
        return firstReason({reasonIf(!lab.hasNodes(), tr("No lab is open")),
                            reasonIf(lab.hasEnded(), tr("The lab has ended."))});
    };
    const auto noSimulation = [&lab, noLab] {
        const QString live =
            tr("A live lab runs in real time and cannot be stopped, stepped or rewound.");
        return firstReason({noLab(), reasonIf(lab.frame().live, live)});
    };
    menus.add(
        Section::LabTime, {"labMenuRun", tr("Run si&mulation")},
        [&lab] { TimeRequests(lab).toggleRunning(); }, noSimulation,
        [&lab] { return lab.hasNodes() && lab.frame().running; });
    const auto addStep = [&](const WindowMenus::Label& label, Unit unit) {
        menus.add(
            Section::LabTime, label, [&lab, unit] { TimeRequests(lab).stepForward(unit); },
            noSimulation);
    };
    addStep({"labMenuStepEvent", tr("Step to next &event")}, Unit::Event);
    addStep({"labMenuStepPeriod", tr("Step one probe &interval")}, Unit::ProbePeriod);
    addStep({"labMenuStepTick", tr("Step one &gossip interval")}, Unit::GossipTick);
    menus.add(
        Section::LabTime, {"labMenuBack", tr("Step &back one event")},
        [&lab] { TimeRequests(lab).stepBack(Unit::Event); },
        [&lab, noSimulation] {
            return firstReason({noSimulation(), reasonIf(lab.frame().steps == 0,
                                                         tr("Already at the start of the run"))});
        });
    QMenu& faults = menus.addSubmenu(Section::LabFaults,
                                     {"labMenuFaults", tr("&Faults"), "", "cut-link"}, noLab);
    connect(&faults, &QMenu::aboutToShow, this, [&faults, &lab] { fillFaultMenu(faults, lab); });
}

void LabActions::connectLessons() {
    ExerciseBar& panel = m_widgets.lab->exercise();
    connect(&panel, &ExerciseBar::nextLessonRequested, &m_labs,
            [this] { m_labs.startLesson(m_labs.nextLesson().value_or(-1)); });
    const auto updateHasNext = [this, &panel] {
        panel.setHasNextLesson(m_labs.nextLesson().has_value());
    };
    connect(&m_labs, &LabController::started, &panel, updateHasNext);
    updateHasNext();
}

void LabActions::rebuildLessonActions() {
    qDeleteAll(m_lessonActions);
    m_lessonActions.clear();
    QStringList titles;
    QStringList parts;
    for (const Lesson& lesson : m_lessons.lessons()) {
        const int number = static_cast<int>(titles.size());
        titles << LessonText::formatTitle(lesson.parsed);
        parts << (lesson.isUserLesson ? tr("Custom") : LessonText::localize(lesson.parsed.part));
        if (number > 0 && parts[number] != parts[number - 1]) {
            m_lessonActions << new QAction(this);
            m_lessonActions.last()->setSeparator(true);
        }
        auto* action = new QAction(QStringLiteral("%1  %2")
                                       .arg(QString::number(number + 1), titles.last())
                                       .replace(QLatin1Char('&'), QLatin1String("&&")),
                                   this);
        action->setObjectName(QStringLiteral("actionLesson%1").arg(number + 1));
        connect(action, &QAction::triggered, &m_labs,
                [this, number] { m_labs.startLesson(number); });
        m_lessonActions << action;
    }
    m_lessonsMenu->insertActions(m_lessonsMenu->actions().first(), m_lessonActions);
    m_widgets.welcome->setLessons(titles, parts);
}

}  // namespace swimscope::gui

#include "moc_lab_actions.cpp"
