#include "gui/app/controllers/polling_controller.h"

#include <QLocale>
#include <QMenu>
#include <functional>

#include "gui/app/window/main_tool_bar.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// Adds one checkable action per value. `select` receives the value of the triggered action.
void addValueChoices(QMenu& menu, std::initializer_list<qint64> values,
                     const std::function<void(qint64)>& select) {
    auto* group = new QActionGroup(&menu);
    for (const qint64 value : values) {
        QAction* action = group->addAction(menu.addAction(QString()));
        action->setObjectName(menu.objectName() + QString::number(value));
        action->setCheckable(true);
        action->setData(value);
        QObject::connect(action, &QAction::triggered, &menu, [select, value] { select(value); });
    }
}

void updateValueChoices(const QMenu& menu, qint64 current, QString (*format)(qint64)) {
    for (QAction* action : menu.actions()) {
        const qint64 value = action->data().toLongLong();
        action->setText(format(value));
        action->setChecked(value == current);
    }
}

QString formatPollInterval(qint64 milliseconds) {
    return PollingController::tr("%1 s").arg(
        QLocale().toString(static_cast<double>(milliseconds) / 1000));
}

QString formatRateLimit(qint64 bytesPerSecond) {
    return PollingController::tr("%1/s").arg(TextFormat::byteSize(bytesPerSecond));
}

}  // namespace

PollingController::PollingController(SessionBridge& bridge, const WindowMenus& menus,
                                     const WindowWidgets& widgets, QObject* parent)
    : QObject(parent), m_bridge(bridge), m_menus(menus), m_widgets(widgets) {
    addValueChoices(*menus.pollInterval, {1'000, 2'000, 5'000, 15'000, 30'000, 60'000},
                    [&bridge](qint64 milliseconds) {
                        bridge.setPolling({.interval = std::chrono::milliseconds(milliseconds)});
                    });
    addValueChoices(*menus.rateLimit, {16'000, 64'000, 256'000, 1'000'000, 4'000'000, 16'000'000},
                    [&bridge](qint64 limit) {
                        bridge.setPolling({.rateLimit = static_cast<std::uint64_t>(limit)});
                    });
    connect(menus.refresh, &QAction::triggered, &bridge, &SessionBridge::pollNow);
    connect(menus.pausePolling, &QAction::triggered, &bridge,
            [&bridge](bool paused) { bridge.setPolling({.paused = paused}); });
    connect(widgets.pages, &SessionPages::resumeRequested, &bridge,
            [&bridge] { bridge.setPolling({.paused = false}); });
    connect(widgets.pages, &SessionPages::includeSkippedRequested, &bridge,
            &SessionBridge::includeSkippedNodes);
    connect(&bridge.status(), &SessionStatus::changed, this, &PollingController::refresh);
    refresh();
}

void PollingController::refresh() {
    const std::optional<events::PollingState>& reported =
        m_bridge.status().metrics().pollingState();
    const events::PollingState state = reported.value_or(events::PollingState());
    const qint64 interval =
        std::chrono::duration_cast<std::chrono::milliseconds>(state.interval).count();
    const auto limit = static_cast<qint64>(state.rateLimit);
    const RemoteStatus& remote = m_bridge.status().remote();
    const QString remoteReason = remote.commandBlockReason();
    for (QAction* action : {m_menus.refresh, m_menus.pausePolling,
                            m_menus.pollInterval->menuAction(), m_menus.rateLimit->menuAction()}) {
        setDisabledReason(*action, reported || !remoteReason.isEmpty()
                                       ? remoteReason
                                       : tr("Available only while connected to a real cluster"));
    }
    if (m_bridge.status().clock().isReplaying()) {
        setDisabledReason(*m_menus.refresh, m_bridge.status().clock().replayReason());
    }
    m_menus.pausePolling->setChecked(state.isPaused);
    m_menus.refresh->setIconText(!reported ? tr("Refresh")
                                 : state.isPaused
                                     ? tr("Refresh: paused")
                                     : tr("Refresh: %1").arg(formatPollInterval(interval)));
    updateValueChoices(*m_menus.pollInterval, interval, formatPollInterval);
    updateValueChoices(*m_menus.rateLimit, limit, formatRateLimit);
    m_widgets.toolBar->pollingControls().setVisible(reported && !remote.isAttached());
}

}  // namespace swimscope::gui

#include "moc_polling_controller.cpp"
