#include "gui/app/controllers/history_controller.h"

#include <utility>

#include "gui/app/controllers/comparison_window.h"
#include "gui/app/controllers/page_navigator.h"
#include "gui/app/window/window_layout.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/pages/events/events_page.h"
#include "gui/pages/findings/findings_page.h"
#include "gui/pages/frame/headline_bar.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/status_line.h"
#include "gui/pages/history/history_bar.h"
#include "gui/pages/history/replay_banner.h"
#include "gui/pages/overview/overview_page.h"
#include "gui/pages/page.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

HistoryController::HistoryController(SessionBridge& bridge, const WindowMenus& menus,
                                     const WindowWidgets& widgets, const WindowLayout& layout,
                                     const PageNavigator& navigator, QObject* parent)
    : QObject(parent),
      m_bridge(bridge),
      m_menus(menus),
      m_widgets(widgets),
      m_layout(layout),
      m_player(bridge.history()),
      m_timeBar(new HistoryBar(bridge.history(), menus.history, widgets.pages)),
      m_banner(new ReplayBanner(bridge.history(), widgets.headline->parentWidget())) {
    widgets.pages->addTimeBar(m_timeBar);
    widgets.addBanner(m_banner);
    HistoryModel& history = bridge.history();
    for (const bool forward : {false, true}) {
        connect(forward ? menus.history.nextEvent : menus.history.previousEvent,
                &QAction::triggered, this, [this, forward] {
                    m_player.pause();
                    m_bridge.historyBridge().step(forward);
                });
    }
    connect(menus.history.play, &QAction::triggered, this, &HistoryController::togglePlayback);
    connect(menus.history.goLive, &QAction::triggered, &history, &HistoryModel::goLive);
    connect(menus.history.compare, &QAction::triggered, this, [this] {
        m_player.pause();
        openComparison(m_bridge, *m_timeBar->window());
    });
    connect(m_timeBar, &HistoryBar::speedSelected, &m_player, &HistoryPlayer::setSpeed);
    connect(&m_player, &HistoryPlayer::playingChanged, this, &HistoryController::refresh);
    connect(&history, &HistoryModel::cursorChanged, this, &HistoryController::refresh);
    connect(&history, &HistoryModel::infoChanged, this, &HistoryController::refresh);
    connect(&layout, &WindowLayout::sessionVisibilityChanged, this, &HistoryController::refresh);
    connect(&navigator, &PageNavigator::pageShown, this, [this] {
        if (!m_widgets.pages->currentPage().traits().canReplay) {
            m_bridge.history().goLive();
        }
        refresh();
    });
    connect(&bridge, &SessionBridge::updated, this, &HistoryController::refreshBanner);
    connect(&bridge.historyBridge(), &HistoryBridge::failed, widgets.status,
            &StatusLine::showTemporaryMessage);
    connect(&bridge, &SessionBridge::commandRefused, widgets.status,
            &StatusLine::showTemporaryMessage);
    connectPages();
    refresh();
}

void HistoryController::connectPages() {
    connect(&m_widgets.pages->overview(), &OverviewPage::reportRequested, m_menus.exportReport,
            &QAction::trigger);
    connect(&m_widgets.pages->events(), &EventsPage::timeRequested, this, [this](qint64 time) {
        m_player.pause();
        m_bridge.history().seek(fromEpochTime(time));
    });
    connect(&m_widgets.pages->findings(), &FindingsPage::startRequested, this,
            [this](qint64 since, const QString& key) {
                m_player.pause();
                m_bridge.history().seekToFinding(fromEpochTime(since), key);
            });
}

bool HistoryController::isAdvancing() const {
    const HistoryModel& history = m_bridge.history();
    return m_player.isPlaying() ||
           (!history.cursor() && history.source() == HistoryModel::Source::RunningSession);
}

void HistoryController::togglePlayback() {
    if (m_player.isPlaying()) {
        m_player.pause();
    } else if (isAdvancing()) {
        m_bridge.history().seek(recording::WallTime::max());
    } else {
        m_player.play();
    }
}

void HistoryController::refresh() {
    const HistoryModel& history = m_bridge.history();
    const bool isLab =
        m_bridge.status().isLabView() || !m_widgets.pages->currentPage().traits().canReplay;
    const QString unavailable = !m_layout.isSessionVisible()
                                    ? tr("Connect to a cluster or open a recording")
                                : isLab                  ? tr("Not available in a lab")
                                : !history.isAvailable() ? tr("Nothing has been recorded yet")
                                                         : QString();
    const bool isRunning = history.source() == HistoryModel::Source::RunningSession;
    const bool isAtEnd = !history.cursor() || (history.source() == HistoryModel::Source::File &&
                                               history.cursor() == history.info().extent->until);
    const QString noLaterTime = !unavailable.isEmpty() || !isAtEnd ? unavailable
                                : isRunning ? tr("The pages already show the live cluster")
                                            : tr("The pages already show the end of the recording");
    const HistoryActions& actions = m_menus.history;
    for (QAction* action : {actions.previousEvent, actions.play, actions.compare,
                            m_menus.exportRecording, m_menus.exportReport}) {
        setDisabledReason(*action, unavailable);
    }
    setDisabledReason(*actions.nextEvent, noLaterTime);
    setDisabledReason(*actions.goLive, noLaterTime);
    actions.goLive->setText(isRunning ? tr("&Go live") : tr("&Go to end"));
    actions.play->setText(isAdvancing() ? tr("P&ause display") : tr("Pl&ay"));
    if (std::exchange(m_showsPause, isAdvancing()) != isAdvancing()) {
        actions.play->setIcon(icon(m_showsPause ? QStringLiteral("pause") : QStringLiteral("run")));
    }
    m_timeBar->setVisible(!isLab);
    if (!unavailable.isEmpty()) {
        m_player.pause();
    }
    refreshBanner();
}

void HistoryController::refreshBanner() {
    m_banner->refresh(m_bridge.liveHeadline(),
                      translatePhrase(m_bridge.historyBridge().replayError()));
}

}  // namespace swimscope::gui

#include "moc_history_controller.cpp"
