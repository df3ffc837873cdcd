#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "engine/common/base/random.h"
#include "engine/common/base/result.h"
#include "engine/common/io/state_machine.h"
#include "engine/simulator/sim/cluster/host.h"
#include "engine/simulator/sim/cluster/run_monitor.h"
#include "engine/simulator/sim/cluster/virtual_clock.h"
#include "engine/simulator/sim/network/network.h"
#include "engine/simulator/sim/network/packet_pool.h"
#include "engine/simulator/sim/network/tcp_simulator.h"

namespace swimscope::sim {

/// Interface to the senders and receivers on a VirtualTransport: the cluster's hosts, and
/// non-members such as a poller.
class TransportHandler : public StreamHandler {
public:
    /// Delivers any input other than a UDP packet.
    virtual void deliver(HostId to, Input input) = 0;
    /// Returns false if the action needs a subsystem (TCP or gossip) that an injected fault has
    /// disabled in the sender's process.
    virtual bool canPerform(HostId from, const io::Action& action) const = 0;
    /// Reports that the sender's operating system rejected a UDP packet.
    virtual void onDatagramFailed(HostId from, const base::Endpoint& to,
                                  const io::NetworkError& error) = 0;

    void onStreamInput(HostId to, StreamInput input) final { deliver(to, std::move(input)); }
};

/// Carries all simulated traffic from sender to receiver: UDP packets, TCP streams and name
/// lookups. It also lets the user drop a packet in flight.
class VirtualTransport {
public:
    /// All references must outlive the transport. `truth` is used to resolve host names.
    VirtualTransport(VirtualClock& clock, const GroundTruth& truth, const Link& defaultLink,
                     base::Random& random, RunMonitor& monitor, TransportHandler& handler);

    Network& network() { return m_network; }
    const Network& network() const { return m_network; }
    TcpSimulator& streams() { return m_streams; }
    Traffic traffic() const;

    void performAction(HostId from, io::Action& action);

    /// Removes and returns the packet of an arrival event.
    InFlightPacket takeArrivedPacket(const ScheduledEvent& event) {
        return m_packets.take(event.index);
    }
    /// Returns the destination host of an arrival event.
    HostId receiver(const ScheduledEvent& event) const { return m_packets.slots()[event.index].to; }
    void recordLoss(const InFlightPacket& packet);
    /// Counts a packet dropped because the receive buffer was full.
    void recordOverflow() { ++m_traffic.datagramsLost; }

    /// Returns an error if the packet is no longer in flight.
    base::Status dropMessage(std::uint64_t serial);

private:
    void operator()(HostId from, io::SendDatagram& action);
    void operator()(HostId from, io::OpenStream& action);
    void operator()(HostId from, io::SendOnStream& action);
    void operator()(HostId from, io::CloseStream& action);
    void operator()(HostId from, io::Resolve& action);
    /// Returns false and schedules an error for the sender if its process or host cannot perform
    /// the action.
    bool checkCanSend(HostId from, const io::Action& action);
    /// Delivers an input after `delay`, unless the process has terminated by then.
    void deliverLater(HostId to, base::Duration delay, Input input);
    void schedulePacket(InFlightPacket packet);

    VirtualClock& m_clock;
    const GroundTruth& m_truth;
    base::Random& m_random;
    /// Separate random generator for the traffic of non-members, such as a poller. Adding one to a
    /// simulation then does not change the random numbers that the cluster's hosts get.
    base::Random m_attachedRandom{0x0d06};
    RunMonitor& m_monitor;
    TransportHandler& m_handler;
    Network m_network;
    TcpSimulator m_streams;
    PacketPool m_packets;
    Traffic m_traffic;
};

}  // namespace swimscope::sim
