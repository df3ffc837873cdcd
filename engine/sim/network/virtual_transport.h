#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "engine/base/random.h"
#include "engine/base/result.h"
#include "engine/io/state_machine.h"
#include "engine/sim/cluster/host.h"
#include "engine/sim/cluster/run_monitor.h"
#include "engine/sim/cluster/virtual_clock.h"
#include "engine/sim/network/network.h"
#include "engine/sim/network/packet_pool.h"
#include "engine/sim/network/tcp_simulator.h"

namespace swimscope::sim {

/// Whoever is at the ends of the wires: hosts, and machines that look from outside.
class TransportHandler : public StreamHandler {
public:
    /// Something else than a datagram has come.
    virtual void deliver(HostId to, Input input) = 0;
    /// Whether the part of its process that works can do this.
    virtual bool canPerform(HostId from, const io::Action& action) const = 0;
    /// Its own system refused a datagram.
    virtual void datagramFailed(HostId from, const base::Endpoint& to,
                                const io::NetworkError& error) = 0;

    void streamInput(HostId to, StreamInput input) final { deliver(to, std::move(input)); }
};

/// Everything that is said in a simulation, from the machine that does it until it arrives:
/// datagrams, streams, names that are looked up; and what a person does to a message on its way.
class VirtualTransport {
public:
    /// All of them outlive it. `truth` knows the names.
    VirtualTransport(VirtualClock& clock, const GroundTruth& truth, const Link& defaultLink,
                     base::Random& random, RunMonitor& monitor, TransportHandler& handler);

    Network& network() { return m_network; }
    const Network& network() const { return m_network; }
    TcpSimulator& streams() { return m_streams; }
    Traffic traffic() const;

    void perform(HostId from, io::Action& action);

    /// The datagram of a moment; nothing when the moment does not count any more.
    std::optional<InFlightPacket> takeArrivedPacket(const ScheduledEvent& event);
    /// Whom the datagram of a moment is for.
    HostId receiver(const ScheduledEvent& event) const { return m_packets.slots()[event.index].to; }
    void recordArrival(const InFlightPacket& packet);
    void recordLoss(const InFlightPacket& packet);
    /// There was no room for it at its receiver.
    void recordOverflow() { ++m_traffic.datagramsLost; }

    /// What is in the air, in no order that means anything but always the same.
    void forEachMessage(const std::function<void(const MessageView&)>& visitor) const;
    /// An error when it is not in the air any more.
    base::Status dropMessage(std::uint64_t serial);
    base::Status delayMessage(std::uint64_t serial, base::Duration delay);

private:
    void operator()(HostId from, io::SendDatagram& action);
    void operator()(HostId from, io::OpenStream& action);
    void operator()(HostId from, io::SendOnStream& action);
    void operator()(HostId from, io::CloseStream& action);
    void operator()(HostId from, io::Resolve& action);
    /// False when the sender, or its computer, does not get this far; it is told then.
    bool checkCanSend(HostId from, const io::Action& action);
    /// Tells it after a while, unless its process has ended by then.
    void deliverLater(HostId to, base::Duration delay, Input input);
    void schedulePacket(InFlightPacket packet);

    VirtualClock& m_clock;
    const GroundTruth& m_truth;
    base::Random& m_random;
    /// Whoever looks from outside must not change what chance does to the hosts.
    base::Random m_attachedRandom{0x0d06};
    RunMonitor& m_monitor;
    TransportHandler& m_handler;
    Network m_network;
    TcpSimulator m_streams;
    PacketPool m_packets;
    Traffic m_traffic;
};

}  // namespace swimscope::sim
