#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "engine/apps/delivery.h"
#include "engine/session/lab/live_lab_cluster.h"
#include "engine/session/limits.h"
#include "engine/sim/cluster/needs_simulation.h"

/// Implementation of the `HostControl` interface for a live lab.
namespace swimscope::session {

namespace {

/// Returns tags with which the user can try the filter and the Tags column.
apps::Tags makeSampleTags(sim::HostId id) {
    constexpr std::array kRoles{"web", "db", "cache", "queue"};
    constexpr std::array kZones{"north", "south", "west"};
    const std::size_t index = sim::indexOf(id);
    return {{"role", kRoles[index % kRoles.size()]}, {"zone", kZones[index % kZones.size()]}};
}

}  // namespace

base::Status LiveCluster::checkSupported(const sim::Fault& fault) const {
    if (sim::needsSimulation(fault)) {
        return base::Error{base::phrase("this action is available only in a simulation")};
    }
    const auto* stutter = std::get_if<sim::Stutter>(&fault);
    if (stutter != nullptr && stutter->host >= 1 && stutter->host <= m_truth.size() &&
        !m_truth.host(stutter->host).running) {
        return base::Error{base::phrase("{0} is not running", m_truth.host(stutter->host).name)};
    }
    return {};
}

/// Adds a lab node. If no port can be bound, the host cannot be removed again, because its ID is
/// already assigned. It stays in the list and is shown as not started.
base::Result<sim::HostId> LiveCluster::addHost(const std::string& name, const std::string&) {
    const auto labNodes = std::count_if(m_peers.begin(), m_peers.end(),
                                        [](const Peer& peer) { return peer.host != nullptr; });
    if (static_cast<std::size_t>(labNodes) >= kMaxLiveNodes) {
        return base::Error{base::phrase(
            "a live lab supports at most {0} nodes, excluding external nodes", kMaxLiveNodes)};
    }
    const auto id = static_cast<sim::HostId>(m_peers.size() + 1);
    LiveHostConfig plan;
    plan.name = name.empty() ? sim::defaultHostName(id) : name;
    plan.tags = makeSampleTags(id);
    plan.options = m_options.cluster.optionsFor(id);
    plan.secrets = m_options.cluster.security;
    plan.app = m_options.app;
    m_truth.add(plan.name);
    m_peers.push_back(
        {std::make_unique<LiveHost>(m_loop, m_network, id, std::move(plan),
                                    [this, id](base::Instant now, apps::AppNode::AnyEvent event) {
                                        onEvent(id, now, std::move(event));
                                    }),
         {}});
    if (auto status = bindFreePort(*findLabHost(id)); !status) {
        return base::Error{status.error()};
    }
    return id;
}

base::Status LiveCluster::prepareRestart(const sim::Restart& restart) {
    LiveHost& host = *findLabHost(restart.host);
    base::Status bound = restart.newAddress ? bindFreePort(host) : host.bind(host.address());
    if (bound && restart.meta) {
        host.setMeta(*restart.meta);
    }
    return bound;
}

void LiveCluster::boot(sim::HostId id) {
    m_truth.host(id).markStarted();
    findLabHost(id)->start();
}

void LiveCluster::terminate(sim::HostId id) {
    findLabHost(id)->kill();
    m_truth.host(id).markStopped(m_loop.now());
}

/// Joins through a random running node of the lab. External programs that joined the lab are used
/// as seeds only if there is no such node.
void LiveCluster::joinAnyPeer(sim::HostId id) {
    swim::Join join;
    std::vector<std::string> outside;
    for (const Peer& peer : m_peers) {
        if (peer.host == nullptr) {
            outside.push_back(peer.address.toString());
        }
        const LiveHost* host = peer.host.get();
        if (host != nullptr && host->id() != id && m_truth.host(host->id()).isActive() &&
            !host->isPaused()) {
            join.seeds.push_back(host->address().toString());
        }
    }
    if (join.seeds.empty()) {
        join.seeds = std::move(outside);
    }
    if (!join.seeds.empty()) {
        const std::size_t seedIndex = m_network.random().nextBelow(join.seeds.size());
        sendCommand(id, swim::Join{{join.seeds[seedIndex]}}, sim::kInternalJoinId);
    }
}

void LiveCluster::sendCommand(sim::HostId host, swim::Command command, swim::CommandId id) {
    findLabHost(host)->submitCommand(id, std::move(command));
}

void LiveCluster::setPaused(sim::HostId id, bool paused) {
    if (findLabHost(id)->isPaused() != paused) {
        m_truth.host(id).paused = paused;
        findLabHost(id)->setPaused(paused);
    }
}

void LiveCluster::setInputDelay(sim::HostId id, const sim::Latency& delay) {
    findLabHost(id)->setProcessingDelay(delay);
}

void LiveCluster::setBlocked(sim::HostId id, bool blocked) {
    findLabHost(id)->setBlocked(blocked);
}

void LiveCluster::setLeaving(sim::HostId id) {
    m_truth.host(id).leaving = true;
}

void LiveCluster::heal(sim::HostId id) {
    setInputDelay(id, {});
    if (findLabHost(id)->isRunning()) {
        setBlocked(id, false);
        setPaused(id, false);
    }
}

base::Status LiveCluster::setMeta(sim::HostId id, const base::Bytes& meta) {
    base::Status status = findLabHost(id)->appNode().protocol().setMeta(meta);
    if (status) {
        findLabHost(id)->setMeta(meta);
    }
    return status;
}

base::Result<base::Bytes> LiveCluster::encodeMessage(const sim::SendText& send) {
    using apps::Application;
    Application recipient = Application::Unknown;
    if (m_options.app == "serf") {
        recipient =
            findLabHost(send.to) != nullptr ? Application::SwimscopeOnSerf : Application::Serf;
    }
    if (auto status = apps::checkMessage(recipient, send.bytes, send.envelope); !status) {
        return base::Error{status.error()};
    }
    if (!send.envelope) {
        return send.bytes;
    }
    return findLabHost(send.host)->appNode().protocol().wrapMessage(
        send.bytes, "text/plain", std::chrono::system_clock::now());
}

base::Result<swim::Broadcast> LiveCluster::encodeBroadcast(const sim::BroadcastText& broadcast) {
    using apps::Application;
    const Application recipients =
        m_options.app == "serf" ? Application::Serf : Application::Unknown;
    if (auto status = apps::checkMessage(recipients, broadcast.bytes, broadcast.envelope);
        !status) {
        return base::Error{status.error()};
    }
    if (!broadcast.envelope) {
        return swim::Broadcast{broadcast.bytes};
    }
    apps::AppProtocol& sender = findLabHost(broadcast.host)->appNode().protocol();
    return sender.wrapBroadcast(broadcast.bytes, "text/plain", std::chrono::system_clock::now());
}

base::Status LiveCluster::dropMessage(std::uint64_t serial) {
    for (const Peer& peer : m_peers) {
        if (peer.host != nullptr && peer.host->dropMessage(serial)) {
            m_network.removeMessage(serial);
            m_journal.markPacketAction();
            return {};
        }
    }
    return makeNotInFlightError(serial);
}

base::Status LiveCluster::delayMessage(std::uint64_t serial, base::Duration by) {
    for (const Peer& peer : m_peers) {
        if (peer.host != nullptr && peer.host->delayMessage(serial, by)) {
            if (LiveMessage* flight = m_network.findMessage(serial)) {
                flight->arrival += by;
            }
            m_journal.markPacketAction();
            return {};
        }
    }
    return makeNotInFlightError(serial);
}

base::Status LiveCluster::makeNotInFlightError(std::uint64_t serial) {
    if (m_network.findMessage(serial) != nullptr) {
        return base::Error{
            base::phrase("the packet has already been delivered; add link latency to intercept "
                         "packets in a live lab")};
    }
    return base::Error{base::phrase("the packet is no longer in flight")};
}

void LiveCluster::schedule(base::Duration delay, std::function<void()> callback) {
    m_timers.after(delay, std::move(callback));
}

}  // namespace swimscope::session
