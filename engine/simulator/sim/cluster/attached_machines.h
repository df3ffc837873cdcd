#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "engine/common/io/state_machine.h"
#include "engine/simulator/sim/network/virtual_transport.h"

namespace swimscope::sim {

/// Runs state machines that are not cluster hosts, such as a poller, on the simulation's clock and
/// network. Their IDs start at kFirstAttachedId.
class AttachedMachines {
public:
    /// Both arguments must outlive this object.
    AttachedMachines(VirtualClock& clock, VirtualTransport& transport)
        : m_clock(clock), m_transport(transport) {}

    /// Adds a state machine that is not a cluster node, such as a poller, to the simulated network
    /// at `address`, and returns its ID. See Cluster::attach.
    HostId add(io::StateMachine& machine, const base::Endpoint& address,
               std::function<void()> onOutput);
    const base::Endpoint& addressOf(HostId id) const {
        return m_attachments[attachedIndex(id)].address;
    }
    io::ExchangeId allocateInboundId(HostId id) { return {at(id).lastInboundId += 2}; }

    /// Performs the I/O actions, such as sending packets, that the state machine has queued. Call
    /// this after every call into the machine.
    void drainActions(HostId id);
    void deliver(HostId id, Input input);
    void onDatagramFailed(HostId id, const base::Endpoint& to, const io::NetworkError& error);
    /// Runs the state machine's expired timers. Scheduled events cannot be canceled, so the call is
    /// ignored unless `sequence` identifies the machine's most recently scheduled deadline.
    void expire(HostId id, std::uint64_t sequence);

private:
    struct Attachment {
        io::StateMachine* machine = nullptr;
        base::Endpoint address;
        std::function<void()> onOutput;
        std::uint64_t lastInboundId = 0;
        ArmedDeadline armed{};
    };

    Attachment& at(HostId id) { return m_attachments[attachedIndex(id)]; }

    VirtualClock& m_clock;
    VirtualTransport& m_transport;
    std::vector<Attachment> m_attachments;
};

}  // namespace swimscope::sim
