#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <vector>

#include "engine/sim/cluster/cluster_options.h"
#include "engine/sim/cluster/host.h"
#include "engine/sim/cluster/host_control.h"
#include "engine/sim/cluster/node_runner.h"

namespace swimscope::sim {

/// The hosts of a simulation, and how they are controlled. Keeps the truth about them, and does
/// what their applications do: they tell on a text for all, join again when nobody answered, and
/// end when they have said goodbye.
class HostManager final : public HostControl, private NodeListener {
public:
    /// All of them outlive it.
    HostManager(const ClusterOptions& options, VirtualClock& clock, VirtualTransport& transport,
                RunMonitor& monitor, GroundTruth& truth, base::Random& random);
    /// Makes those that the options ask for, and lets them begin.
    void start();

    std::size_t size() const { return m_hosts.size(); }
    Host& at(HostId id) const { return *m_hosts[indexOf(id)]; }
    NodeRunner& runner() { return m_runner; }
    /// The process that runs there; 0 when none does.
    std::uint32_t generationOf(HostId id) const {
        return at(id).running() ? at(id).generation() : 0;
    }

    // HostControl
    void onFaultApplied(const Fault& fault) override;
    base::Result<HostId> addHost(const std::string& name, const std::string& nodeName) override;
    base::Status prepareRestart(const Restart& restart) override;
    void boot(HostId id) override;
    void terminate(HostId id) override;
    void joinAnyPeer(HostId id) override;
    void command(HostId id, swim::Command command, swim::CommandId commandId) override;
    void setPaused(HostId id, bool paused) override;
    void setInputDelay(HostId id, const Latency& delay) override;
    void setBlocked(HostId id, bool blocked) override;
    void setLeaving(HostId id) override;
    void disable(HostId id, Disable::Part part) override;
    void heal(HostId id) override;
    base::Status setMeta(HostId id, const base::Bytes& meta) override;
    base::Result<swim::Broadcast> encodeBroadcast(const BroadcastText& broadcast) override;
    base::Status dropMessage(std::uint64_t serial) override;
    base::Status delayMessage(std::uint64_t serial, base::Duration delay) override;
    void schedule(base::Duration delay, std::function<void()> callback) override;

private:
    /// Makes the process; its node has not been started.
    Host& createProcess(HostId id);
    /// One after the other, each joining the first.
    void startCold();
    /// All know all.
    void startConverged();
    void onNodeEvent(Host& host, swim::Event& event) override;
    void relayBroadcast(HostId id, const swim::MessageReceived& message);
    void handleInternalResult(HostId id, const swim::CommandResult& result);

    const ClusterOptions& m_options;
    VirtualClock& m_clock;
    VirtualTransport& m_transport;
    RunMonitor& m_monitor;
    GroundTruth& m_truth;
    base::Random& m_random;
    std::shared_ptr<swim::SharedPools> m_pools;
    NodeRunner m_runner;
    std::vector<std::unique_ptr<Host>> m_hosts;
    /// The last address given out, see makeSimAddress.
    std::uint32_t m_lastAddressNumber = 0;
    /// What was broadcast by BroadcastText, and who has told it on.
    std::map<base::Bytes, std::set<HostId>> m_broadcastRelays;
};

}  // namespace swimscope::sim
