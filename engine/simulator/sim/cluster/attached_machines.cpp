#include "engine/simulator/sim/cluster/attached_machines.h"

#include <algorithm>
#include <utility>

namespace swimscope::sim {

HostId AttachedMachines::add(io::StateMachine& machine, const base::Endpoint& address,
                             std::function<void()> onOutput) {
    const auto id = static_cast<HostId>(kFirstAttachedId + m_attachments.size());
    m_attachments.push_back({&machine, address, std::move(onOutput)});
    m_transport.network().attach(id, address);
    drainActions(id);
    return id;
}

void AttachedMachines::drainActions(HostId id) {
    io::StateMachine& machine = *at(id).machine;
    std::vector<io::Action> actions;
    machine.takeActions(actions);
    for (io::Action& action : actions) {
        m_transport.performAction(id, action);
    }
    Attachment& attachment = at(id);
    const auto due = machine.deadline();
    if (due && (attachment.armed.sequence == 0 || *due < attachment.armed.at)) {
        attachment.armed.at = std::max(*due, m_clock.now());
        attachment.armed.sequence =
            m_clock.scheduler().schedule(attachment.armed.at, ScheduledEventKind::Deadline, id);
    }
    if (attachment.onOutput) {
        const auto onOutput = attachment.onOutput;
        onOutput();
    }
}

void AttachedMachines::deliver(HostId id, Input input) {
    dispatchInput(*at(id).machine, m_clock.now(), input);
    drainActions(id);
}

void AttachedMachines::onDatagramFailed(HostId id, const base::Endpoint& to,
                                        const io::NetworkError& error) {
    at(id).machine->datagramFailed(m_clock.now(), to, error);
    drainActions(id);
}

void AttachedMachines::expire(HostId id, std::uint64_t sequence) {
    Attachment& attachment = at(id);
    if (attachment.armed.sequence == sequence) {
        attachment.armed.sequence = 0;
        attachment.machine->expire(m_clock.now());
        drainActions(id);
    }
}

}  // namespace swimscope::sim
