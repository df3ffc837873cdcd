#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>

#include "engine/base/random.h"
#include "engine/base/result.h"
#include "engine/io/state_machine.h"
#include "engine/sim/cluster/attached_machines.h"
#include "engine/sim/cluster/cluster_options.h"
#include "engine/sim/cluster/fault_applier.h"
#include "engine/sim/cluster/host_manager.h"
#include "engine/sim/cluster/lab_world.h"
#include "engine/sim/cluster/run_monitor.h"
#include "engine/sim/cluster/virtual_clock.h"
#include "engine/sim/network/virtual_transport.h"

namespace swimscope::sim {

/// Many real nodes under one virtual clock that starts at 0. A run is a function of its options and
/// of what is done to it at which instant: the same calls at the same instants give the same trace.
/// One thread, no clock, no sockets.
///
/// It is one class because whoever makes a simulation, drives it and looks at it holds one thing;
/// its parts do the work: the clock, the hosts, the wires, the witnesses.
class Cluster final : public LabWorld, private TransportHandler {
public:
    explicit Cluster(ClusterOptions options);
    ~Cluster() override;
    Cluster(const Cluster&) = delete;
    Cluster& operator=(const Cluster&) = delete;

    base::Instant now() const override { return m_clock.now(); }
    const ClusterOptions& options() const override { return m_options; }
    /// When something happens next; nothing when nothing ever will.
    std::optional<base::Instant> next() const { return m_clock.next(); }
    /// Handles one event; false when there is none.
    bool step();
    /// Handles everything up to and including `end`, which is then the time.
    void runUntil(base::Instant end);
    void runFor(base::Duration duration) { runUntil(now() + duration); }
    /// True when `done` came to hold, checked after every event, within `ceiling`.
    bool runUntil(const std::function<bool()>& done, base::Duration timeout);
    /// Events handled so far.
    std::uint64_t steps() const override { return m_clock.steps(); }

    /// Now. An error is one sentence, and nothing has been done.
    base::Status apply(const Fault& fault) { return m_faults.apply(fault); }
    base::Status applyAction(const LabAction& action) { return m_faults.applyAction(action); }
    /// Calls `what` when the time has come; it may do anything, run() and step() excepted.
    void at(base::Instant when, std::function<void()> callback) {
        m_clock.at(when, std::move(callback));
    }
    /// Outcomes carry the id that it returns.
    swim::CommandId command(HostId host, swim::Command command);

    std::size_t size() const { return m_hosts.size(); }
    const Host& host(HostId id) const { return m_hosts.at(id); }
    HostId find(std::string_view name) const { return m_truth.find(name); }
    const swim::Node* node(HostId id) const override {
        return host(id).running() ? &host(id).node() : nullptr;
    }
    const base::Endpoint& addressOf(HostId id) const override;
    HostId findSender(const base::Endpoint& from) const override;
    bool isDelayed(HostId id) const override { return host(id).slow() || host(id).blocked(); }
    const GroundTruth& truth() const override { return m_truth; }
    const Network& network() const override { return m_transport.network(); }
    const Agreement& agreement() const { return m_monitor.agreement(); }
    const Statistics& statistics() const override { return m_monitor.statistics(); }
    Traffic traffic() const override { return m_transport.traffic(); }
    /// Fingerprint of everything reported so far.
    std::uint64_t traceHash() const { return m_monitor.trace().value(); }
    std::uint64_t eventsReported() const { return m_monitor.trace().events(); }
    /// Messages in the air, in no order that means anything but always the same.
    void forEachMessage(const std::function<void(const MessageView&)>& visitor) const override {
        m_transport.forEachMessage(visitor);
    }

    /// A machine that is no host: under the same clock and on the same wires, which are perfect
    /// unless a link is made otherwise, and beyond every partition. It changes nothing that chance
    /// decides among the hosts. `heard` is called whenever it may have something new to tell; it
    /// outlives the cluster. An address that a host could have may be given.
    HostId attach(io::StateMachine& machine, const base::Endpoint& address,
                  std::function<void()> onOutput = {}) {
        return m_attached.add(machine, address, std::move(onOutput));
    }
    /// Whoever dials `at` gets to the host, as through a TCP port forward. Datagrams do not.
    void forward(const base::Endpoint& at, HostId to) { m_transport.network().attach(to, at); }
    /// To be called after an outside machine was spoken to by anybody but the cluster.
    void drainActions(HostId id) { m_attached.drainActions(id); }

    /// Watchers and the judge outlive the cluster or are taken off before.
    void addListener(RunListener* listener) { m_monitor.addListener(listener); }
    void removeListener(RunListener* listener) { m_monitor.removeListener(listener); }
    void setChecker(RunChecker* checker) { m_monitor.setChecker(checker); }

private:
    void dispatch(const ScheduledEvent& event);
    void handleArrival(const ScheduledEvent& event);
    /// Fetches the nodes of the next moments from memory, each a step further than in the last
    /// event.
    void prefetchUpcoming() const;
    const Host* targetHost(const ScheduledEvent& event) const;

    // TransportHandler: hosts, and machines that are none.
    void deliver(HostId to, Input input) override;
    std::uint32_t generationOf(HostId host) const override;
    io::ExchangeId nextAccepted(HostId host) override;
    bool canPerform(HostId from, const io::Action& action) const override;
    void datagramFailed(HostId from, const base::Endpoint& to,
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
