#include "gui/app/controllers/watch_controller.h"

#include <QScrollBar>
#include <algorithm>

#include "gui/bridge/session_bridge.h"
#include "gui/pages/nodes/local_node_section.h"
#include "gui/pages/nodes/node_details_view.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// The regular pings reach all nodes of a smaller cluster within seconds.
constexpr int kMinNodesForPriorityPings = 20;

}  // namespace

WatchController::WatchController(SessionBridge& bridge, NodesPane& pane, QObject* parent)
    : QObject(parent), m_bridge(bridge), m_pane(pane) {
    LocalNodeSection& section = pane.details().localNode();
    connect(&bridge, &SessionBridge::started, this, [this] { m_submitted = {}; });
    for (const auto signal :
         {&SessionBridge::updated, &SessionBridge::timeChanged, &SessionBridge::stopped}) {
        connect(&bridge, signal, this, &WatchController::update);
    }
    connect(pane.table().verticalScrollBar(), &QScrollBar::valueChanged, this,
            &WatchController::update, Qt::QueuedConnection);
    connect(&bridge.nodes(), &NodeTableModel::layoutChanged, this, &WatchController::update,
            Qt::QueuedConnection);
    connect(&section, &LocalNodeSection::visibilityChanged, this, &WatchController::update,
            Qt::QueuedConnection);
    connect(&bridge, &SessionBridge::localNodeSampled, this,
            [this, &section](const events::LocalNodeSample& sample) {
                if (m_submitted.localNode) {
                    section.showSample(sample);
                }
            });
}

void WatchController::update() {
    LocalNodeSection& section = m_pane.details().localNode();
    const bool isShown = section.isVisible() && !section.window()->isMinimized();
    const session::WatchCommand watch{isShown && noSampleReason().isEmpty(), listUnmeasuredNodes()};
    const bool isToggled = watch.localNode != m_submitted.localNode;
    if (isToggled || (isShown && !watch.localNode)) {
        section.clearSample(noSampleReason());
    }
    // Submitting the rest of the list after each ack would repeat the pings that are in flight.
    const bool hasNewNode = std::ranges::any_of(watch.unmeasuredNodes, [this](const auto& name) {
        return std::ranges::count(m_submitted.unmeasuredNodes, name) == 0;
    });
    m_submitted = watch;
    if (isToggled || hasNewNode) {
        m_bridge.submit(watch);
    }
}

QString WatchController::noSampleReason() const {
    const bool isLive = m_bridge.isRunning() && !m_bridge.status().isObserving() &&
                        m_bridge.status().commandBlockReason().isEmpty();
    return reasonIf(!isLive, tr("The broadcast queue and the internal state are shown only live "
                                "in Join mode. They are not recorded."));
}

std::vector<std::string> WatchController::listUnmeasuredNodes() const {
    const NodeTableModel& model = m_bridge.nodes();
    const NodeTableView& table = m_pane.table();
    const SessionStatus& status = m_bridge.status();
    const bool usesUdp = status.isMember() || status.connectionState().mode == AccessMode::Observe;
    const bool canPing =
        usesUdp && !status.metrics().isPaused() && status.commandBlockReason().isEmpty();
    if (!canPing || !table.isVisible() || model.totalCount() < kMinNodesForPriorityPings) {
        return {};
    }
    std::vector<std::string> names;
    for (int row = std::max(table.rowAt(0), 0);
         row < model.rowCount() && table.rowViewportPosition(row) < table.viewport()->height();
         ++row) {
        const auto name = model.index(row, 0).data(NodeTableModel::NodeNameRole).value<NodeName>();
        const NodeRecord* node = model.record(name);
        if (node != nullptr && node->rtt.empty()) {
            names.push_back(name.wireBytes());
        }
    }
    return names;
}

}  // namespace swimscope::gui

#include "moc_watch_controller.cpp"
