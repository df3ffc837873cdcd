#include "gui/lab/timeline/time_bar.h"

#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QShortcut>
#include <QSignalBlocker>
#include <QTimer>
#include <QToolButton>
#include <array>
#include <cmath>

#include "gui/lab/panels/fault_formatter.h"
#include "gui/lab/timeline/branch_list.h"
#include "gui/lab/timeline/playback_clock.h"
#include "gui/lab/timeline/run_slider.h"
#include "gui/lab/timeline/time_text.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kBarHeight = 53;
/// Text labels are hidden below this width.
constexpr int kMinWidthForLabels = 1000;
constexpr std::array kSpeeds{0.1, 0.25, 0.5, 1.0, 2.0, 5.0, 10.0, 50.0, 100.0};

void setEnabledWithTip(QWidget& widget, bool on, const QString& tip) {
    widget.setEnabled(on);
    if (widget.toolTip() != tip) {
        widget.setToolTip(tip);
        widget.setAccessibleDescription(tip);
    }
}

}  // namespace

TimeBar::TimeBar(LabModel& model, QWidget* page) : QFrame(page), m_model(model), m_requests(model) {
    setObjectName(QStringLiteral("labTimeBar"));
    setProperty("panel", QStringLiteral("chrome"));
    setScaledHeight(*this, kBarHeight);
    makePlaybackControls();
    m_clock = new PlaybackClock(model, this);
    makeSpeedControls();
    makeBranchControls();
    buildLayout();
    if (page != nullptr) {
        bindKeys(*page);
    }
    connect(&model, &LabModel::frameChanged, this, &TimeBar::onFrame);
    connect(&Zoom::instance(), &Zoom::changed, this, &TimeBar::adaptToWidth);
    setAccessibleName(tr("Playback controls"));
    adaptToWidth();
    onFrame();
}

void TimeBar::makePlaybackControls() {
    m_back = makeIconButton(this, QStringLiteral("labStepBack"), QStringLiteral("step-back"));
    m_back->setAccessibleName(tr("Step back"));
    m_run = makeButton(this, QStringLiteral("labRun"), "primary", QStringLiteral("run"));
    m_run->setFixedWidth(scaled(40));
    m_run->setAccessibleName(tr("Run or stop"));
    m_forward = makeIconButton(this, QStringLiteral("labStepForward"), QStringLiteral("step"));
    m_forward->setAccessibleName(tr("Step forward"));
    m_unit = makeWidget<QComboBox>(this, QStringLiteral("labStepUnit"));
    m_unit->setAccessibleName(tr("Step size"));
    m_unit->addItem(tr("Event"), static_cast<int>(TimeRequests::Unit::Event));
    m_unit->addItem(tr("Probe interval"), static_cast<int>(TimeRequests::Unit::ProbePeriod));
    m_unit->addItem(tr("Gossip interval"), static_cast<int>(TimeRequests::Unit::GossipTick));
    m_slider = makeRunSlider(
        m_model, [this] { return stepUnit(); }, this);
    connect(m_back, &QToolButton::clicked, this, [this] { m_requests.stepBack(stepUnit()); });
    connect(m_run, &QPushButton::clicked, this, [this] { m_requests.toggleRunning(); });
    connect(m_forward, &QToolButton::clicked, this, [this] { m_requests.stepForward(stepUnit()); });
}

TimeRequests::Unit TimeBar::stepUnit() const {
    return static_cast<TimeRequests::Unit>(m_unit->currentData().toInt());
}

void TimeBar::makeSpeedControls() {
    m_speedLabel = makeLabel(this, QStringLiteral("labSpeedCaption"), FontRole::Body, "secondary");
    m_speedLabel->setText(tr("Speed"));
    m_speed = makeWidget<QComboBox>(this, QStringLiteral("labSpeed"));
    m_speed->setAccessibleName(tr("Speed"));
    m_speedLabel->setBuddy(m_speed);
    for (const double factor : kSpeeds) {
        m_speed->addItem(TimeText::formatSpeed(factor), factor);
    }
    m_actualSpeed = makeLabel(this, QStringLiteral("labReached"), FontRole::Small, "warning");
    m_actualSpeed->hide();
    connect(m_speed, &QComboBox::activated, this, [this](int row) {
        m_model.requestCommand(sim::SetSpeed{m_speed->itemData(row).toDouble()});
    });
}

void TimeBar::makeBranchControls() {
    m_undo = makeIconButton(this, QStringLiteral("labUndo"), QStringLiteral("undo"));
    m_undo->setAccessibleName(tr("Undo"));
    m_redo = makeIconButton(this, QStringLiteral("labRedo"), QStringLiteral("redo"));
    m_redo->setAccessibleName(tr("Redo"));
    m_branches = makeButton(this, QStringLiteral("labBranches"), "flat", QStringLiteral("branch"));
    connect(m_undo, &QToolButton::clicked, this,
            [this] { m_model.requestCommand(sim::UndoAction{}); });
    connect(m_redo, &QToolButton::clicked, this,
            [this] { m_model.requestCommand(sim::RedoAction{}); });
    auto* list = new BranchList(m_model, this);
    connect(m_branches, &QPushButton::clicked, this, [this, list] { list->popUp(*m_branches); });
}

void TimeBar::buildLayout() {
    auto* row = makeRowLayout(this, {}, {.margins = {12, 0, 12, 0}, .spacing = 6});
    const auto add = [row](std::initializer_list<QWidget*> widgets) {
        for (QWidget* widget : widgets) {
            row->addWidget(widget, 0, Qt::AlignVCenter);
        }
    };
    add({m_back, m_run, m_forward, m_unit});
    row->addSpacing(8);
    add({m_clock});
    row->addSpacing(4);
    row->addWidget(m_slider, 1);
    row->addSpacing(4);
    add({m_speedLabel, m_speed, m_actualSpeed});
    row->addSpacing(6);
    add({m_undo, m_redo, m_branches});
}

void TimeBar::bindKeys(QWidget& page) {
    const auto bind = [&page](const QKeySequence& keys, QToolButton* button) {
        auto* shortcut = new QShortcut(keys, &page);
        shortcut->setContext(Qt::WidgetWithChildrenShortcut);
        connect(shortcut, &QShortcut::activated, button, &QToolButton::click);
    };
    bind(QKeySequence(Qt::CTRL | Qt::Key_Z), m_undo);
    bind(QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_Z), m_redo);
}

void TimeBar::onFrame() {
    showRunButton();
    showSpeed();
    showBranches();
    updateEnabledState();
}

void TimeBar::showRunButton() {
    const sim::LabFrame& frame = m_model.frame();
    if (frame.running != m_showsPause) {
        m_showsPause = frame.running;
        m_run->setIcon(icon(m_showsPause ? QStringLiteral("pause") : QStringLiteral("run"),
                            IconTone::OnAccent));
    }
}

void TimeBar::showSpeed() {
    const sim::LabFrame& frame = m_model.frame();
    if (m_speed->currentData().toDouble() != frame.speed) {
        int row = m_speed->findData(frame.speed);
        if (row < 0) {
            m_speed->addItem(TimeText::formatSpeed(frame.speed), frame.speed);
            row = m_speed->count() - 1;
        }
        const QSignalBlocker blocker(m_speed);
        m_speed->setCurrentIndex(row);
    }
    if (!frame.achievedSpeed) {
        return m_actualSpeed->hide();
    }
    // Round the speed so that the label changes less often.
    const QString actual =
        TimeText::formatSpeed(*frame.achievedSpeed < 10 ? std::round(*frame.achievedSpeed * 10) / 10
                                                        : std::round(*frame.achievedSpeed));
    m_actualSpeed->setText(
        isWide() ? tr("%2 (%1 requested)").arg(TimeText::formatSpeed(frame.speed), actual)
                 : actual);
    m_actualSpeed->setToolTip(tr("This host can only run the simulation at %2 (%1 requested).")
                                  .arg(TimeText::formatSpeed(frame.speed), actual));
    m_actualSpeed->show();
}

void TimeBar::showBranches() {
    const auto& branches = m_model.frame().branches;
    const int count = branches != nullptr ? static_cast<int>(branches->size()) : 0;
    const QString text = isWide() ? tr("%n branch(es)", nullptr, count) : QString::number(count);
    if (m_branches->text() != text) {
        m_branches->setText(text);
        m_branches->setAccessibleName(tr("%n branch(es)", nullptr, count));
    }
}

QString TimeBar::lastActionText() const {
    const sim::LabFrame& frame = m_model.frame();
    if (frame.branches == nullptr || frame.branch == sim::kNoBranch ||
        frame.branch > frame.branches->size()) {
        return {};
    }
    const auto& labActions = (*frame.branches)[frame.branch - 1].actions;
    for (auto action = labActions.rbegin(); action != labActions.rend(); ++action) {
        if (action->position.at <= frame.now) {
            return FaultFormatter::formatAction(m_model, action->action);
        }
    }
    return {};
}

void TimeBar::updateEnabledState() {
    const sim::LabFrame& frame = m_model.frame();
    const QString live =
        frame.live
            ? tr("A live lab runs in real time. Stop, step, rewind and undo are not available.")
            : QString();
    const auto tip = [&live](const QString& usual) { return live.isEmpty() ? usual : live; };
    const bool available = !frame.live && m_model.hasNodes() && !m_model.hasEnded();
    setEnabledWithTip(*m_back, available && frame.steps > 0, tip(tr("Step back")));
    setEnabledWithTip(
        *m_run, available,
        tip(frame.running ? tr("Stop simulation (Space)") : tr("Run simulation (Space)")));
    setEnabledWithTip(*m_forward, available, tip(tr("Step forward")));
    setEnabledWithTip(*m_unit, available, tip(tr("Step size")));
    setEnabledWithTip(*m_speed, available,
                      tip(tr("Simulation speed (virtual seconds per real second)")));
    setEnabledWithTip(*m_branches, available, tip(tr("Show the branches of this run")));
    const QString action = lastActionText();
    setEnabledWithTip(
        *m_undo, available && frame.canUndo,
        tip(action.isEmpty() || !frame.canUndo ? tr("Nothing to undo (Ctrl+Z)")
                                               : tr("Undo “%1” (Ctrl+Z)").arg(action)));
    setEnabledWithTip(
        *m_redo, available && frame.canRedo,
        tip(frame.canRedo ? tr("Redo (Ctrl+Shift+Z)") : tr("Nothing to redo (Ctrl+Shift+Z)")));
    m_slider->setEnabled(available);
    m_slider->setToolTip(live);
}

bool TimeBar::isWide() const {
    return width() >= scaled(kMinWidthForLabels);
}

void TimeBar::adaptToWidth() {
    m_speedLabel->setVisible(isWide());
    showSpeed();
    showBranches();
}

void TimeBar::resizeEvent(QResizeEvent* event) {
    QFrame::resizeEvent(event);
    // adaptToWidth() shows or hides widgets, and the layout pass that is in progress would ignore
    // those changes. Defer the call to the event loop.
    if (m_speedLabel->isHidden() == isWide()) {
        QTimer::singleShot(0, this, &TimeBar::adaptToWidth);
    }
}

}  // namespace swimscope::gui

#include "moc_time_bar.cpp"
