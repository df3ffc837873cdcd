#include <algorithm>
#include <string>
#include <utility>

#include "engine/dialect/delivery.h"
#include "engine/session/lab/live_lab_cluster.h"
#include "engine/session/limits.h"
#include "engine/sim/cluster/needs_simulation.h"

/// How the hosts of a live lab are controlled.
namespace swimscope::session {

base::Status LiveCluster::allows(const sim::Fault& fault) const {
    if (sim::needsSimulation(fault)) {
        return base::Error{base::sentence("that can be done in a simulation only")};
    }
    const auto* stutter = std::get_if<sim::Stutter>(&fault);
    if (stutter != nullptr && stutter->host >= 1 && stutter->host <= m_truth.size() &&
        !m_truth.host(stutter->host).running) {
        return base::Error{base::sentence("{0} does not run", m_truth.host(stutter->host).name)};
    }
    return {};
}

/// It stays in the list even where it finds no port, as one that has never run: its number is
/// taken.
base::Result<sim::HostId> LiveCluster::addHost(const std::string& name, const std::string&) {
    const auto own = std::count_if(m_peers.begin(), m_peers.end(),
                                   [](const Peer& peer) { return peer.host != nullptr; });
    if (static_cast<std::size_t>(own) >= m_options.mostNodes) {
        return base::Error{
            base::sentence("a live lab has at most {0} nodes of its own", m_options.mostNodes)};
    }
    const auto id = static_cast<sim::HostId>(m_peers.size() + 1);
    LivePlan plan;
    plan.name = name.empty() ? m_options.name(id) : name;
    plan.tags = m_options.tags ? m_options.tags(id) : dialect::Tags();
    plan.options = m_options.cluster.of(id);
    plan.secrets = m_options.cluster.secrets;
    plan.dialect = m_options.dialect;
    m_truth.add(plan.name);
    m_peers.push_back({std::make_unique<LiveHost>(
                           m_loop, m_wires, id, std::move(plan),
                           [this, id](base::Instant now, dialect::DialectNode::AnyEvent event) {
                               onEvent(id, now, std::move(event));
                           }),
                       {}});
    if (auto status = bindSomewhere(*ours(id)); !status) {
        return base::Error{status.error()};
    }
    return id;
}

base::Status LiveCluster::renew(const sim::Restart& how) {
    LiveHost& host = *ours(how.host);
    base::Status bound = how.newAddress ? bindSomewhere(host) : host.bind(host.address());
    if (bound && how.meta) {
        host.setMeta(*how.meta);
    }
    return bound;
}

void LiveCluster::boot(sim::HostId id) {
    m_truth.host(id).begin();
    ours(id)->start();
}

void LiveCluster::end(sim::HostId id) {
    ours(id)->kill();
    m_truth.host(id).end(m_loop.now());
}

/// Programs from outside are asked only where no node of ours is there.
void LiveCluster::joinSomebody(sim::HostId id) {
    swim::Join join;
    std::vector<std::string> outside;
    for (const Peer& peer : m_peers) {
        if (peer.host == nullptr) {
            outside.push_back(peer.address.toString());
        }
        const LiveHost* host = peer.host.get();
        if (host != nullptr && host->id() != id && host->running() && !host->paused() &&
            !host->leaving()) {
            join.seeds.push_back(host->address().toString());
        }
    }
    if (join.seeds.empty()) {
        join.seeds = std::move(outside);
    }
    if (!join.seeds.empty()) {
        const std::size_t through = m_wires.random().below(join.seeds.size());
        command(id, swim::Join{{join.seeds[through]}}, sim::kOwnJoin);
    }
}

void LiveCluster::command(sim::HostId host, swim::Command command, swim::CommandId id) {
    ours(host)->command(id, std::move(command));
}

void LiveCluster::setPaused(sim::HostId id, bool paused) {
    if (ours(id)->paused() != paused) {
        m_truth.host(id).paused = paused;
        ours(id)->setPaused(paused);
    }
}

void LiveCluster::setLate(sim::HostId id, const sim::Latency& late) {
    ours(id)->setLate(late);
}

void LiveCluster::setBlocked(sim::HostId id, bool blocked) {
    ours(id)->setBlocked(blocked);
}

void LiveCluster::setLeaving(sim::HostId id) {
    m_truth.host(id).leaving = true;
    ours(id)->setLeaving();
}

void LiveCluster::heal(sim::HostId id) {
    setLate(id, {});
    if (ours(id)->running()) {
        setBlocked(id, false);
        setPaused(id, false);
    }
}

base::Status LiveCluster::setMeta(sim::HostId id, const base::Bytes& meta) {
    base::Status status = ours(id)->dialectNode().dialect().setMeta(meta);
    if (status) {
        ours(id)->setMeta(meta);
    }
    return status;
}

base::Result<base::Bytes> LiveCluster::encodeMessage(const sim::SendText& send) {
    using dialect::Application;
    const Application recipient = m_options.dialect != "serf" ? Application::Unknown
                                  : ours(send.to) != nullptr  ? Application::SwimscopeOnSerf
                                                              : Application::Serf;
    if (auto status = dialect::checkMessage(recipient, send.bytes, send.envelope); !status) {
        return base::Error{status.error()};
    }
    if (!send.envelope) {
        return send.bytes;
    }
    return ours(send.host)->dialectNode().dialect().wrap(send.bytes, "text/plain",
                                                         std::chrono::system_clock::now());
}

base::Result<swim::Broadcast> LiveCluster::encodeBroadcast(const sim::BroadcastText& broadcast) {
    using dialect::Application;
    const Application recipients =
        m_options.dialect == "serf" ? Application::Serf : Application::Unknown;
    if (auto status = dialect::checkMessage(recipients, broadcast.bytes, broadcast.envelope);
        !status) {
        return base::Error{status.error()};
    }
    if (!broadcast.envelope) {
        return swim::Broadcast{broadcast.bytes};
    }
    dialect::Dialect& sender = ours(broadcast.host)->dialectNode().dialect();
    return sender.wrapBroadcast(broadcast.bytes, "text/plain", std::chrono::system_clock::now());
}

base::Status LiveCluster::dropMessage(std::uint64_t serial) {
    for (const Peer& peer : m_peers) {
        if (peer.host != nullptr && peer.host->dropMessage(serial)) {
            if (const LiveFlight* flight = m_wires.flight(serial)) {
                m_notes.lost(flight->kind);
            }
            m_wires.forget(serial);
            m_notes.messageTouched();
            return {};
        }
    }
    return notInTheAir(serial);
}

base::Status LiveCluster::delayMessage(std::uint64_t serial, base::Duration by) {
    for (const Peer& peer : m_peers) {
        if (peer.host != nullptr && peer.host->delayMessage(serial, by)) {
            if (LiveFlight* flight = m_wires.flight(serial)) {
                flight->arrival += by;
            }
            m_notes.messageTouched();
            return {};
        }
    }
    return notInTheAir(serial);
}

base::Status LiveCluster::notInTheAir(std::uint64_t serial) {
    if (m_wires.flight(serial) != nullptr) {
        return base::Error{
            base::sentence("the message has arrived already: real wires are quicker than the "
                           "picture, so give the links some latency to catch one")};
    }
    return base::Error{base::sentence("the message is not in the air any more")};
}

void LiveCluster::later(base::Duration delay, std::function<void()> what) {
    m_loop.after(delay, [weak = std::weak_ptr<LiveCluster*>(m_self), what = std::move(what)] {
        if (weak.lock() != nullptr) {
            what();
        }
    });
}

}  // namespace swimscope::session
