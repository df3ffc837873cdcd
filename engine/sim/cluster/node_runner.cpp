#include "engine/sim/cluster/node_runner.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/swim/shared_pools.h"

namespace swimscope::sim {

void NodeRunner::handleArrival(Host& host, InFlightPacket packet) {
    if (packet.dropped || !host.running() ||
        (host.address() != packet.target && host.config().advertised != packet.target) ||
        host.disabled == Disable::Part::Gossip) {
        return m_transport.recordLoss(packet);
    }
    m_transport.recordArrival(packet);
    if (host.mustQueueInput()) {
        return deliver(host, DatagramInput{packet.source, std::move(packet.bytes)});
    }
    host.node().datagram(m_clock.now(), packet.source, packet.bytes);
    m_pools.buffers.spare.recycle(std::move(packet.bytes));
    drain(host);
}

void NodeRunner::deliver(Host& host, Input input) {
    if (!host.running()) {
        return;
    }
    if (!host.mustQueueInput()) {
        host.handle(m_clock.now(), std::move(input));
        return drain(host);
    }
    const auto ready = host.queueInput(m_clock.now(), std::move(input), m_random);
    if (!ready) {
        m_transport.recordOverflow();
    } else if (*ready > m_clock.now() || !host.paused()) {
        m_clock.scheduler().schedule(*ready, ScheduledKind::Inbox, host.id());
    }
}

void NodeRunner::processInbox(Host& host) {
    while (host.running()) {
        auto input = host.takeReadyInput(m_clock.now());
        if (!input) {
            return;
        }
        host.handle(m_clock.now(), std::move(*input));
        drain(host);
    }
}

void NodeRunner::handleDeadline(Host& host, std::uint64_t sequence) {
    if (host.armedSequence != sequence) {
        return;
    }
    host.armedSequence = 0;
    if (!host.running() || areTimersStalled(host)) {
        return;
    }
    if (host.nextDeadline && *host.nextDeadline > m_clock.now()) {
        return scheduleDeadline(host);
    }
    expire(host);
}

void NodeRunner::expire(Host& host) {
    host.node().expire(m_clock.now());
    drain(host);
    m_monitor.onTimersExpired(m_clock.now(), m_clock.steps(), host);
}

void NodeRunner::drain(Host& host) {
    host.node().takeActions(m_actions);
    if (host.blocked()) {
        std::move(m_actions.begin(), m_actions.end(), std::back_inserter(host.outbox()));
    } else {
        for (io::Action& action : m_actions) {
            m_transport.perform(host.id(), action);
        }
    }
    m_actions.clear();
    host.node().takeEvents(m_events);
    for (swim::Event& event : m_events) {
        m_listener.onNodeEvent(host, event);
    }
    m_events.clear();
    host.nextDeadline = host.node().deadline();
    scheduleDeadline(host);
}

void NodeRunner::scheduleDeadline(Host& host) {
    if (!host.nextDeadline || areTimersStalled(host) ||
        (host.armedSequence != 0 && host.armedAt <= *host.nextDeadline)) {
        return;
    }
    host.armedAt = std::max(*host.nextDeadline, m_clock.now());
    host.armedSequence =
        m_clock.scheduler().schedule(host.armedAt, ScheduledKind::Deadline, host.id());
}

}  // namespace swimscope::sim
