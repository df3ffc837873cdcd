#include "gui/app/controllers/watch_controller.h"

#include <algorithm>

#include "gui/bridge/session_bridge.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/widgets/disabled_reason.h"

namespace swimscope::gui {
namespace {

/// The regular pings reach all nodes of a smaller cluster within seconds.
constexpr int kMinNodesForPriorityPings = 20;

}  // namespace

WatchController::WatchController(SessionBridge& bridge, NodesPane& pane, QObject* parent)
    : QObject(parent), m_bridge(bridge), m_pane(pane) {
    connect(&bridge, &SessionBridge::started, this, [this] { m_submitted = {}; });
    for (const auto signal :
         {&SessionBridge::updated, &SessionBridge::timeChanged, &SessionBridge::stopped}) {
        connect(&bridge, signal, this, &WatchController::update);
    }
    connect(&pane, &NodesPane::displayChanged, this, &WatchController::update);
    connect(&bridge, &SessionBridge::localNodeSampled, this,
            [this](const events::LocalNodeSample& sample) {
                if (m_submitted.localNode) {
                    m_pane.showLocalNodeSample(sample);
                }
            });
}

void WatchController::update() {
    const bool isShown = m_pane.isShowingLocalNode();
    const session::WatchCommand watch{isShown && noSampleReason().isEmpty(), listUnmeasuredNodes()};
    const bool isToggled = watch.localNode != m_submitted.localNode;
    if (isToggled || (isShown && !watch.localNode)) {
        m_pane.clearLocalNodeSample(noSampleReason());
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
    if (m_bridge.status().hasLocalFault()) {
        return tr(
            "The health score and the broadcast queue are shown only while the local node runs.");
    }
    const bool isLive = m_bridge.isRunning() && !m_bridge.status().isObserving() &&
                        m_bridge.status().commandBlockReason().isEmpty();
    return reasonIf(!isLive, tr("The broadcast queue and the internal state are shown only live "
                                "in Join mode. They are not recorded."));
}

std::vector<std::string> WatchController::listUnmeasuredNodes() const {
    const NodeTableModel& model = m_bridge.nodes();
    const SessionStatus& status = m_bridge.status();
    const bool usesUdp = status.isMember() || status.connectionState().mode == AccessMode::Observe;
    const bool canPing =
        usesUdp && !status.metrics().isPaused() && status.commandBlockReason().isEmpty();
    if (!canPing || model.totalCount() < kMinNodesForPriorityPings) {
        return {};
    }
    std::vector<std::string> names;
    for (const NodeName& name : m_pane.nodesInViewport()) {
        const NodeRecord* node = model.record(name);
        if (node != nullptr && node->rtt.empty()) {
            names.push_back(name.wireBytes());
        }
    }
    return names;
}

}  // namespace swimscope::gui

#include "moc_watch_controller.cpp"
