#include "engine/session/lab/live_lab_cluster.h"

#include <algorithm>
#include <utility>

#include "engine/session/entropy.h"
#include "engine/session/limits.h"
#include "engine/session/settings.h"
#include "engine/sim/limits.h"

namespace swimscope::session {

namespace {

/// Whom an event is about, as its teller knows it now; null for events about nobody.
const swim::Member* memberIn(const swim::Event& event) {
    return std::visit(
        [](const auto& one) -> const swim::Member* {
            if constexpr (requires { one.member; }) {
                return &one.member;
            } else {
                return nullptr;
            }
        },
        event);
}

}  // namespace

LiveCluster::LiveCluster(net::Loop& loop, LiveOptions options, Heard heard)
    : m_loop(loop),
      m_options(std::move(options)),
      m_heard(std::move(heard)),
      m_wires(m_options.cluster.link, drawSeed(),
              {[this](sim::MessageKind kind, bool lost) {
                   m_notes.sent(kind);
                   if (lost) {
                       m_notes.lost(kind);
                   }
               },
               [this](const base::Endpoint& from) {
                   return std::any_of(m_peers.begin(), m_peers.end(), [&](const Peer& peer) {
                       return peer.host != nullptr && peer.host->dials(from);
                   });
               }}),
      m_nextPort(m_options.address.isLoopback() ? kLivePort : kDefaultPort) {
    m_truth.lossy = m_options.cluster.link.loss > 0;
}

LiveCluster::~LiveCluster() = default;

base::Status LiveCluster::bind() {
    for (std::size_t i = 0; i < m_options.cluster.nodes; ++i) {
        if (const auto added = addHost({}, {}); !added) {
            return base::Error{added.error()};
        }
    }
    return {};
}

/// At the next free port: a host that comes back at another address must not get its old one.
base::Status LiveCluster::bindSomewhere(LiveHost& host) {
    for (int i = 0; i < kLivePortTries; ++i) {
        if (host.bind({m_options.address, m_nextPort++})) {
            m_wires.place(host.id(), host.address(), /*outside=*/false);
            return {};
        }
    }
    base::Status status = host.bind({m_options.address, 0});
    if (status) {
        m_wires.place(host.id(), host.address(), /*outside=*/false);
    }
    return status;
}

void LiveCluster::start() {
    m_joining = m_peers.size() - 1;
    for (std::size_t i = 0; i < m_peers.size(); ++i) {
        const auto id = static_cast<sim::HostId>(i + 1);
        boot(id);
        if (id > 1) {
            command(id, swim::Join{{addressOf(1).toString()}}, sim::kOwnJoin);
        }
    }
}

void LiveCluster::close() {
    m_self.reset();
    for (const Peer& peer : m_peers) {
        if (peer.host != nullptr) {
            peer.host->kill();
        }
    }
}

const swim::Node* LiveCluster::node(sim::HostId id) const {
    const LiveHost* host = ours(id);
    return host != nullptr && host->running() ? &host->node() : nullptr;
}

const base::Endpoint& LiveCluster::addressOf(sim::HostId id) const {
    const Peer& peer = m_peers[sim::indexOf(id)];
    return peer.host != nullptr ? peer.host->address() : peer.address;
}

bool LiveCluster::isLate(sim::HostId id) const {
    const LiveHost* host = ours(id);
    return host != nullptr && (host->slow() || host->blocked());
}

std::uint64_t LiveCluster::datagramsLost(sim::HostId id) const {
    return ours(id) != nullptr ? ours(id)->datagramsLost() : 0;
}

void LiveCluster::forEachMessage(const std::function<void(const sim::MessageView&)>& each) const {
    for (const LiveFlight& flight : m_wires.flights(m_loop.now())) {
        each({flight.serial, flight.kind, flight.from, flight.to, flight.sent, flight.arrival,
              flight.size, flight.bytes});
    }
}

void LiveCluster::onEvent(sim::HostId id, base::Instant now, dialect::DialectNode::AnyEvent event) {
    if (const auto* said = std::get_if<swim::Event>(&event)) {
        const auto* outcome = std::get_if<swim::Outcome>(said);
        if (outcome != nullptr && outcome->id >= sim::kOwnIds) {
            return ownOutcome(id, *outcome);
        }
        onSwim(id, now, *said);
    }
    m_heard(id, now, std::move(event));
}

void LiveCluster::onSwim(sim::HostId id, base::Instant now, const swim::Event& event) {
    ++m_events;
    if (const swim::Member* member = memberIn(event)) {
        meet(*member);
    }
    const auto* died = std::get_if<swim::Died>(&event);
    const sim::HostId dead = died == nullptr ? sim::kNoHost : m_truth.find(died->member.name());
    // Whether a program from outside really died, nobody here knows.
    if (dead == sim::kNoHost || ours(dead) != nullptr) {
        m_statistics.report(m_truth, id, now, event);
    }
    m_notes.heard(id, event);
}

/// Whoever is in a table and is not ours is a program from outside.
void LiveCluster::meet(const swim::Member& member) {
    sim::HostId id = m_truth.find(member.name());
    if (id == sim::kNoHost) {
        if (m_peers.size() >= kMaxLiveNodes + kMaxOutside) {
            return;
        }
        id = m_truth.add(std::string(member.name()));
        m_truth.host(id).begin();
        m_truth.host(id).outside = true;
        m_peers.push_back({nullptr, {}});
        m_notes.met(id);
    }
    Peer& peer = m_peers[sim::indexOf(id)];
    if (peer.host == nullptr && peer.address != member.identity->address()) {
        peer.address = member.identity->address();
        m_wires.place(id, peer.address, /*outside=*/true);
    }
}

void LiveCluster::ownOutcome(sim::HostId id, const swim::Outcome& outcome) {
    const std::uint32_t life = ours(id)->life();
    if (outcome.id == sim::kOwnLeave && outcome.final) {
        const base::Instant ceiling = m_loop.now() + kExitDrain;
        later(kExitPoll, [this, id, life, ceiling] { endAfterLeave(id, life, ceiling); });
    }
    if (outcome.id != sim::kOwnJoin || !outcome.final) {
        return;
    }
    if (outcome.ok) {
        return joined();
    }
    later(sim::kJoinRetry, [this, id, life] {
        const LiveHost& asking = *ours(id);
        if (asking.running() && asking.life() == life && !asking.leaving() && !asking.paused()) {
            joinSomebody(id);
        }
    });
}

/// When the first knows everybody, it tells everybody: who joins in the same instant as others may
/// else have to wait for the next push/pull to hear of them.
void LiveCluster::joined() {
    if (m_joining == 0 || --m_joining > 0) {
        return;
    }
    for (std::size_t i = 1; i < m_peers.size(); ++i) {
        const auto id = static_cast<sim::HostId>(i + 1);
        if (const LiveHost* host = ours(id); host != nullptr && host->running()) {
            command(id, swim::Join{{addressOf(1).toString()}}, sim::kOwnIds);
        }
    }
}

/// Its last words are let out before its process ends.
void LiveCluster::endAfterLeave(sim::HostId id, std::uint32_t life, base::Instant ceiling) {
    const LiveHost& host = *ours(id);
    if (!host.running() || host.life() != life) {
        return;
    }
    if (host.idle() || m_loop.now() >= ceiling) {
        return end(id);
    }
    later(kExitPoll, [this, id, life, ceiling] { endAfterLeave(id, life, ceiling); });
}

}  // namespace swimscope::session
