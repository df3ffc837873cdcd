#include "gui/lab/simulation/action_menu.h"

#include <numeric>

#include "engine/lab/play/free_lab.h"
#include "gui/lab/picture/scene_labels.h"
#include "gui/lab/simulation/player_driver.h"

namespace swimscope::gui {

ActionMenu::ActionMenu(PlayerDriver& driver, QWidget* parent) : QMenu(parent), m_driver(driver) {
    setObjectName(QStringLiteral("labActionMenu"));
    connect(this, &QMenu::aboutToShow, this, &ActionMenu::rebuild);
}

void ActionMenu::addFault(QMenu& menu, const sim::Fault& fault) {
    const QString text = SceneLabels::nameAction(fault, m_driver.playback().scene());
    menu.addAction(text, &m_driver, [this, fault] { m_driver.apply(fault); });
}

void ActionMenu::addPeerMenu(const QString& title, sim::HostId host,
                             const std::function<sim::Fault(sim::HostId)>& makeFault) {
    QMenu& menu = *addMenu(title);
    for (sim::HostId peer = 1; peer <= m_driver.playback().scene().nodes.size(); ++peer) {
        if (peer != host) {
            addFault(menu, makeFault(peer));
        }
    }
    menu.setEnabled(!menu.isEmpty());
}

void ActionMenu::rebuild() {
    qDeleteAll(findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    clear();
    const lab::Scene& scene = m_driver.playback().scene();
    const lab::SceneSelection selection = m_driver.playback().selection();
    if (const lab::Packet* packet = scene.findPacket(selection.packet);
        packet && packet->serial != 0) {
        addFault(*this, sim::DropPacket{packet->serial});
        return;
    }
    if (selection.node == lab::kNoHost) {
        addFault(*this, sim::AddHost{});
        addFault(*this, sim::Heal{});
        return;
    }
    addProcessActions(selection.node);
    addSeparator();
    addNetworkActions(selection.node);
    const lab::Node& node = scene.node(selection.node);
    if (node.hasProcess() && node.process != lab::ProcessState::Suspended) {
        addSeparator();
        addMessageActions(selection.node);
    }
}

void ActionMenu::addProcessActions(sim::HostId host) {
    using namespace std::chrono_literals;
    const lab::Node& node = m_driver.playback().scene().node(host);
    if (!node.hasProcess()) {
        addFault(*this, sim::Restart{host});
        return;
    }
    addFault(*this, sim::Kill{host});
    addFault(*this, sim::Restart{host});
    if (node.process == lab::ProcessState::Suspended) {
        addFault(*this, sim::Resume{host});
        return;
    }
    addFault(*this, sim::LeaveGracefully{host});
    addFault(*this, sim::Pause{host});
    QMenu& slow = *addMenu(tr("Slow down"));
    for (const base::Duration delay : {300ms, 3000ms, 10000ms}) {
        addFault(slow, sim::Slow{host, sim::Latency::constant(delay)});
    }
    if (node.process == lab::ProcessState::Slow) {
        addFault(slow, sim::Slow{host, {}});
    }
    addPeerMenu(tr("Join"), host,
                [host](sim::HostId seed) { return sim::JoinHosts{host, {seed}}; });
}

void ActionMenu::addNetworkActions(sim::HostId host) {
    using namespace std::chrono_literals;
    const lab::Scene& scene = m_driver.playback().scene();
    addPeerMenu(tr("Cut a link"), host, [&scene, host](sim::HostId peer) -> sim::Fault {
        if (scene.network.cuts().contains({host, peer})) {
            return sim::RestoreLink{host, peer};
        }
        return sim::Cut{host, peer};
    });
    QMenu& partition = *addMenu(tr("Partition"));
    addFault(partition, sim::Partition{{{host}}});
    // The group ends at the node. The first and the last node offer two halves instead.
    const bool isInnerNode = host > 1 && host < scene.nodes.size();
    const std::size_t groupSize = isInnerNode ? host : scene.nodes.size() / 2;
    if (groupSize > 1) {
        std::vector<sim::HostId> group(groupSize);
        std::iota(group.begin(), group.end(), 1);
        addFault(partition, sim::Partition{{group}});
    }
    QMenu& loss = *addMenu(tr("Packet loss"));
    for (const double share : {0.0, 0.1, 0.3, 0.6}) {
        addFault(loss, sim::SetLoss{{host}, share});
    }
    QMenu& latency = *addMenu(tr("Latency"));
    addFault(latency, sim::SetLatency{{host}, scene.network.defaultLink().latency});
    for (const base::Duration delay : {150ms, 400ms, 1000ms}) {
        addFault(latency, sim::SetLatency{{host}, sim::Latency::constant(delay)});
    }
}

void ActionMenu::addMessageActions(sim::HostId host) {
    const lab::Run& run = m_driver.playback().run();
    addFault(*this, lab::makeBroadcast(run, host));
    addPeerMenu(tr("Send over UDP"), host, [&](sim::HostId to) {
        return lab::makeMessage(run, host, to, /*isReliable=*/false);
    });
    addPeerMenu(tr("Send over TCP"), host, [&](sim::HostId to) {
        return lab::makeMessage(run, host, to, /*isReliable=*/true);
    });
}

}  // namespace swimscope::gui

#include "moc_action_menu.cpp"
