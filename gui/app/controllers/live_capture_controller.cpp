#include "gui/app/controllers/live_capture_controller.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QMainWindow>
#include <QStatusBar>
#include <QToolButton>
#include <algorithm>

#include "gui/app/controllers/join_prompt.h"
#include "gui/app/controllers/save_capture.h"
#include "gui/app/platform/capture_scope.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/findings/overview_view.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

LiveCaptureController::LiveCaptureController(SessionBridge& bridge, WindowMenus& menus,
                                             const WindowWidgets& widgets, JoinPrompt& joinPrompt,
                                             QMainWindow& window)
    : QObject(&window),
      m_bridge(bridge),
      m_window(window),
      m_action(menus.add(WindowMenus::Section::Mode, {"actionCapture", tr("&Capture messages")},
                         [this] { toggle(); })),
      m_banner(widgets.addBanner(QStringLiteral("liveCaptureBanner"))),
      m_extend(m_banner->addButton("liveCaptureExtend", tr("Extend capture"))),
      m_state(makeLabel(&window, QStringLiteral("liveCaptureState"), FontRole::Small)),
      m_stop(makeWidget<QToolButton>(&window, QStringLiteral("liveCaptureStop"))),
      m_networks(platform::listLocalNetworks()) {
    m_action->setCheckable(true);
    m_stop->setProperty("kind", QStringLiteral("pill"));
    m_stop->setFont(fontForRole(FontRole::Small));
    m_stop->setFocusPolicy(Qt::TabFocus);
    m_stop->setText(tr("Stop capture"));
    m_stop->setAccessibleName(m_stop->text());
    window.statusBar()->addPermanentWidget(m_state);
    window.statusBar()->addPermanentWidget(m_stop);
    widgets.pages->messages().setCaptureAction(*m_action);
    joinPrompt.setCaptureAction(*m_action);
    addSaveAction(menus, widgets);

    connect(m_extend, &QAction::triggered, this, [this] { request(/*isEnabled=*/true); });
    connect(m_stop, &QToolButton::clicked, m_action, &QAction::trigger);
    connect(&bridge.status(), &SessionStatus::changed, this, &LiveCaptureController::refresh);
    connect(&bridge, &SessionBridge::stopped, this, &LiveCaptureController::refresh);
    connect(&bridge.nodes(), &NodeTableModel::countsChanged, this,
            &LiveCaptureController::updateNodes);
    connect(&bridge, &SessionBridge::started, this, [this] {
        m_lastCommand = 0;
        m_refusal.clear();
        updateNodes();
    });
    connect(&bridge, &SessionBridge::commandFinished, this,
            [this](const events::CommandResult& result) {
                if (result.id == m_lastCommand && !result.ok) {
                    m_refusal = translateCapitalized(result.text.phrase());
                    refresh();
                }
            });
    refresh();
}

void LiveCaptureController::addSaveAction(WindowMenus& menus, const WindowWidgets& widgets) {
    QAction* save = menus.add(
        WindowMenus::Section::ExportHistory, {"actionSaveCapture", tr("&Save capture…")},
        [this, status = widgets.status] {
            saveCapture(m_window, *status, m_bridge.frames()->copy(),
                        m_bridge.status().capture().droppedCount.value_or(0));
        },
        [this] {
            const capture::FrameLog* frames = m_bridge.frames();
            return reasonIf(frames == nullptr || frames->isEmpty(),
                            tr("Available after Capture messages has captured packets"));
        });
    widgets.pages->overview().setSaveCaptureAction(*save);
}

bool LiveCaptureController::isActive() const {
    return m_bridge.isRunning() && !m_bridge.status().isDemo() &&
           m_bridge.status().capture().kind != events::CaptureState::Kind::Off;
}

QString LiveCaptureController::findDisabledReason() const {
    const SessionStatus& status = m_bridge.status();
    if (isActive() && status.capture().canStop) {
        return reasonIf(status.capture().kind == events::CaptureState::Kind::Stopping,
                        describeState());
    }
    return firstReason(
        {status.commandBlockReason(), reasonIf(!m_bridge.isRunning(), tr("Not connected")),
         status.captureBlockReason(), reasonIf(m_nodes.empty(), tr("No running node is known"))});
}

void LiveCaptureController::updateNodes() {
    if (m_addressChanges.hasChanged()) {
        m_networks = platform::listLocalNetworks();
    }
    m_nodes.clear();
    for (const NodeName& name : m_bridge.nodes().nodeNames()) {
        const NodeRecord& node = *m_bridge.nodes().record(name);
        const bool isGone =
            node.state() == MemberState::Dead || node.state() == MemberState::Left || node.reapedAt;
        if (!isGone && name != m_bridge.status().nodeName() && node.status.address().port != 0) {
            m_nodes.push_back(node.status.address());
        }
    }
    m_capturableCount = countCapturableNodes(m_nodes, m_networks);
    refresh();
}

QString LiveCaptureController::describeScope() const {
    if (m_capturableCount == 0) {
        return tr("A capture on a node's host shows its messages without joining.");
    }
    if (exceedsNodeLimit()) {
        return tr("A capture on this host shows the messages of at most %1 nodes without joining.")
            .arg(events::kMaxCapturedNodes);
    }
    if (m_capturableCount == std::ssize(m_nodes)) {
        return tr("A capture on this host shows the messages of all nodes without joining.");
    }
    return tr("A capture on this host shows the messages of %1 of %2 nodes without joining.")
        .arg(TextFormat::number(m_capturableCount), TextFormat::number(std::ssize(m_nodes)));
}

void LiveCaptureController::toggle() {
    const bool isStart = !isActive();
    // Also resets the check mark, which follows the session and not the click.
    updateNodes();
    if (!isStart || confirmScope()) {
        request(isStart);
    }
}

void LiveCaptureController::request(bool isEnabled) {
    m_refusal.clear();
    // A dismissed error must appear again if the next attempt fails in the same way.
    m_banner->setMessage({});
    m_lastCommand = m_bridge.submit(session::CaptureCommand{.isEnabled = isEnabled});
}

bool LiveCaptureController::confirmScope() {
    if (m_nodes.empty()) {
        return false;
    }
    if (m_capturableCount == std::ssize(m_nodes)) {
        return true;
    }
    if (m_capturableCount == 0) {
        offerCommand();
        return false;
    }
    const Confirmation question{
        .title = tr("Capture messages"),
        .message = tr("Capture only this host's traffic?"),
        .detail = tr("Swimscope found %1 of %2 nodes on this host or in its containers. The "
                     "capture lacks the messages between other hosts, so it cannot show to how "
                     "many nodes a message was sent.")
                      .arg(TextFormat::number(m_capturableCount),
                           TextFormat::number(std::ssize(m_nodes))),
        .confirmLabel = tr("Capture messages"),
        .requiredInput = {},
        .isDangerous = false};
    return ConfirmDialog::confirm(question, &m_window);
}

void LiveCaptureController::offerCommand() {
    const Confirmation question{
        .title = tr("Capture messages"),
        .message = tr("Run this command on a node's host"),
        .detail = tr("Swimscope found no node on this host or in its containers. Stop the command "
                     "with Ctrl+C, copy the file to this host, and open it with File > Open."),
        .confirmLabel = tr("Copy command"),
        .requiredInput = {},
        .command = formatTcpdumpCommand(m_nodes),
        .isDangerous = false};
    if (ConfirmDialog::confirm(question, &m_window)) {
        QGuiApplication::clipboard()->setText(question.command);
    }
}

QString LiveCaptureController::describeState() const {
    const events::CaptureState& capture = m_bridge.status().capture();
    if (!isActive()) {
        return {};
    }
    if (capture.kind == events::CaptureState::Kind::Starting) {
        return tr("Starting the capture…");
    }
    if (capture.kind == events::CaptureState::Kind::Stopping) {
        return tr("Stopping the capture…");
    }
    if (!capture.droppedCount) {
        return tr("Capturing");
    }
    return tr("Capturing, %1 dropped")
        .arg(TextFormat::number(static_cast<qint64>(*capture.droppedCount)));
}

Banner::Message LiveCaptureController::describeProblem() const {
    constexpr qsizetype kMaxNamedNodes = 3;
    const events::CaptureState& capture = m_bridge.status().capture();
    const QString error = firstReason({translatePhrase(capture.error), m_refusal});
    if (m_bridge.isRunning() && !error.isEmpty()) {
        return {.severity = Banner::Severity::Error, .text = error, .isDismissible = true};
    }
    if (!isActive() || capture.uncoveredNodes.empty()) {
        return {};
    }
    const QStringList names = TextFormat::escapeNames(capture.uncoveredNodes);
    const QString nodes = names.size() > kMaxNamedNodes
                              ? tr("%1 nodes").arg(TextFormat::number(names.size()))
                              : TextFormat::joinList(names);
    return {.severity = Banner::Severity::Warning,
            .text = exceedsNodeLimit()
                        ? tr("A capture covers at most %1 nodes, so this one does not cover %2.")
                              .arg(QString::number(events::kMaxCapturedNodes), nodes)
                        : tr("The capture does not cover %1.").arg(nodes),
            .isDismissible = true};
}

void LiveCaptureController::refresh() {
    const events::CaptureState& capture = m_bridge.status().capture();
    m_action->setWhatsThis(describeScope());
    m_action->setChecked(isActive());
    setDisabledReason(*m_action, findDisabledReason());
    setTextOrHide(*m_state, describeState());
    m_state->setToolTip(capture.droppedCount ? tr("Number of packets that the capture has dropped")
                                             : tr("The number of dropped packets is unknown"));
    setStyleProperty(*m_state, "tone", QLatin1String(capture.droppedCount > 0u ? "warning" : ""));
    m_stop->setVisible(isActive() && m_action->isEnabled());
    const bool isRunning = capture.kind == events::CaptureState::Kind::Running;
    m_extend->setVisible(isRunning && !capture.uncoveredNodes.empty() && !exceedsNodeLimit());
    setDisabledReason(*m_extend, reasonIf(capture.isExtending, tr("Starting the capture…")));
    m_banner->setMessage(describeProblem());
}

}  // namespace swimscope::gui

#include "moc_live_capture_controller.cpp"
