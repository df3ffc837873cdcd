#include "gui/app/controllers/node_command_controller.h"

#include <QAbstractScrollArea>
#include <QCursor>
#include <QToolTip>
#include <chrono>

#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/nodes/metadata_dialog.h"
#include "gui/pages/nodes/node_details_view.h"

namespace swimscope::gui {

NodeCommandController::NodeCommandController(SessionBridge& bridge, NodeDetailsView& details,
                                             QWidget& window)
    : QObject(&window), m_bridge(bridge), m_details(details), m_window(window) {
    connect(&details, &NodeDetailsView::pingRequested, this,
            [this](const QString& node) { ping(node, std::nullopt); });
    connect(&details, &NodeDetailsView::editMetadataRequested, this,
            &NodeCommandController::editMetadata);
    connect(&bridge, &SessionBridge::commandFinished, this, &NodeCommandController::handleResult);
    connect(&bridge, &SessionBridge::stopped, this, [this] {
        // The next session reuses the command IDs.
        m_ping = {};
        m_details.showPingResult({}, /*failed=*/false);
        if (m_dialog) {
            m_dialog->reject();
        }
    });
}

void NodeCommandController::pingFromMenu(const QString& node) {
    QPoint position = QCursor::pos();
    if (const auto* view = qobject_cast<QAbstractScrollArea*>(m_window.focusWidget())) {
        const QRect cell = view->inputMethodQuery(Qt::ImCursorRectangle).toRect();
        if (view->viewport()->rect().intersects(cell)) {
            position = view->viewport()->mapToGlobal(QPoint(cell.left(), cell.center().y()));
        }
    }
    ping(node, position);
}

void NodeCommandController::ping(const QString& node, std::optional<QPoint> toolTipPosition) {
    m_ping = {m_bridge.ping(node), node, toolTipPosition};
    const bool isShown = m_ping.id != 0 && node == m_details.node();
    m_details.showPingResult(isShown ? tr("Waiting for an ack…") : QString(), /*failed=*/false);
}

void NodeCommandController::editMetadata() {
    const SessionStatus& status = m_bridge.status();
    const NodeRecord* local = m_bridge.nodes().record(status.nodeName());
    if (local == nullptr) {
        return;
    }
    m_metadataCommand = 0;
    m_dialog =
        new MetadataDialog(local->meta, status.rawPayloadLimits().broadcastIsUserEvent, &m_window);
    m_dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_dialog, &MetadataDialog::applyRequested, this, &NodeCommandController::applyMetadata);
    m_dialog->open();
}

void NodeCommandController::applyMetadata(const MetadataChange& change) {
    if (change.meta) {
        m_metadataCommand = m_bridge.submit(session::SetMetaCommand{*change.meta});
    }
    if (change.tags) {
        m_metadataCommand = m_bridge.submit(session::SetTagsCommand{*change.tags});
    }
    if (m_metadataCommand == 0) {
        m_dialog->showError(tr("Cannot apply: the session does not accept commands"));
    }
}

void NodeCommandController::handleResult(const swim::CommandResult& result) {
    if (m_dialog && m_metadataCommand != 0 && result.id == m_metadataCommand) {
        result.ok ? m_dialog->accept()
                  : m_dialog->showError(translateCapitalized(result.text.phrase()));
    }
    if (m_ping.id == 0 || result.id != m_ping.id) {
        return;
    }
    const QString time = TextFormat::timeOfDay(m_bridge.status().clock().liveTime());
    const std::chrono::duration<double, std::milli> rtt = result.elapsed.value_or(base::Duration());
    const QString text = result.ok && result.elapsed
                             ? tr("%1: Ack from %2 (RTT %3)", "time, node, round-trip time")
                                   .arg(time, m_ping.node, TextFormat::rtt(rtt.count()))
                             : tr("%1: %2", "time, result of a ping")
                                   .arg(time, translateCapitalized(result.text.phrase()));
    if (m_ping.node == m_details.node()) {
        m_details.showPingResult(text, !result.ok);
    }
    if (m_ping.toolTipPosition) {
        QToolTip::showText(*m_ping.toolTipPosition, TextFormat::toolTip(text), &m_window);
    }
}

}  // namespace swimscope::gui

#include "moc_node_command_controller.cpp"
