#include "gui/app/controllers/polling_controller.h"

#include <QMenu>
#include <algorithm>
#include <chrono>

#include "gui/app/controllers/confirmations.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/compare/compare_page.h"
#include "gui/pages/findings/finding_card.h"
#include "gui/pages/findings/overview_view.h"
#include "gui/pages/frame/headline_bar.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/timeline/timeline_page.h"
#include "gui/widgets/banner.h"
#include "gui/widgets/disabled_reason.h"

namespace swimscope::gui {
namespace {

QString formatPollInterval(base::Duration interval) {
    return TextFormat::duration(interval, base::DurationStyle::Rounded);
}

}  // namespace

PollingController::PollingController(SessionBridge& bridge, WindowMenus& menus,
                                     const WindowWidgets& widgets, QObject* parent)
    : QObject(parent),
      m_bridge(bridge),
      m_widgets(widgets),
      m_banner(widgets.addBanner(QStringLiteral("pollingBanner"))),
      m_resume(m_banner->addButton("resumePolling", tr("Resume polling"))),
      m_includeSkipped(m_banner->addButton("includeSkipped", tr("Include these nodes"))) {
    addActions(menus);
    addUdpTestAction(menus);
    SessionPages& pages = *widgets.pages;
    connect(&pages.compare(), &ComparePage::pollRequested, &bridge, &SessionBridge::pollNow);
    connect(&pages.timeline(), &TimelinePage::pollRequested, &bridge, &SessionBridge::pollNow);
    connect(m_resume, &QAction::triggered, &bridge,
            [&bridge] { bridge.setPolling({.paused = false}); });
    connect(m_includeSkipped, &QAction::triggered, &bridge, &SessionBridge::includeSkippedNodes);
    connect(&m_ageTimer, &QTimer::timeout, this, &PollingController::refreshBanner);
    connect(&bridge.status(), &SessionStatus::changed, this, &PollingController::refresh);
    connect(&bridge.memberViews(), &MemberViewsModel::pollingChanged, this,
            &PollingController::refresh);
    connect(&bridge, &SessionBridge::started, this, &PollingController::refresh);
    connect(&bridge, &SessionBridge::stopped, this, &PollingController::refresh);
    refresh();
}

void PollingController::addActions(WindowMenus& menus) {
    const auto section = WindowMenus::Section::Polling;
    const SessionStatus& status = m_bridge.status();
    const auto notPolling = [&status] {
        return firstReason({status.sourceBlockReason(),
                            reasonIf(!status.metrics().pollingState(),
                                     tr("Available only while connected to a real cluster"))});
    };
    QAction* refreshNow = menus.add(
        section, {"actionRefresh", tr("Re&fresh now"), "F5", "restart"},
        [this] { m_bridge.pollNow(); },
        [&status, notPolling] { return firstReason({status.commandBlockReason(), notPolling()}); });
    // In the demo, the key plays and pauses.
    connect(&m_bridge, &SessionBridge::started, refreshNow,
            [&status, refreshNow, key = refreshNow->shortcut()] {
                refreshNow->setShortcut(status.isDemo() ? QKeySequence() : key);
            });
    menus.add(
        section, {"actionPausePolling", tr("Pa&use polling"), "Shift+F5", "pause"},
        [this] { m_bridge.setPolling({.paused = !state().isPaused}); }, notPolling,
        [this] { return state().isPaused; });
    QMenu& intervals =
        menus.addSubmenu(section, {"pollIntervalMenu", tr("Poll inter&val")}, notPolling);
    for (const int milliseconds : {1'000, 2'000, 5'000, 15'000, 30'000, 60'000}) {
        const base::Duration interval = std::chrono::milliseconds(milliseconds);
        menus.addChoice(
            intervals,
            {"pollIntervalMenu" + QByteArray::number(milliseconds), formatPollInterval(interval)},
            [this, interval] { m_bridge.setPolling({.interval = interval}); },
            [this, interval] { return state().interval == interval; });
    }
    QMenu& limits = menus.addSubmenu(section, {"rateLimitMenu", tr("Rate &limit")}, notPolling);
    for (const uint limit : {16'000u, 64'000u, 256'000u, 1'000'000u, 4'000'000u, 16'000'000u}) {
        menus.addChoice(
            limits,
            {"rateLimitMenu" + QByteArray::number(limit),
             tr("%1/s").arg(TextFormat::byteSize(limit))},
            [this, limit] { m_bridge.setPolling({.rateLimit = limit}); },
            [this, limit] { return state().rateLimit == limit; });
    }
}

void PollingController::addUdpTestAction(WindowMenus& menus) {
    const SessionStatus& status = m_bridge.status();
    QAction* action = menus.add(
        WindowMenus::Section::Mode, {"actionTestUdp", tr("&Test UDP…")},
        [this] {
            if (confirmUdpTest(m_banner->window())) {
                m_bridge.submit(session::TestUdpCommand{});
            }
        },
        [this, &status] {
            return firstReason(
                {reasonIf(!m_bridge.isMonitoring(),
                          tr("Available only while connected to a real cluster")),
                 status.commandBlockReason(),
                 reasonIf(!status.isObserving(), tr("Available only in Observe mode")),
                 reasonIf(!status.cluster().isUdpWithheld,
                          tr("Available only while UDP is withheld from an unknown program"))});
        });
    // Links show this text. Qt would keep the mnemonic that Chinese appends in parentheses.
    action->setIconText(tr("Test UDP…"));
    m_widgets.pages->overview().setUdpTestAction(*action);
    m_widgets.pages->timeline().details().setUdpTestAction(*action);
}

events::PollingState PollingController::state() const {
    return m_bridge.status().metrics().pollingState().value_or(events::PollingState());
}

void PollingController::refresh() {
    const SessionStatus& status = m_bridge.status();
    const QString blocked = status.commandBlockReason();
    const bool polling =
        m_bridge.memberViews().isPolling() && m_bridge.isRunning() && blocked.isEmpty();
    SessionPages& pages = *m_widgets.pages;
    m_widgets.headline->setCanAcknowledge(blocked.isEmpty());
    pages.timeline().setAcknowledgeDisabledReason(blocked);
    pages.compare().setPollEnabled(polling);
    pages.timeline().setPollEnabled(polling);
    pages.compare().setUnavailableReason(firstReason(
        {blocked,
         reasonIf(!polling, tr("Connect to a cluster to measure connectivity between its nodes "
                               "with indirect probes.")),
         reasonIf(status.cluster().isTcpOnly,
                  tr("Measuring connectivity requires UDP, but this cluster uses only TCP (as Loki "
                     "and Mimir do)."))}));
    refreshBanner();
}

void PollingController::refreshBanner() {
    const SessionStatus& status = m_bridge.status();
    const bool isPolling = status.metrics().pollingState() && status.remote().isConnected();
    const bool isPaused = isPolling && status.metrics().isPaused();
    const std::optional<base::WallTime> polled = status.metrics().lastPollTime();
    QString text;
    m_ageTimer.stop();
    if (isPaused && !polled) {
        text = tr("Polling is paused.");
    } else if (isPaused) {
        const base::Duration age = timeBetween(*polled, status.clock().liveTime());
        text = tr("Polling is paused. The data is from %1 (%2 ago).")
                   .arg(TextFormat::shortTime(*polled), TextFormat::duration(age));
        m_ageTimer.start(std::chrono::seconds(1));
    } else if (isPolling && status.cluster().skippedNodeCount > 0) {
        text =
            tr("Swimscope skips %Ln node(s) outside the seeds' subnets, because a member list "
               "can contain arbitrary addresses.",
               nullptr, status.cluster().skippedNodeCount);
    }
    m_resume->setVisible(isPaused);
    m_includeSkipped->setVisible(!isPaused);
    setDisabledReason(*m_resume, status.sourceBlockReason());
    setDisabledReason(*m_includeSkipped, status.sourceBlockReason());
    m_banner->setMessage({.severity = Banner::Severity::Warning, .text = text});
}

}  // namespace swimscope::gui

#include "moc_polling_controller.cpp"
