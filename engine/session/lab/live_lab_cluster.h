#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.h"
#include "engine/net/loop.h"
#include "engine/session/lab/live_lab_host.h"
#include "engine/session/lab/live_lab_network.h"
#include "engine/session/limits.h"
#include "engine/sim/cluster/fault_applier.h"
#include "engine/sim/cluster/host_control.h"
#include "engine/sim/cluster/lab_world.h"
#include "engine/sim/tracking/lab_journal.h"

namespace swimscope::session {

/// How a live lab is made.
struct LiveClusterOptions {
    /// As a simulation of the same script would have it: how many, their options, secrets, links.
    sim::ClusterOptions cluster;
    std::string app = "plain";
    base::IpAddress address = base::IpAddress::v4(127, 0, 0, 1);
    /// What the nodes are called and what they tell of themselves; as in a simulation where it is
    /// not set.
    std::function<std::string(sim::HostId)> name = sim::defaultHostName;
    std::function<apps::Tags(sim::HostId)> tags;
    std::size_t maxNodes = kMaxLiveNodes;
};

/// Real nodes on loopback sockets, the wires between them, and the programs from outside that have
/// joined them. Faults are those of a simulation, as far as wall time allows. What is said of
/// programs from outside is what our nodes hold: nobody can look into them. Lives on the loop's
/// thread. It is one class because a lab's world and the control of its hosts, two interfaces, are
/// about the same sockets.
class LiveCluster final : public sim::LabWorld, private sim::HostControl {
public:
    /// What a node of ours said; outcomes of commands that were given an id are among it.
    using EventHandler =
        std::function<void(sim::HostId host, base::Instant now, apps::AppNode::AnyEvent event)>;

    LiveCluster(net::Loop& loop, LiveClusterOptions options, EventHandler handler);
    ~LiveCluster() override;
    LiveCluster(const LiveCluster&) = delete;
    LiveCluster& operator=(const LiveCluster&) = delete;

    /// Sockets for every node; an error is one sentence.
    base::Status bind();
    /// Starts them all; the others join the first.
    void start();
    /// Every node is gone at once.
    void close();

    base::Instant now() const override { return m_loop.now(); }
    std::uint64_t steps() const override { return m_events; }
    const sim::ClusterOptions& options() const override { return m_options.cluster; }
    const sim::GroundTruth& truth() const override { return m_truth; }
    const swim::Node* node(sim::HostId id) const override;
    const base::Endpoint& addressOf(sim::HostId id) const override;
    sim::HostId findSender(const base::Endpoint& from) const override {
        return m_network.hostAt(from);
    }
    bool isDelayed(sim::HostId id) const override;
    std::uint64_t datagramsLost(sim::HostId id) const override;
    const sim::Network& network() const override { return m_network.network(); }
    sim::Traffic traffic() const override { return m_network.traffic(); }
    void forEachMessage(const std::function<void(const sim::MessageView&)>& visit) const override;
    const sim::Statistics& statistics() const override { return m_statistics; }

    const sim::LabJournal& notes() const { return m_notes; }
    /// Null for a program from outside.
    LiveHost* ownHost(sim::HostId id) { return m_peers[sim::indexOf(id)].host.get(); }
    const LiveHost* ownHost(sim::HostId id) const { return m_peers[sim::indexOf(id)].host.get(); }

    /// An error is one sentence, and nothing has been done.
    base::Status applyAction(const sim::LabAction& action) { return m_faults.applyAction(action); }
    /// To a node of ours that runs; outcomes carry the id, which is below sim::kInternalCommandId.
    void command(sim::HostId host, swim::Command command, swim::CommandId id) override;

private:
    struct Peer {
        /// Null for a program from outside.
        std::unique_ptr<LiveHost> host;
        /// Of a program from outside.
        base::Endpoint address;
    };

    // live_lab_cluster.cpp
    base::Status bindFreePort(LiveHost& host);
    void onEvent(sim::HostId id, base::Instant now, apps::AppNode::AnyEvent event);
    void onSwimEvent(sim::HostId id, base::Instant now, const swim::Event& event);
    void onInternalResult(sim::HostId id, const swim::CommandResult& result);
    void onInitialJoin();
    void trackMember(const swim::Member& member);
    void stopAfterLeave(sim::HostId id, std::uint32_t generation, base::Instant end);

    // HostControl, in live_lab_control.cpp
    base::Status checkSupported(const sim::Fault& fault) const override;
    void onFaultApplied(const sim::Fault& fault) override { m_notes.handleFault(fault); }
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
    sim::LabJournal m_notes{*this};
    sim::Statistics m_statistics;
    std::vector<Peer> m_peers;
    std::uint16_t m_nextPort;
    /// Nodes that have not joined the first yet, at the start.
    std::size_t m_joining = 0;
    std::uint64_t m_events = 0;
    sim::FaultApplier m_faults{*this, *this, m_network.network(), m_truth};
    /// Expires with the cluster, for what is still planned then.
    std::shared_ptr<LiveCluster*> m_self = std::make_shared<LiveCluster*>(this);
};

}  // namespace swimscope::session
