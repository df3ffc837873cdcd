#include "gui/app/controllers/demo_playback_controller.h"

#include <QStackedWidget>
#include <utility>

#include "gui/app/controllers/lab_controller.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/status_line.h"
#include "gui/pages/map/caption_bar.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/widgets/banner.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/playback_buttons.h"
#include "gui/widgets/widget_events.h"

namespace swimscope::gui {
namespace {

constexpr std::chrono::milliseconds kPlaybackPollInterval{100};

const char* findLessonId(session::DemoCaption::Topic topic) {
    using enum session::DemoCaption::Topic;
    switch (topic) {
        case Probe:
            return "probe";
        case IndirectProbe:
            return "indirect-probe";
        case Piggybacking:
            return "piggybacking";
        case Suspicion:
            return "suspicion";
        case Lifeguard:
            return "lifeguard";
        case Spread:
            return "spread";
        case Join:
            return "joining";
        case Leave:
            return "leave";
        case Message:
            return "broadcasts";
        case Loss:
            return "loss";
        case Partition:
            return "partitions";
        case Crash:
            break;
    }
    return "node-dies";
}

}  // namespace

DemoPlaybackController::DemoPlaybackController(SessionBridge& bridge, WindowMenus& menus,
                                               const WindowWidgets& widgets, LabController& lab,
                                               QObject* parent)
    : QObject(parent),
      m_bridge(bridge),
      m_menus(menus),
      m_widgets(widgets),
      m_lab(lab),
      m_bar(new CaptionBar(&widgets.pages->nodes())),
      m_banner(widgets.addBanner(QStringLiteral("demoPauseBanner"))) {
    widgets.pages->nodes().layout()->addWidget(m_bar);
    setTabOrderFromLayout(*widgets.centralStack);
    const auto blockReason = [this] { return findBlockReason(); };
    m_play = menus.createAction(
        {"actionDemoPlay", tr("Play or pause the demo")}, [this] { togglePlaying(); }, blockReason);
    m_step = menus.createAction(
        {"actionDemoStep", tr("Step the demo")}, [this] { step(); }, blockReason);

    const PlaybackButtons* buttons = &m_bar->buttons();
    connect(buttons, &PlaybackButtons::playToggled, m_play, &QAction::trigger);
    connect(buttons, &PlaybackButtons::stepRequested, m_step, &QAction::trigger);
    connect(buttons, &PlaybackButtons::speedSelected, this, [this](std::uint32_t speed) {
        if (findBlockReason().isEmpty()) {
            m_bridge.demoCluster()->setSlowMotion(speed == PlaybackButtons::kSlowMotion);
        }
        poll();
        refresh();
    });
    connect(m_banner->addButton("demoResume", tr("Play")), &QAction::triggered, m_play,
            &QAction::trigger);
    connect(m_bar, &CaptionBar::lessonRequested, this, [this] { m_lab.openLesson(findLesson()); });
    connect(&m_timer, &QTimer::timeout, this, &DemoPlaybackController::poll);
    connect(&bridge, &SessionBridge::started, this, &DemoPlaybackController::followSession);
    connect(&bridge, &SessionBridge::sessionDestroyed, this,
            &DemoPlaybackController::followSession);
    connect(&bridge.status(), &SessionStatus::changed, this, &DemoPlaybackController::refresh);
    connect(&bridge.status(), &SessionStatus::changed, this,
            &DemoPlaybackController::followLocalNode);
    m_bar->hide();
    onWidgetEvents(*m_bar, {QEvent::Show, QEvent::Hide}, [this] {
        // Queued, because the window also hides the bar while it is being destroyed.
        QMetaObject::invokeMethod(this, &DemoPlaybackController::refresh, Qt::QueuedConnection);
    });
}

void DemoPlaybackController::followSession() {
    const bool isDemo = m_bridge.demoCluster() != nullptr;
    // In any other session, F5 refreshes.
    m_play->setShortcut(isDemo ? QKeySequence(PlaybackButtons::kPlayKey) : QKeySequence());
    m_step->setShortcut(isDemo ? QKeySequence(PlaybackButtons::kStepKey) : QKeySequence());
    m_bar->setVisible(isDemo);
    m_playback = {};
    m_localState = session::DemoNode::State::Running;
    if (isDemo) {
        m_timer.start(kPlaybackPollInterval);
    } else {
        m_timer.stop();
    }
    refresh();
}

void DemoPlaybackController::followLocalNode() {
    using Kind = events::ConnectionState::Kind;
    using State = session::DemoNode::State;
    const SessionStatus& status = m_bridge.status();
    const Kind kind = status.connectionState().kind;
    const bool staysJoined = !status.isObserving() && kind != Kind::Leaving && kind != Kind::Left;
    if (m_bridge.demoCluster() == nullptr || !status.nodeName() || !staysJoined) {
        return;
    }
    State state = State::Running;
    if (status.hasLocalFault()) {
        state = kind == Kind::Crashed ? State::Killed : State::Frozen;
    }
    if (state != m_localState) {
        m_localState = state;
        m_bridge.demoCluster()->followLocalNode(status.nodeName()->wireBytes(), state);
    }
}

void DemoPlaybackController::poll() {
    if (m_bridge.demoCluster() == nullptr || m_bridge.isFrozen()) {
        return;
    }
    const session::DemoPlayback previous =
        std::exchange(m_playback, m_bridge.demoCluster()->playback());
    if (m_playback == previous) {
        return;
    }
    const bool wasRealTime = previous.isPlaying && !previous.isSlowMotion;
    if (!wasRealTime && !m_playback.blockReason.empty()) {
        m_widgets.status->showTemporaryMessage(translatePhrase(m_playback.blockReason));
    }
    refresh();
    m_menus.refresh();
    m_bridge.status().clock().setPaused(!m_playback.isPlaying && !m_playback.isStepping);
}

void DemoPlaybackController::refresh() {
    const bool isPaused = m_bridge.isRunning() && !m_playback.isPlaying;
    const bool showsBanner = isPaused && !m_bar->isVisible();
    m_banner->setMessage({.title = showsBanner ? tr("The demo is paused") : QString()});
    if (m_bridge.demoCluster() == nullptr) {
        return;
    }
    m_bar->buttons().setState(m_playback.isPlaying,
                              m_playback.isSlowMotion ? PlaybackButtons::kSlowMotion : 1);
    m_bar->buttons().setBlockReason(findBlockReason());
    QStringList captions;
    for (const session::DemoCaption& caption : m_playback.captions) {
        captions << translatePhrase(caption.text);
    }
    if (m_bridge.status().clock().isReplaying()) {
        captions = {tr("The captions follow only the live demo.")};
    } else if (captions.isEmpty()) {
        captions = {tr("Kill a node and watch the others find out.")};
    }
    m_bar->setCaptions(captions);
    if (const std::optional<std::size_t> lesson = m_lab.findLesson(findLesson())) {
        m_bar->setLesson(static_cast<int>(*lesson) + 1, m_lab.formatLessonTitle(*lesson));
    }
}

void DemoPlaybackController::togglePlaying() {
    session::DemoCluster& cluster = *m_bridge.demoCluster();
    cluster.setPlaying(!cluster.playback().isPlaying);
    poll();
}

void DemoPlaybackController::step() {
    m_bridge.demoCluster()->step();
    poll();
}

QString DemoPlaybackController::findBlockReason() const {
    const bool isDemo = m_bridge.demoCluster() != nullptr && m_bridge.isRunning();
    return firstReason({reasonIf(!isDemo, tr("Available only in the demo")),
                        m_bridge.status().commandBlockReason(),
                        translatePhrase(m_playback.blockReason)});
}

QString DemoPlaybackController::findLesson() const {
    const session::DemoCaption current =
        m_playback.captions.empty() ? session::DemoCaption() : m_playback.captions.back();
    return QLatin1String(findLessonId(current.topic));
}

}  // namespace swimscope::gui

#include "moc_demo_playback_controller.cpp"
