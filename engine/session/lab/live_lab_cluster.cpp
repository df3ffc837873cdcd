#include "engine/session/lab/live_lab_cluster.h"

#include <algorithm>
#include <utility>

#include "engine/session/entropy.h"
#include "engine/session/limits.h"
#include "engine/session/settings.h"
#include "engine/sim/limits.h"

namespace swimscope::session {

namespace {

/// Returns the member that an event refers to, or null if the event has none.
const swim::Member* eventMember(const swim::Event& event) {
    return std::visit(
        [](const auto& item) -> const swim::Member* {
            if constexpr (requires { item.member; }) {
                return &item.member;
            } else {
                return nullptr;
            }
        },
        event);
}

}  // namespace

LiveCluster::LiveCluster(net::Loop& loop, LiveClusterOptions options, EventHandler handler)
    : m_loop(loop),
      m_options(std::move(options)),
      m_onEvent(std::move(handler)),
      m_network(m_options.cluster.link, randomSeed(),
                [this](const base::Endpoint& from) {
                    return std::any_of(m_peers.begin(), m_peers.end(), [&](const Peer& peer) {
                        return peer.host != nullptr && peer.host->hasOutboundConnection(from);
                    });
                }),
      m_nextPort(m_options.address.isLoopback() ? kLivePort : kDefaultPort) {}

LiveCluster::~LiveCluster() = default;

base::Status LiveCluster::bind() {
    for (std::size_t i = 0; i < m_options.cluster.nodes; ++i) {
        if (const auto added = addHost({}, {}); !added) {
            return base::Error{added.error()};
        }
    }
    return {};
}

/// Binds the next free port, so that a host that restarts with a new address never gets its old
/// one.
base::Status LiveCluster::bindFreePort(LiveHost& host) {
    bool bound = false;
    for (int i = 0; !bound && i < kLivePortTries; ++i) {
        bound = static_cast<bool>(host.bind({m_options.address, m_nextPort++}));
    }
    base::Status status = bound ? base::Status() : host.bind({m_options.address, 0});
    if (status) {
        m_network.attach(host.id(), host.address(), /*external=*/false);
    }
    return status;
}

void LiveCluster::start() {
    m_joining = m_peers.size() - 1;
    for (sim::HostId id = 1; id <= m_peers.size(); ++id) {
        boot(id);
        if (id > 1) {
            sendCommand(id, swim::Join{{addressOf(1).toString()}}, sim::kInternalJoinId);
        }
    }
}

void LiveCluster::close() {
    m_timers.cancel();
    for (const Peer& peer : m_peers) {
        if (peer.host != nullptr) {
            peer.host->kill();
        }
    }
}

const swim::Node* LiveCluster::node(sim::HostId id) const {
    const LiveHost* host = findLabHost(id);
    return host != nullptr && host->isRunning() ? &host->node() : nullptr;
}

const base::Endpoint& LiveCluster::addressOf(sim::HostId id) const {
    const Peer& peer = m_peers[sim::indexOf(id)];
    return peer.host != nullptr ? peer.host->address() : peer.address;
}

bool LiveCluster::isDelayed(sim::HostId id) const {
    const LiveHost* host = findLabHost(id);
    return host != nullptr && (host->isSlow() || host->isBlocked());
}

std::uint64_t LiveCluster::datagramsLost(sim::HostId id) const {
    return findLabHost(id) != nullptr ? findLabHost(id)->datagramsLost() : 0;
}

void LiveCluster::forEachMessage(const std::function<void(const sim::MessageView&)>& visit) const {
    for (const LiveMessage& flight : m_network.messagesInFlight(m_loop.now())) {
        visit({flight.serial, flight.kind, flight.from, flight.to, flight.sent, flight.arrival,
               flight.size, flight.bytes});
    }
}

void LiveCluster::onEvent(sim::HostId id, base::Instant now, apps::AppNode::AnyEvent event) {
    if (const auto* swimEvent = std::get_if<swim::Event>(&event)) {
        const auto* result = std::get_if<swim::CommandResult>(swimEvent);
        if (result != nullptr && result->id >= sim::kInternalCommandId) {
            return onInternalCommandResult(id, *result);
        }
        onSwimEvent(id, now, *swimEvent);
    }
    m_onEvent(id, std::move(event));
}

void LiveCluster::onSwimEvent(sim::HostId id, base::Instant now, const swim::Event& event) {
    ++m_events;
    if (const swim::Member* member = eventMember(event)) {
        trackMember(*member);
    }
    const auto* died = std::get_if<swim::NodeDied>(&event);
    const sim::HostId dead = died == nullptr ? sim::kNoHost : m_truth.find(died->member.name());
    // Leave the death of an external node (a user program that joined the lab) out of the
    // statistics. The lab does not know whether that node really failed, so it cannot classify the
    // detection as true or false.
    if (dead == sim::kNoHost || findLabHost(dead) != nullptr) {
        m_statistics.handleEvent(m_truth, now, event);
    }
    m_journal.handleEvent(id, event);
}

/// Registers a member that the lab did not start as an external node (a user program that joined
/// the lab), and tracks its address.
void LiveCluster::trackMember(const swim::Member& member) {
    sim::HostId id = m_truth.find(member.name());
    if (id == sim::kNoHost) {
        if (m_peers.size() >= kMaxLiveNodes + kMaxExternalNodes) {
            return;
        }
        id = m_truth.add(std::string(member.name()));
        m_truth.host(id).markStarted();
        m_truth.host(id).external = true;
        m_peers.push_back({nullptr, {}});
        m_journal.handleHostStarted(id);
    }
    Peer& peer = m_peers[sim::indexOf(id)];
    if (peer.host == nullptr && peer.address != member.identity->address()) {
        peer.address = member.identity->address();
        m_network.attach(id, peer.address, /*external=*/true);
    }
}

void LiveCluster::onInternalCommandResult(sim::HostId id, const swim::CommandResult& result) {
    const std::uint32_t generation = findLabHost(id)->generation();
    if (result.id == sim::kInternalLeaveId && result.final) {
        const base::Instant deadline = m_loop.now() + kExitDrain;
        schedule(kExitPoll,
                 [this, id, generation, deadline] { stopAfterLeave(id, generation, deadline); });
    }
    if (result.id != sim::kInternalJoinId || !result.final) {
        return;
    }
    if (result.ok) {
        return onInitialJoin();
    }
    schedule(sim::kJoinRetry, [this, id, generation] {
        const LiveHost& joiner = *findLabHost(id);
        if (m_truth.host(id).isActive() && joiner.generation() == generation &&
            !joiner.isPaused()) {
            joinAnyPeer(id);
        }
    });
}

/// Counts a completed initial join. Once all nodes have joined the first node, each of them joins
/// it a second time. Otherwise nodes that joined simultaneously might not learn of each other until
/// the next push/pull.
void LiveCluster::onInitialJoin() {
    if (m_joining == 0 || --m_joining > 0) {
        return;
    }
    for (std::size_t i = 1; i < m_peers.size(); ++i) {
        const auto id = static_cast<sim::HostId>(i + 1);
        if (const LiveHost* host = findLabHost(id); host != nullptr && host->isRunning()) {
            sendCommand(id, swim::Join{{addressOf(1).toString()}}, sim::kInternalCommandId);
        }
    }
}

/// Stops the node once its leave messages have been sent, or at the deadline.
void LiveCluster::stopAfterLeave(sim::HostId id, std::uint32_t generation, base::Instant deadline) {
    const LiveHost& host = *findLabHost(id);
    if (!host.isRunning() || host.generation() != generation) {
        return;
    }
    if (host.isFlushed() || m_loop.now() >= deadline) {
        return terminate(id);
    }
    schedule(kExitPoll,
             [this, id, generation, deadline] { stopAfterLeave(id, generation, deadline); });
}

}  // namespace swimscope::session
