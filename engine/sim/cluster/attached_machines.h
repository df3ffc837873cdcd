#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "engine/io/state_machine.h"
#include "engine/sim/network/virtual_transport.h"

namespace swimscope::sim {

/// Machines that are no hosts of a simulation: they look at it from outside, under its clock and
/// on its wires. Ids begin at kFirstAttachedId.
class AttachedMachines {
public:
    /// Both outlive it.
    AttachedMachines(VirtualClock& clock, VirtualTransport& transport)
        : m_clock(clock), m_transport(transport) {}

    /// As Cluster::attach.
    HostId add(io::StateMachine& machine, const base::Endpoint& address,
               std::function<void()> onOutput);
    const base::Endpoint& addressOf(HostId id) const {
        return m_attachments[attachedIndex(id)].address;
    }
    io::ExchangeId nextAccepted(HostId id) { return {at(id).nextAccepted += 2}; }

    /// Lets out what it does, after anybody has spoken to it.
    void drainActions(HostId id);
    void deliver(HostId id, Input input);
    void datagramFailed(HostId id, const base::Endpoint& to, const io::NetworkError& error);
    /// The moment of that sequence number has come.
    void expire(HostId id, std::uint64_t sequence);

private:
    struct Attachment {
        io::StateMachine* machine = nullptr;
        base::Endpoint address;
        std::function<void()> onOutput;
        std::uint64_t nextAccepted = 0;
        base::Instant armedAt{};
        std::uint64_t armedSequence = 0;
    };

    Attachment& at(HostId id) { return m_attachments[attachedIndex(id)]; }

    VirtualClock& m_clock;
    VirtualTransport& m_transport;
    std::vector<Attachment> m_attachments;
};

}  // namespace swimscope::sim
