#include "engine/sim/cluster/cluster.h"

#include <algorithm>
#include <utility>

namespace swimscope::sim {

Cluster::Cluster(ClusterOptions options)
    : m_options(std::move(options)),
      m_random(m_options.seed),
      m_witnesses(m_truth),
      m_wires(m_clock, m_truth, m_options.link, m_random, m_witnesses, *this),
      m_outside(m_clock, m_wires),
      m_hosts(m_options, m_clock, m_wires, m_witnesses, m_truth, m_random),
      m_faults(*this, m_hosts, m_wires.network(), m_truth) {
    m_truth.lossy = m_options.link.loss > 0;
    m_hosts.start();
}

Cluster::~Cluster() = default;

bool Cluster::step() {
    if (!next()) {
        return false;
    }
    happen(m_clock.take());
    return true;
}

void Cluster::runUntil(base::Instant end) {
    while (next() && *next() <= end) {
        happen(m_clock.take());
    }
    m_clock.skipTo(end);
}

bool Cluster::runUntil(const std::function<bool()>& done, base::Duration ceiling) {
    const base::Instant end = now() + ceiling;
    while (!done()) {
        if (!next() || *next() > end) {
            m_clock.skipTo(end);
            return false;
        }
        happen(m_clock.take());
    }
    return true;
}

void Cluster::happen(const Moment& moment) {
    lookAhead();
    switch (moment.what) {
        case What::Deadline:
            return isOutside(moment.index)
                       ? m_outside.expire(moment.index, moment.sequence)
                       : m_hosts.runner().deadline(m_hosts.at(moment.index), moment.sequence);
        case What::Datagram:
            return landed(moment);
        case What::Segment:
            return m_wires.streams().segmentArrives(now(), moment.index);
        case What::Connection:
            return m_wires.streams().connectionGoesOn(now(), moment.index, moment.detail);
        case What::Inbox:
            return m_hosts.runner().serveInbox(m_hosts.at(moment.index));
        case What::Chore:
            return m_clock.carryOut(moment.index);
    }
}

void Cluster::landed(const Moment& moment) {
    auto flight = m_wires.land(moment);
    if (!flight) {
        return;
    }
    if (!isOutside(flight->to)) {
        Host& receiver = m_hosts.at(flight->to);
        return m_hosts.runner().landed(receiver, *std::move(flight));
    }
    if (flight->dropped) {
        return m_wires.noteLost(*flight);
    }
    m_outside.deliver(flight->to, DatagramInput{flight->source, std::move(flight->bytes)});
}

const Host* Cluster::hostOf(const Moment& moment) const {
    HostId host = kNoHost;
    if (moment.what == What::Deadline) {
        host = moment.index;
    } else if (moment.what == What::Datagram) {
        host = m_wires.receiver(moment);
    }
    return host == kNoHost || isOutside(host) ? nullptr : &m_hosts.at(host);
}

void Cluster::lookAhead() const {
    // The host, its node, and then the node's own steps.
    constexpr std::size_t kSteps = 2 + swim::Node::kFetchSteps;
    static_assert(kSteps <= Scheduler::kAhead);
    const auto soon = m_clock.planned().soon();
    for (std::size_t i = 0; i < std::min(kSteps, soon.size()); ++i) {
        const Host* host = hostOf(soon[i]);
        if (host != nullptr) {
            host->fetch(kSteps - 1 - i, soon[i].what == What::Deadline);
        }
    }
}

swim::CommandId Cluster::command(HostId host, swim::Command command) {
    const swim::CommandId id = ++m_lastCommand;
    m_hosts.command(host, std::move(command), id);
    return id;
}

HostId Cluster::speakerAt(const base::Endpoint& from) const {
    const HostId host = network().at({from.ip, kSimPort});
    return isOutside(host) ? kNoHost : host;
}

void Cluster::deliver(HostId to, Input input) {
    if (isOutside(to)) {
        return m_outside.deliver(to, std::move(input));
    }
    const auto* stream = std::get_if<StreamInput>(&input);
    const bool unread = stream != nullptr && stream->kind == StreamInput::Kind::Accepted &&
                        host(to).disabled == Disable::Part::Streams;
    if (!unread) {
        m_hosts.runner().deliver(m_hosts.at(to), std::move(input));
    }
}

std::uint32_t Cluster::lifeOf(HostId id) const {
    return isOutside(id) ? 1 : m_hosts.lifeOf(id);
}

machine::ExchangeId Cluster::nextAccepted(HostId id) {
    return isOutside(id) ? m_outside.nextAccepted(id) : m_hosts.at(id).nextAccepted();
}

const base::Endpoint& Cluster::addressOf(HostId id) const {
    return isOutside(id) ? m_outside.addressOf(id) : host(id).address();
}

bool Cluster::manages(HostId from, const machine::Action& action) const {
    return isOutside(from) || host(from).disabled == Disable::Part::Nothing ||
           sim::manages(host(from), action);
}

void Cluster::datagramFailed(HostId from, const base::Endpoint& to,
                             const machine::NetworkError& error) {
    m_outside.datagramFailed(from, to, error);
}

}  // namespace swimscope::sim
