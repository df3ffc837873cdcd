#include "engine/simulator/sim/cluster/cluster.h"

#include <algorithm>
#include <utility>

namespace swimscope::sim {

Cluster::Cluster(ClusterOptions options)
    : m_options(std::move(options)),
      m_random(m_options.seed),
      m_monitor(m_truth),
      m_transport(m_clock, m_truth, m_options.link, m_random, m_monitor, *this),
      m_attached(m_clock, m_transport),
      m_hosts(m_options, m_clock, m_transport, m_monitor, m_truth, m_random),
      m_faults(m_hosts, m_transport.network(), m_truth) {
    m_hosts.start();
}

Cluster::~Cluster() = default;

bool Cluster::step() {
    if (!nextEventTime()) {
        return false;
    }
    dispatch(m_clock.takeNextEvent());
    return true;
}

void Cluster::runUntil(base::Instant end) {
    while (nextEventTime() && *nextEventTime() <= end) {
        dispatch(m_clock.takeNextEvent());
    }
    m_clock.skipTo(end);
}

bool Cluster::runUntil(const std::function<bool()>& done, base::Duration timeout) {
    const base::Instant end = now() + timeout;
    while (!done()) {
        if (!nextEventTime() || *nextEventTime() > end) {
            m_clock.skipTo(end);
            return false;
        }
        dispatch(m_clock.takeNextEvent());
    }
    return true;
}

void Cluster::dispatch(const ScheduledEvent& event) {
    prefetchUpcoming();
    switch (event.kind) {
        case ScheduledEventKind::Deadline:
            if (isAttachedMachine(event.index)) {
                m_attached.expire(event.index, event.sequence);
            } else {
                m_hosts.runner().handleDeadline(m_hosts.at(event.index), event.sequence);
            }
            return;
        case ScheduledEventKind::Datagram:
            handleArrival(event);
            return;
        case ScheduledEventKind::Segment:
            m_transport.streams().handleSegment(now(), event.index);
            return;
        case ScheduledEventKind::Connection:
            m_transport.streams().handleConnectionTimer(now(), event.index, event.detail);
            return;
        case ScheduledEventKind::Inbox:
            m_hosts.runner().processInbox(m_hosts.at(event.index));
            return;
        case ScheduledEventKind::Callback:
            m_clock.runCallback(event.index);
            return;
    }
}

void Cluster::handleArrival(const ScheduledEvent& event) {
    InFlightPacket packet = m_transport.takeArrivedPacket(event);
    if (!isAttachedMachine(packet.to)) {
        Host& receiver = m_hosts.at(packet.to);
        m_hosts.runner().handleArrival(receiver, std::move(packet));
        return;
    }
    if (packet.dropped) {
        m_transport.recordLoss(packet);
        return;
    }
    m_attached.deliver(packet.to, DatagramInput{packet.source, std::move(packet.bytes)});
}

const Host* Cluster::targetHost(const ScheduledEvent& event) const {
    HostId host = kNoHost;
    if (event.kind == ScheduledEventKind::Deadline) {
        host = event.index;
    } else if (event.kind == ScheduledEventKind::Datagram) {
        host = m_transport.receiver(event);
    }
    return host == kNoHost || isAttachedMachine(host) ? nullptr : &m_hosts.at(host);
}

void Cluster::prefetchUpcoming() const {
    // Prefetching for an event is spread over several steps. The first step loads the Host object
    // into the CPU cache, the second loads its Node, and the remaining steps load the node's
    // internal data.
    constexpr std::size_t kSteps = 2 + swim::Node::kPrefetchSteps;
    static_assert(kSteps <= Scheduler::kLookahead);
    const auto upcoming = m_clock.scheduler().upcoming();
    for (std::size_t i = 0; i < std::min(kSteps, upcoming.size()); ++i) {
        const Host* host = targetHost(upcoming[i]);
        if (host != nullptr) {
            host->prefetch(kSteps - 1 - i, upcoming[i].kind == ScheduledEventKind::Deadline);
        }
    }
}

swim::CommandId Cluster::sendCommand(HostId host, swim::Command command) {
    const swim::CommandId id = ++m_lastCommand;
    m_hosts.sendCommand(host, std::move(command), id);
    return id;
}

HostId Cluster::findSender(const base::Endpoint& from) const {
    const HostId host = network().hostAt({from.ip, kSimPort});
    return isAttachedMachine(host) ? kNoHost : host;
}

HostId Cluster::findMember(std::string_view name, const base::Endpoint& address) const {
    const HostId sender = findSender(address);
    if (sender != kNoHost && m_truth.host(sender).nodeName == name) {
        return sender;
    }
    return find(name);
}

void Cluster::deliver(HostId to, Input input) {
    if (isAttachedMachine(to)) {
        m_attached.deliver(to, std::move(input));
        return;
    }
    const auto* stream = std::get_if<StreamInput>(&input);
    const bool ignored = stream != nullptr && stream->kind == StreamInput::Kind::Accepted &&
                         host(to).disabled == Disable::Subsystem::Tcp;
    if (!ignored) {
        m_hosts.runner().deliver(m_hosts.at(to), std::move(input));
    }
}

std::uint32_t Cluster::generationOf(HostId id) const {
    return isAttachedMachine(id) ? 1 : m_hosts.generationOf(id);
}

io::ExchangeId Cluster::allocateInboundId(HostId id) {
    return isAttachedMachine(id) ? m_attached.allocateInboundId(id)
                                 : m_hosts.at(id).allocateInboundId();
}

const base::Endpoint& Cluster::addressOf(HostId id) const {
    return isAttachedMachine(id) ? m_attached.addressOf(id) : host(id).address();
}

bool Cluster::canPerform(HostId from, const io::Action& action) const {
    return isAttachedMachine(from) || host(from).disabled == Disable::Subsystem::None ||
           sim::canPerform(host(from), action);
}

void Cluster::onDatagramFailed(HostId from, const base::Endpoint& to,
                               const io::NetworkError& error) {
    m_attached.onDatagramFailed(from, to, error);
}

}  // namespace swimscope::sim
