#include "gui/app/window/lab_menu.h"

#include "gui/lab/panels/fault_menu.h"
#include "gui/lab/timeline/time_requests.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

LabMenu::LabMenu(LabModel& model, QWidget* parent) : QMenu(parent), m_model(model) {
    setObjectName(QStringLiteral("labMenu"));
    setToolTipsVisible(true);
    using Unit = sim::StepPlayback::Unit;
    const auto step = [&model](Unit unit) {
        return [&model, unit] { TimeRequests(model).stepForward(unit); };
    };
    m_run = addLabAction("labMenuRun", [&model] { TimeRequests(model).toggleRunning(); });
    addSeparator();
    m_event = addLabAction("labMenuStepEvent", step(Unit::Event));
    m_event->setText(tr("Step to next &event"));
    m_period = addLabAction("labMenuStepPeriod", step(Unit::ProbePeriod));
    m_period->setText(tr("Step one probe &interval"));
    m_tick = addLabAction("labMenuStepTick", step(Unit::GossipTick));
    m_tick->setText(tr("Step one &gossip interval"));
    m_back = addLabAction("labMenuBack", [&model] { TimeRequests(model).stepBack(Unit::Event); });
    addSeparator();
    m_faults = addMenu(QString());
    m_faults->setObjectName(QStringLiteral("labMenuFaults"));
    m_faults->setIcon(gui::icon(QStringLiteral("cut-link")));
    m_faults->setTitle(tr("&Faults"));
    m_faults->setAccessibleName(tr("Faults"));
    connect(m_faults, &QMenu::aboutToShow, this, [this] { fillFaultMenu(*m_faults, m_model); });
    connect(this, &QMenu::aboutToShow, this, &LabMenu::refresh);
    const auto updateVisibility = [this] { menuAction()->setVisible(m_model.hasNodes()); };
    connect(&model, &LabModel::nodesChanged, this, updateVisibility);
    updateVisibility();
    setTitle(tr("&Lab"));
    m_back->setText(tr("Step &back one event"));
    refresh();
}

QAction* LabMenu::addLabAction(const char* name, const std::function<void()>& slot) {
    QAction* action = addAction(QString());
    action->setObjectName(QLatin1String(name));
    connect(action, &QAction::triggered, this, slot);
    return action;
}

void LabMenu::refresh() {
    const sim::LabFrame& frame = m_model.frame();
    const QString disabledReason =
        frame.live ? tr("A live lab runs in real time and cannot be paused, stepped or rewound.")
        : m_model.hasEnded()  ? tr("The lab has ended.")
        : !m_model.hasNodes() ? tr("No lab is open")
                              : QString();
    for (QAction* action : {m_run, m_event, m_period, m_tick}) {
        setDisabledReason(*action, disabledReason);
    }
    setDisabledReason(*m_back, disabledReason.isEmpty() && frame.steps == 0
                                   ? tr("Already at the start of the run")
                                   : disabledReason);
    m_run->setText(frame.running ? tr("&Pause") : tr("&Run"));
    m_run->setIcon(gui::icon(frame.running ? QStringLiteral("pause") : QStringLiteral("run")));
}

}  // namespace swimscope::gui

#include "moc_lab_menu.cpp"
