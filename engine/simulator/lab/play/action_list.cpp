#include "engine/simulator/lab/play/action_list.h"

#include <functional>
#include <numeric>

#include "engine/simulator/lab/play/free_lab.h"

namespace swimscope::lab {

namespace {

/// Lists the actions on one node.
class NodeActionLister {
public:
    NodeActionLister(const Playback& playback, HostId host)
        : m_run(playback.run()), m_scene(playback.scene()), m_host(host) {}

    std::vector<ActionGroup> list() && {
        const Node& node = m_scene.node(m_host);
        const bool isRunning = node.hasProcess() && node.process != ProcessState::Suspended;
        if (isRunning) {
            addProcessActions(node);
        } else if (node.hasProcess()) {
            add({}, {sim::Kill{m_host}, sim::Restart{m_host}, sim::Resume{m_host}});
        } else {
            add({}, {sim::Restart{m_host}});
        }
        addNetworkActions();
        if (isRunning) {
            addMessageActions();
        }
        return std::move(m_groups);
    }

private:
    using Milliseconds = std::chrono::milliseconds;

    void add(base::Phrase title, std::vector<sim::Fault> actions) {
        if (!actions.empty()) {
            m_groups.push_back({std::move(title), std::move(actions)});
        }
    }

    void addForEachPeer(base::Phrase title, const std::function<sim::Fault(HostId)>& makeFault) {
        std::vector<sim::Fault> actions;
        for (HostId peer = 1; peer <= m_scene.nodes.size(); ++peer) {
            if (peer != m_host) {
                actions.push_back(makeFault(peer));
            }
        }
        add(std::move(title), std::move(actions));
    }

    void addProcessActions(const Node& node) {
        add({}, {sim::Kill{m_host}, sim::Restart{m_host}, sim::LeaveGracefully{m_host},
                 sim::Pause{m_host}});
        std::vector<sim::Fault> delays;
        for (const int delay : {300, 3'000, 10'000}) {
            delays.emplace_back(sim::Slow{m_host, sim::Latency::constant(Milliseconds(delay))});
        }
        if (node.process == ProcessState::Slow) {
            delays.emplace_back(sim::Slow{m_host, {}});
        }
        add(base::phrase("Slow down"), std::move(delays));
        addForEachPeer(base::phrase("Join a node"),
                       [this](HostId seed) { return sim::JoinHosts{m_host, {seed}}; });
    }

    void addNetworkActions() {
        addForEachPeer(base::phrase("Cut a link"), [this](HostId peer) -> sim::Fault {
            if (m_scene.network.cuts().contains({m_host, peer})) {
                return sim::RestoreLink{m_host, peer};
            }
            return sim::Cut{m_host, peer};
        });
        std::vector<sim::Fault> partitions{sim::Partition{{{m_host}}}};
        // The group ends at the node. The first and the last node offer two halves instead.
        const bool isInnerNode = m_host > 1 && m_host < m_scene.nodes.size();
        std::vector<HostId> group(isInnerNode ? m_host : m_scene.nodes.size() / 2);
        std::iota(group.begin(), group.end(), 1);
        if (group.size() > 1) {
            partitions.emplace_back(sim::Partition{{group}});
        }
        add(base::phrase("Partition the network"), std::move(partitions));
        std::vector<sim::Fault> losses;
        for (const double share : {0.0, 0.1, 0.3, 0.6}) {
            losses.emplace_back(sim::SetLoss{{m_host}, share});
        }
        add(base::phrase("Set packet loss"), std::move(losses));
        std::vector<sim::Fault> latencies{
            sim::SetLatency{{m_host}, m_scene.network.defaultLink().latency}};
        for (const int delay : {150, 400, 1'000}) {
            latencies.emplace_back(
                sim::SetLatency{{m_host}, sim::Latency::constant(Milliseconds(delay))});
        }
        add(base::phrase("Set latency"), std::move(latencies));
    }

    void addMessageActions() {
        add({}, {makeBroadcast(m_run, m_host)});
        addForEachPeer(base::phrase("Send over UDP"), [this](HostId to) {
            return makeMessage(m_run, m_host, to, /*isReliable=*/false);
        });
        addForEachPeer(base::phrase("Send over TCP"), [this](HostId to) {
            return makeMessage(m_run, m_host, to, /*isReliable=*/true);
        });
    }

    const Run& m_run;
    const Scene& m_scene;
    const HostId m_host;
    std::vector<ActionGroup> m_groups;
};

}  // namespace

std::vector<ActionGroup> listActions(const Playback& playback) {
    const SceneSelection selection = playback.selection();
    if (const Packet* packet = playback.scene().findPacket(selection.packet);
        packet && packet->serial != 0) {
        return {ActionGroup{{}, {sim::DropPacket{packet->serial}}}};
    }
    if (selection.node == kNoHost) {
        return {};
    }
    return NodeActionLister(playback, selection.node).list();
}

}  // namespace swimscope::lab
