#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <vector>

#include "engine/simulator/sim/cluster/cluster_options.h"
#include "engine/simulator/sim/cluster/fault.h"
#include "engine/simulator/sim/cluster/host.h"
#include "engine/simulator/sim/cluster/node_runner.h"

namespace swimscope::sim {

/// IDs of node commands that the simulator issues by itself. Results with an ID of
/// kInternalCommandId or higher are not passed to listeners.
inline constexpr swim::CommandId kInternalCommandId = swim::CommandId{1} << 63;
inline constexpr swim::CommandId kInternalJoinId = kInternalCommandId + 1;
inline constexpr swim::CommandId kInternalLeaveId = kInternalCommandId + 2;

/// Owns and controls the hosts of a simulation and keeps their ground truth up to date. It also
/// implements their application behavior: relaying broadcasts, retrying failed joins, and exiting
/// after a graceful leave.
class HostManager final : private NodeListener {
public:
    /// All arguments must outlive this object.
    HostManager(const ClusterOptions& options, VirtualClock& clock, VirtualTransport& transport,
                RunMonitor& monitor, GroundTruth& truth, base::Random& random);
    /// Creates and starts the hosts specified by the options.
    void start();

    std::size_t size() const { return m_hosts.size(); }
    Host& at(HostId id) const { return *m_hosts[indexOf(id)]; }
    NodeRunner& runner() { return m_runner; }
    /// Returns the generation (start count) of the host's running process, or 0 if it is not
    /// running.
    std::uint32_t generationOf(HostId id) const {
        return at(id).isRunning() ? at(id).generation() : 0;
    }

    const ClusterOptions& options() const { return m_options; }
    /// Notifies listeners that a fault was applied.
    void onFaultApplied(const Fault& fault);

    /// Adds a host without starting a process on it. `nodeName` is empty unless the node's name
    /// differs from the host name.
    base::Result<HostId> addHost(const std::string& name, const std::string& nodeName);
    /// Configures the next process of a host that is not running.
    void prepareRestart(const Restart& restart);
    /// Starts a new process on the host.
    void boot(HostId id);
    /// Terminates the process immediately and discards its queued input.
    void terminate(HostId id);
    /// Joins the host through one of its peers, retrying until the join succeeds.
    void joinAnyPeer(HostId id);
    void sendCommand(HostId id, swim::Command command, swim::CommandId commandId);
    void setPaused(HostId id, bool paused);
    void setInputDelay(HostId id, const Latency& delay);
    void setBlocked(HostId id, bool blocked);
    void setLeaving(HostId id);
    void disable(HostId id, Disable::Subsystem part);
    /// Clears all reversible faults on the host. A leave in progress continues.
    void heal(HostId id);
    /// Writes to the host's KeyValueStore, or else queues a broadcast that each receiver relays.
    void broadcast(const BroadcastText& message);
    base::Status dropMessage(std::uint64_t serial);
    void schedule(base::Duration delay, std::function<void()> callback);

private:
    /// Creates the host's process without starting its node.
    Host& createProcess(HostId id);
    /// Starts the hosts one at a time. Each joins the first host.
    void startCold();
    /// Starts all hosts with a complete member list.
    void startConverged();
    void onNodeEvent(Host& host, swim::Event& event) override;
    void relayBroadcast(HostId id, const swim::MessageReceived& message);
    void handleInternalCommandResult(HostId id, const swim::CommandResult& result);

    const ClusterOptions& m_options;
    VirtualClock& m_clock;
    VirtualTransport& m_transport;
    RunMonitor& m_monitor;
    GroundTruth& m_truth;
    base::Random& m_random;
    std::shared_ptr<swim::SharedPools> m_pools;
    NodeRunner m_runner;
    std::vector<std::unique_ptr<Host>> m_hosts;
    /// Counter from which the most recently assigned 10.x.y.z host address was derived; see
    /// makeSimAddress().
    std::uint32_t m_lastAddressNumber = 0;
    /// Maps the payload of each user broadcast to the hosts that have already sent or relayed it,
    /// so that each host relays it only once.
    std::map<base::Bytes, std::set<HostId>> m_broadcastRelays;
};

}  // namespace swimscope::sim
