#include "engine/session/live/local_node_host.h"

#include <algorithm>
#include <stdexcept>
#include <utility>
#include <vector>

#include "engine/base/reuse.h"
#include "engine/net/bound_socket.h"
#include "engine/session/limits.h"
#include "engine/swim/membership/member_table.h"

namespace swimscope::session {

LocalNodeHost::LocalNodeHost(net::Loop& loop, std::unique_ptr<net::Sockets> sockets,
                             swim::Options options, wire::Security security,
                             std::unique_ptr<apps::AppProtocol> app, std::uint64_t seed,
                             Callbacks callbacks, const std::string& resolvConf)
    : m_loop(loop),
      m_callbacks(std::move(callbacks)),
      m_appNode(std::move(options), std::move(security), std::move(app), seed),
      m_udpSocket(sockets->boundSockets().front().udp.native_handle()),
      m_driver(
          loop, std::move(sockets), m_appNode, [this](base::Instant now) { drainEvents(now); },
          resolvConf) {}

LocalNodeHost::~LocalNodeHost() = default;

void LocalNodeHost::start() {
    m_appNode.start(m_loop.now());
    m_driver.start();
}

base::Status LocalNodeHost::startFallbackResponder() {
    const swim::Node& node = std::as_const(m_appNode).node();
    if (m_fallback) {
        m_fallback->setSecurity(node.security());
        return {};
    }
    try {
        m_fallback = std::make_unique<FallbackPingResponder>(
            m_loop, m_udpSocket,
            FallbackPingResponder::Node{node.options().name, node.options().requireNodeNames},
            node.security(), [this](const base::Endpoint& from, base::BytesView bytes) {
                m_appNode.datagram(m_loop.now(), from, bytes);
                m_driver.flush();
            });
    } catch (const std::runtime_error& error) {
        if (!std::exchange(m_fallbackFailed, true)) {
            return base::Error{
                base::phrase("Cannot start the thread that responds to pings under load: {0}",
                             std::string(error.what()))};
        }
    }
    return {};
}

base::Duration LocalNodeHost::prepareNextTick() {
    const swim::Node& node = std::as_const(m_appNode).node();
    const auto probe = node.timerSnapshot().nextProbe;
    if (!probe || node.options().probeInterval % kTickInterval != base::Duration::zero()) {
        return kTickInterval;
    }
    base::Duration pause = (*probe - kTickBeforeProbe - m_loop.now()) % kTickInterval;
    while (pause < kTickInterval / 10) {
        pause += kTickInterval;
    }
    if (m_fallback && node.table().size() <= kSmallCluster) {
        m_fallback->sleepFor(pause + kEngineStallThreshold);
    }
    return pause;
}

void LocalNodeHost::joinSeeds(std::vector<std::string> seeds) {
    m_seeds = SeedRetry(std::move(seeds));
    contactSeeds();
}

void LocalNodeHost::stopJoining() {
    m_seeds.markAnswered();
}

void LocalNodeHost::submitCommand(swim::CommandId id, swim::Command command) {
    m_appNode.submitCommand(m_loop.now(), id, std::move(command));
    m_driver.flush();
}

/// Passes gossip that the poller received to the local node, unless the sender is dead or unknown
/// to the local node. The poller contacts such nodes too, and their gossip could merge two clusters
/// by accident.
void LocalNodeHost::injectGossip(const poller::GossipMessage& message) {
    const swim::MemberTable& table = std::as_const(m_appNode).node().table();
    const bool isLive =
        std::any_of(table.probeOrder().begin(), table.probeOrder().end(), [&](swim::Slot row) {
            return (table.state(row) == swim::State::Alive ||
                    table.state(row) == swim::State::Suspect) &&
                   table.identity(row).address().isSameAddress(message.from);
        });
    if (!isLive) {
        return;
    }
    m_appNode.injectGossip(m_loop.now(), message.from, message.type, message.body);
    m_driver.flush();
}

void LocalNodeHost::drainEvents(base::Instant now) {
    m_appNode.takeEvents(m_events);
    for (apps::AppNode::AnyEvent& event : m_events) {
        const auto* swimEvent = std::get_if<swim::Event>(&event);
        const auto* result = swimEvent ? std::get_if<swim::CommandResult>(swimEvent) : nullptr;
        const auto* exchange = swimEvent ? std::get_if<swim::PushPullDone>(swimEvent) : nullptr;
        m_dialedSelf = m_dialedSelf || (exchange && m_driver.hasOutboundStream(exchange->peer));
        if (result && result->id == kSeedJoin) {
            handleSeedResult(*result);
        } else {
            m_callbacks.onEvent(now, std::move(event));
        }
    }
    base::clearForReuse(m_events);
}

void LocalNodeHost::contactSeeds() {
    if (m_seeds.shouldRetry()) {
        m_dialedSelf = false;
        submitCommand(kSeedJoin, swim::Join{m_seeds.seeds()});
    }
}

bool LocalNodeHost::hasJoinedOnlySelf() const {
    const auto alive =
        m_appNode.node().countByState()[static_cast<std::size_t>(swim::State::Alive)];
    return m_dialedSelf && alive <= 1;
}

void LocalNodeHost::handleSeedResult(const swim::CommandResult& result) {
    if (!result.final || !m_seeds.shouldRetry()) {
        return;
    }
    const bool onlySelf = result.ok && hasJoinedOnlySelf();
    if (result.ok && !onlySelf) {
        m_seeds.markAnswered();
        m_callbacks.onSeedResult(/*problem=*/false, result.text);
        return;
    }
    m_callbacks.onSeedResult(
        /*problem=*/true, onlySelf ? base::LocalizedText(base::phrase(
                                         "Cannot join any seed: {0}",
                                         base::phrase("the address belongs to the local node")))
                                   : result.text);
    m_loop.after(m_seeds.nextDelay(), [weak = std::weak_ptr<LocalNodeHost*>(m_self)] {
        if (const auto alive = weak.lock()) {
            (*alive)->contactSeeds();
        }
    });
}

}  // namespace swimscope::session
