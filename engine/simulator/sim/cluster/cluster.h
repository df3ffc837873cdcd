#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>

#include "engine/common/base/random.h"
#include "engine/common/base/result.h"
#include "engine/common/io/state_machine.h"
#include "engine/simulator/sim/cluster/attached_machines.h"
#include "engine/simulator/sim/cluster/cluster_options.h"
#include "engine/simulator/sim/cluster/fault_applier.h"
#include "engine/simulator/sim/cluster/host_manager.h"
#include "engine/simulator/sim/cluster/run_monitor.h"
#include "engine/simulator/sim/cluster/virtual_clock.h"
#include "engine/simulator/sim/network/virtual_transport.h"

namespace swimscope::sim {

/// A simulated cluster of real nodes under one virtual clock that starts at 0. Runs are
/// deterministic: the same options and the same calls at the same instants produce the same trace.
/// It is single-threaded and uses no system clock or sockets.
class Cluster final : private TransportHandler {
public:
    explicit Cluster(ClusterOptions options);
    ~Cluster() override;
    Cluster(const Cluster&) = delete;
    Cluster& operator=(const Cluster&) = delete;

    base::Instant now() const { return m_clock.now(); }
    const ClusterOptions& options() const { return m_options; }
    /// Returns the time of the next event, or nullopt if none is scheduled.
    std::optional<base::Instant> nextEventTime() const { return m_clock.nextEventTime(); }
    /// Processes one event. Returns false if none is scheduled.
    bool step();
    /// Processes all events up to and including `end`, then sets the clock to `end`.
    void runUntil(base::Instant end);
    void runFor(base::Duration duration) { runUntil(now() + duration); }
    /// Runs until `done` returns true, checking it after every event. Returns false if `timeout`
    /// expires first.
    bool runUntil(const std::function<bool()>& done, base::Duration timeout);
    /// Returns the number of events processed so far.
    std::uint64_t stepCount() const { return m_clock.stepCount(); }

    /// Applies a fault immediately. On error, the cluster is unchanged.
    base::Status apply(const Fault& fault) { return m_faults.apply(fault); }
    /// Schedules `callback` for the time `when`. The callback must not run or step the cluster.
    void scheduleAt(base::Instant when, std::function<void()> callback) {
        m_clock.scheduleAt(when, std::move(callback));
    }
    /// Sends a command to a host's node. Returns the ID that the command's result will carry.
    swim::CommandId sendCommand(HostId host, swim::Command command);

    std::size_t size() const { return m_hosts.size(); }
    const Host& host(HostId id) const { return m_hosts.at(id); }
    HostId find(std::string_view name) const { return m_truth.find(name); }
    /// Returns the host that a member list entry refers to, or kNoHost. The address distinguishes
    /// hosts that share a name.
    HostId findMember(std::string_view name, const base::Endpoint& address) const;
    /// Returns null if the host is not running.
    const swim::Node* node(HostId id) const {
        return host(id).isRunning() ? &host(id).node() : nullptr;
    }
    const base::Endpoint& addressOf(HostId id) const override;
    /// Returns the host with the IP address of `from`, or kNoHost. TCP connections use other ports.
    HostId findSender(const base::Endpoint& from) const;
    bool isDelayed(HostId id) const { return host(id).isSlow() || host(id).isBlocked(); }
    const GroundTruth& truth() const { return m_truth; }
    const Network& network() const { return m_transport.network(); }
    const ConvergenceTracker& convergence() const { return m_monitor.convergence(); }
    const Statistics& statistics() const { return m_monitor.statistics(); }
    Traffic traffic() const { return m_transport.traffic(); }
    /// Returns a hash of all events reported so far.
    std::uint64_t traceHash() const { return m_monitor.trace().value(); }
    std::uint64_t reportedEventCount() const { return m_monitor.trace().eventCount(); }

    /// Attaches a state machine that is not a cluster host, such as a poller. It shares the clock
    /// and the network, has perfect links unless configured otherwise, and is unaffected by
    /// partitions. It does not change the random sequence of the hosts. `onOutput` is called
    /// whenever the machine may have new events. The machine must outlive the cluster. `address`
    /// may be in the hosts' address range.
    HostId attach(io::StateMachine& machine, const base::Endpoint& address,
                  std::function<void()> onOutput = {}) {
        return m_attached.add(machine, address, std::move(onOutput));
    }
    /// Forwards TCP connections for the address `at` to the host `to`, like a port forward. UDP is
    /// not forwarded.
    void forwardPort(const base::Endpoint& at, HostId to) { m_transport.network().attach(to, at); }
    /// Performs the I/O actions, such as sending packets, that a state machine added with attach()
    /// has queued. Call this after calling the machine directly.
    void drainActions(HostId id) { m_attached.drainActions(id); }

    /// Listeners must outlive the cluster or be removed first.
    void addListener(RunListener* listener) { m_monitor.addListener(listener); }
    void removeListener(RunListener* listener) { m_monitor.removeListener(listener); }

private:
    void dispatch(const ScheduledEvent& event);
    void handleArrival(const ScheduledEvent& event);
    /// Prefetches the nodes that the upcoming events will access into the CPU cache. A node's data
    /// is loaded in several steps, and each call advances every such node by one step.
    void prefetchUpcoming() const;
    const Host* targetHost(const ScheduledEvent& event) const;

    // Implementation of TransportHandler. It passes network input to the cluster's hosts and to
    // other state machines on the simulated network, such as a poller (see attach()).
    void deliver(HostId to, Input input) override;
    std::uint32_t generationOf(HostId host) const override;
    io::ExchangeId allocateInboundId(HostId host) override;
    bool canPerform(HostId from, const io::Action& action) const override;
    void onDatagramFailed(HostId from, const base::Endpoint& to,
                          const io::NetworkError& error) override;

    ClusterOptions m_options;
    base::Random m_random;
    GroundTruth m_truth;
    VirtualClock m_clock;
    RunMonitor m_monitor;
    VirtualTransport m_transport;
    AttachedMachines m_attached;
    HostManager m_hosts;
    FaultApplier m_faults;
    swim::CommandId m_lastCommand = 0;
};

}  // namespace swimscope::sim
