#include "engine/simulator/sim/cluster/node_runner.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace swimscope::sim {

void NodeRunner::handleArrival(Host& host, InFlightPacket packet) {
    const bool isListening = host.isRunning() && host.disabled != Disable::Subsystem::Gossip;
    const bool isAddressedToHost =
        host.address() == packet.target || host.config().advertised == packet.target;
    if (packet.dropped || !isListening || !isAddressedToHost) {
        m_transport.recordLoss(packet);
        return;
    }
    if (host.mustQueueInput()) {
        deliver(host, DatagramInput{packet.source, std::move(packet.bytes)});
        return;
    }
    host.node().datagram(m_clock.now(), packet.source, packet.bytes);
    drainOutput(host);
}

void NodeRunner::deliver(Host& host, Input input) {
    if (!host.isRunning()) {
        return;
    }
    if (!host.mustQueueInput()) {
        host.handle(m_clock.now(), std::move(input));
        drainOutput(host);
        return;
    }
    const auto ready = host.queueInput(m_clock.now(), std::move(input), m_random);
    if (!ready) {
        m_transport.recordOverflow();
    } else if (*ready > m_clock.now() || !host.isPaused()) {
        m_clock.scheduler().schedule(*ready, ScheduledEventKind::Inbox, host.id());
    }
}

void NodeRunner::processInbox(Host& host) {
    while (host.isRunning()) {
        auto input = host.takeReadyInput(m_clock.now());
        if (!input) {
            return;
        }
        host.handle(m_clock.now(), std::move(*input));
        drainOutput(host);
    }
}

void NodeRunner::handleDeadline(Host& host, std::uint64_t sequence) {
    if (host.armed.sequence != sequence) {
        return;
    }
    host.armed.sequence = 0;
    if (!host.isRunning() || areTimersStalled(host)) {
        return;
    }
    if (host.nextDeadline && *host.nextDeadline > m_clock.now()) {
        scheduleDeadline(host);
        return;
    }
    runExpiredTimers(host);
}

void NodeRunner::runExpiredTimers(Host& host) {
    host.node().expire(m_clock.now());
    drainOutput(host);
    m_monitor.onTimersExpired(host.id());
}

void NodeRunner::drainOutput(Host& host) {
    host.node().takeActions(m_actions);
    if (host.isBlocked()) {
        std::move(m_actions.begin(), m_actions.end(), std::back_inserter(host.outbox()));
    } else {
        for (io::Action& action : m_actions) {
            m_transport.performAction(host.id(), action);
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
    if (!host.nextDeadline || areTimersStalled(host)) {
        return;
    }
    const bool isArmedInTime = host.armed.sequence != 0 && host.armed.at <= *host.nextDeadline;
    if (isArmedInTime) {
        return;
    }
    host.armed.at = std::max(*host.nextDeadline, m_clock.now());
    host.armed.sequence =
        m_clock.scheduler().schedule(host.armed.at, ScheduledEventKind::Deadline, host.id());
}

}  // namespace swimscope::sim
