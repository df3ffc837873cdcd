#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.h"
#include "engine/net/loop.h"
#include "engine/net/timer_set.h"
#include "engine/session/lab/live_lab_host.h"
#include "engine/session/lab/live_lab_network.h"
#include "engine/session/limits.h"
#include "engine/sim/cluster/fault_applier.h"
#include "engine/sim/cluster/host_control.h"
#include "engine/sim/cluster/lab_world.h"
#include "engine/sim/tracking/lab_journal.h"

namespace swimscope::session {

/// Configuration of a live lab cluster.
struct LiveClusterOptions {
    /// Node count, node options, secrets and links, as in a simulation of the same script.
    sim::ClusterOptions cluster;
    std::string app = "plain";
    base::IpAddress address = base::IpAddress::v4(127, 0, 0, 1);
};

/// Runs the nodes of a live lab on loopback sockets and tracks the external nodes (other programs)
/// that join them. It supports those simulator faults that can be applied in real time. The state
/// of an external node is known only from the lab nodes' member lists. Runs on the loop thread.
class LiveCluster final : public sim::LabWorld, private sim::HostControl {
public:
    /// Called for each event of a lab node, including the results of commands that have an ID.
    using EventHandler = std::function<void(sim::HostId host, apps::AppNode::AnyEvent event)>;

    LiveCluster(net::Loop& loop, LiveClusterOptions options, EventHandler handler);
    ~LiveCluster() override;
    LiveCluster(const LiveCluster&) = delete;
    LiveCluster& operator=(const LiveCluster&) = delete;

    /// Binds sockets for every node.
    base::Status bind();
    /// Starts all nodes and joins them to the first one.
    void start();
    /// Kills all nodes immediately.
    void close();

    base::Instant now() const override { return m_loop.now(); }
    std::uint64_t stepCount() const override { return m_events; }
    const sim::ClusterOptions& options() const override { return m_options.cluster; }
    const sim::GroundTruth& truth() const override { return m_truth; }
    const swim::Node* node(sim::HostId id) const override;
    const base::Endpoint& addressOf(sim::HostId id) const override;
    sim::HostId findSender(const base::Endpoint& from) const override {
        return m_network.findHostByAddress(from);
    }
    bool isDelayed(sim::HostId id) const override;
    std::uint64_t datagramsLost(sim::HostId id) const override;
    const sim::Network& network() const override { return m_network.network(); }
    sim::Traffic traffic() const override { return m_network.traffic(); }
    void forEachMessage(const std::function<void(const sim::MessageView&)>& visit) const override;
    const sim::Statistics& statistics() const override { return m_statistics; }

    const sim::LabJournal& journal() const { return m_journal; }
    /// Returns the host of a node that the lab runs itself, or null for an external program that
    /// joined the lab.
    LiveHost* findLabHost(sim::HostId id) { return m_peers[sim::indexOf(id)].host.get(); }
    const LiveHost* findLabHost(sim::HostId id) const {
        return m_peers[sim::indexOf(id)].host.get();
    }

    /// Applies a lab action. On error the cluster is unchanged.
    base::Status applyAction(const sim::LabAction& action) { return m_faults.applyAction(action); }
    /// Sends a command to a running lab node. Results carry `id`, which must be below the IDs that
    /// the simulator reserves for its own commands, because the results of those are not forwarded.
    void sendCommand(sim::HostId host, swim::Command command, swim::CommandId id) override;

private:
    struct Peer {
        /// Null for an external node, which is a program that joined the lab and is not run by it.
        std::unique_ptr<LiveHost> host;
        /// Set only for an external node, which is a program that joined the lab and is not run by
        /// it.
        base::Endpoint address;
    };

    // Implemented in live_lab_cluster.cpp.
    base::Status bindFreePort(LiveHost& host);
    void onEvent(sim::HostId id, base::Instant now, apps::AppNode::AnyEvent event);
    void onSwimEvent(sim::HostId id, base::Instant now, const swim::Event& event);
    void onInternalCommandResult(sim::HostId id, const swim::CommandResult& result);
    void onInitialJoin();
    void trackMember(const swim::Member& member);
    void stopAfterLeave(sim::HostId id, std::uint32_t generation, base::Instant end);

    // `HostControl` interface, implemented in live_lab_control.cpp.
    base::Status checkSupported(const sim::Fault& fault) const override;
    void onFaultApplied(const sim::Fault& fault) override { m_journal.handleFault(fault); }
    base::Result<sim::HostId> addHost(const std::string& name,
                                      const std::string& nodeName) override;
    base::Status prepareRestart(const sim::Restart& restart) override;
    void boot(sim::HostId id) override;
    void terminate(sim::HostId id) override;
    void joinAnyPeer(sim::HostId id) override;
    void setPaused(sim::HostId id, bool paused) override;
    void setInputDelay(sim::HostId id, const sim::Latency& delay) override;
    void setBlocked(sim::HostId id, bool blocked) override;
    void setLeaving(sim::HostId id) override;
    void heal(sim::HostId id) override;
    base::Status setMeta(sim::HostId id, const base::Bytes& meta) override;
    base::Result<base::Bytes> encodeMessage(const sim::SendText& send) override;
    base::Result<swim::Broadcast> encodeBroadcast(const sim::BroadcastText& broadcast) override;
    base::Status dropMessage(std::uint64_t serial) override;
    base::Status delayMessage(std::uint64_t serial, base::Duration by) override;
    base::Status makeNotInFlightError(std::uint64_t serial);
    void schedule(base::Duration delay, std::function<void()> callback) override;

    net::Loop& m_loop;
    LiveClusterOptions m_options;
    EventHandler m_onEvent;
    LiveNetwork m_network;
    sim::GroundTruth m_truth;
    sim::LabJournal m_journal{*this};
    sim::Statistics m_statistics;
    std::vector<Peer> m_peers;
    std::uint16_t m_nextPort;
    /// Number of nodes that have not completed their initial join.
    std::size_t m_joining = 0;
    std::uint64_t m_events = 0;
    sim::FaultApplier m_faults{*this, *this, m_network.network(), m_truth};
    net::TimerSet m_timers{m_loop};
};

}  // namespace swimscope::session
