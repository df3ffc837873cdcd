#include "gui/app/controllers/history_controller.h"

#include <QLabel>
#include <algorithm>
#include <optional>
#include <utility>

#include "gui/app/window/window_layout.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/frame/headline_bar.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/status_line.h"
#include "gui/pages/history/history_dialogs.h"
#include "gui/pages/page.h"
#include "gui/pages/timeline/timeline_page.h"
#include "gui/widgets/banner.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

QString describeCursor(const HistoryModel& history) {
    const base::WallTime cursor = *history.cursor();
    const std::vector<recording::TimeRange>& observed = history.outline()->observed;
    const auto next = std::ranges::upper_bound(observed, cursor, {}, &recording::TimeRange::from);
    if (next != observed.begin() && next != observed.end() && next[-1].until < cursor) {
        return HistoryController::tr(
                   "The cluster was not observed at this time. Showing the state at %1.")
            .arg(TextFormat::shortTime(next[-1].until));
    }
    switch (history.source()) {
        case HistoryModel::Source::RunningSession:
            return HistoryController::tr("Recording and notifications continue. Sending is off.");
        case HistoryModel::Source::EndedSession:
            return HistoryController::tr("Swimscope is no longer connected to the cluster.");
        case HistoryModel::Source::File:
            break;
    }
    return HistoryController::tr("This is a recording. Swimscope is not connected to the cluster.");
}

}  // namespace

HistoryController::HistoryController(SessionBridge& bridge, WindowMenus& menus,
                                     const WindowWidgets& widgets, const WindowLayout& layout,
                                     QObject* parent)
    : QObject(parent),
      m_bridge(bridge),
      m_menus(menus),
      m_widgets(widgets),
      m_layout(layout),
      m_player(bridge.history()),
      m_actions(addActions()),
      m_timeBar(new HistoryBar(bridge.history(), m_actions, widgets.pages)),
      m_banner(widgets.addBanner(QStringLiteral("replayBanner"))),
      m_liveHeadline(makeLabel(m_banner, QStringLiteral("replayLive"), FontRole::BodyStrong)) {
    m_banner->addWidget(m_liveHeadline);
    widgets.pages->addTimeBar(m_timeBar);
    HistoryModel& history = bridge.history();
    connect(m_timeBar, &HistoryBar::speedSelected, &m_player, &HistoryPlayer::setSpeed);
    connect(&m_player, &HistoryPlayer::playingChanged, this, &HistoryController::refresh);
    connect(&history, &HistoryModel::cursorChanged, this, &HistoryController::refresh);
    connect(&history, &HistoryModel::infoChanged, this, &HistoryController::refresh);
    connect(&history, &HistoryModel::selectionChanged, this, &HistoryController::refresh);
    connect(&layout, &WindowLayout::sessionVisibilityChanged, this, &HistoryController::refresh);
    connect(&bridge.status().clock(), &SessionClock::frozenChanged, this,
            &HistoryController::refresh);
    connect(&bridge, &SessionBridge::started, this, &HistoryController::refresh);
    connect(&bridge, &SessionBridge::stopped, this, &HistoryController::refresh);
    connect(&bridge, &SessionBridge::updated, this, &HistoryController::refreshBanner);
    connect(&bridge.historyBridge(), &HistoryBridge::failed, widgets.status,
            &StatusLine::showTemporaryMessage);
    connect(&bridge, &SessionBridge::commandRefused, widgets.status,
            &StatusLine::showTemporaryMessage);
    // The Timeline has its own time axis.
    onWidgetEvents(widgets.pages->timeline(), {QEvent::Show, QEvent::Hide}, [this] {
        m_timeBar->setSliderVisible(!m_widgets.pages->timeline().isVisible());
    });
    connectPages();
    refresh();
}

HistoryActions HistoryController::addActions() {
    const auto section = WindowMenus::Section::Playback;
    const auto unavailable = [this] { return unavailableReason(); };
    const auto atEnd = [this] { return firstReason({unavailableReason(), atEndReason()}); };
    const auto step = [this](bool forward) {
        m_player.pause();
        m_bridge.historyBridge().step(forward);
    };
    HistoryActions actions;
    actions.previousEvent = m_menus.add(
        section, {"actionPreviousEvent", tr("&Previous event"), "Alt+Left", "step-back"},
        [step] { step(/*forward=*/false); }, unavailable);
    actions.nextEvent = m_menus.add(
        section, {"actionNextEvent", tr("&Next event"), "Alt+Right", "step"},
        [step] { step(/*forward=*/true); }, atEnd);
    actions.play = m_menus.add(
        section, {"actionPlay", tr("Pl&ay"), "Ctrl+P", "run"}, [this] { togglePlayback(); },
        [this] { return canFreeze() ? QString() : unavailableReason(); });
    actions.goLive = m_menus.add(
        section, {"actionGoLive", tr("&Go live"), "Alt+End"}, [this] { m_bridge.goLive(); },
        [this, atEnd] { return m_bridge.isFrozen() ? QString() : atEnd(); });
    actions.range = m_menus.add(
        section, {"actionTimeRange", tr("Set &time range…")},
        [this] { openTimeRangeDialog(m_bridge.history(), m_timeBar->window()); }, unavailable);
    return actions;
}

void HistoryController::connectPages() {
    connect(&m_widgets.pages->messages(), &ConsolePane::entryActivated, this,
            [this](const events::JournalEntry& entry) {
                m_player.pause();
                m_bridge.historyBridge().seekToEntry(entry);
            });
    connect(&m_widgets.pages->timeline(), &TimelinePage::findingStartRequested, this,
            [this](const QString& id) {
                m_player.pause();
                m_bridge.history().seekToFinding(id.toStdString());
            });
}

bool HistoryController::canFreeze() const {
    return m_bridge.isRunning() && !m_bridge.history().cursor();
}

bool HistoryController::isAdvancing() const {
    return m_player.isPlaying() || (canFreeze() && !m_bridge.isFrozen());
}

void HistoryController::togglePlayback() {
    if (m_player.isPlaying()) {
        m_player.pause();
    } else if (canFreeze()) {
        m_bridge.setFrozen(!m_bridge.isFrozen());
    } else {
        m_player.play();
    }
}

QString HistoryController::unavailableReason() const {
    return firstReason(
        {reasonIf(!m_layout.isSessionVisible(), tr("Connect to a cluster or open a recording")),
         reasonIf(!m_bridge.status().capabilities().hasHistory,
                  m_bridge.status().commandBlockReason()),
         reasonIf(!m_bridge.history().isAvailable(), tr("Nothing has been recorded yet"))});
}

QString HistoryController::atEndReason() const {
    const HistoryModel& history = m_bridge.history();
    if (!history.isFollowingEnd()) {
        return {};
    }
    if (history.isGrowing()) {
        return reasonIf(!history.cursor(), tr("The pages already show the live cluster"));
    }
    const bool isAtEndOfFile = history.source() == HistoryModel::Source::File &&
                               history.info().extent &&
                               history.cursor() == history.info().extent->until;
    const bool isAtEnd = !history.cursor() || isAtEndOfFile;
    return reasonIf(isAtEnd, tr("The pages already show the end of the recording"));
}

void HistoryController::refresh() {
    const bool isRunning = m_bridge.history().isGrowing();
    m_timeBar->setVisible(m_bridge.history().cursor() || !m_bridge.history().isFollowingEnd());
    m_menus.refresh();
    m_actions.goLive->setText(isRunning ? tr("&Go live") : tr("&Go to end"));
    const base::Duration length = m_bridge.history().rangeLength();
    m_actions.range->setIconText(
        length == base::Duration::zero()
            ? tr("Range…")
            : tr("Range: %1").arg(TextFormat::duration(length, base::DurationStyle::OneUnit)));
    if (canFreeze()) {
        m_actions.play->setText(m_bridge.isFrozen() ? tr("Un&freeze display")
                                                    : tr("&Freeze display"));
    } else {
        m_actions.play->setText(m_player.isPlaying() ? tr("P&ause") : tr("Pl&ay"));
    }
    if (m_showsPause != isAdvancing()) {
        m_showsPause = isAdvancing();
        m_actions.play->setIcon(
            icon(m_showsPause ? QStringLiteral("pause") : QStringLiteral("run")));
    }
    if (!unavailableReason().isEmpty()) {
        m_player.pause();
    }
    refreshBanner();
}

void HistoryController::refreshBanner() {
    const HistoryModel& history = m_bridge.history();
    if (!history.cursor() && !m_bridge.isFrozen()) {
        m_banner->setMessage({});
        return;
    }
    const ClusterHeadline& live = m_bridge.liveHeadline();
    m_liveHeadline->setText(tr("Now: %1").arg(live.healthLabel()));
    m_liveHeadline->setToolTip(TextFormat::toolTip(live.text()));
    setStyleProperty(*m_liveHeadline, "tone",
                     QLatin1String(live.isAlarm() ? "replayAlert" : "replay"));
    m_liveHeadline->setVisible(history.isGrowing() && live.isAvailable());
    if (m_bridge.isFrozen()) {
        m_banner->setMessage(
            {Banner::Severity::Replay,
             tr("Frozen at %1").arg(TextFormat::timeOfDay(m_bridge.status().clock().now())),
             tr("%1 returns to the live view.")
                 .arg(m_actions.play->shortcut().toString(QKeySequence::NativeText))});
        return;
    }
    const QString error = translatePhrase(m_bridge.historyBridge().replayError());
    m_banner->setMessage({Banner::Severity::Replay,
                          tr("Replay of %1").arg(TextFormat::dayAndTime(*history.cursor())),
                          error.isEmpty() ? describeCursor(history) : error});
}

}  // namespace swimscope::gui

#include "moc_history_controller.cpp"
