#include "engine/session/live/member_host.h"

#include <algorithm>
#include <stdexcept>
#include <utility>
#include <vector>

#include "engine/base/reuse.h"
#include "engine/net/bound_socket.h"
#include "engine/session/limits.h"
#include "engine/swim/member_table.h"

namespace swimscope::session {

MemberHost::MemberHost(net::Loop& loop, std::unique_ptr<net::Sockets> sockets,
                       swim::Options options, wire::Security security,
                       std::unique_ptr<dialect::Dialect> dialect, std::uint64_t seed,
                       Callbacks callbacks, const std::string& resolvConf)
    : m_loop(loop),
      m_callbacks(std::move(callbacks)),
      m_dialectNode(std::move(options), std::move(security), std::move(dialect), seed),
      m_udpSocket(sockets->bound().front().udp.native_handle()),
      m_driver(
          loop, std::move(sockets), m_dialectNode, [this](base::Instant now) { drain(now); },
          resolvConf) {}

MemberHost::~MemberHost() = default;

void MemberHost::start() {
    m_dialectNode.start(m_loop.now());
    m_driver.start();
}

base::Status MemberHost::answerWhileBusy() {
    const swim::Node& node = std::as_const(m_dialectNode).node();
    if (m_standIn) {
        m_standIn->learn(node.security());
        return {};
    }
    try {
        m_standIn = std::make_unique<PingStandIn>(
            m_loop, m_udpSocket,
            PingStandIn::Node{node.options().name, node.options().requireNodeNames},
            node.security(), [this](const base::Endpoint& from, base::BytesView bytes) {
                m_dialectNode.datagram(m_loop.now(), from, bytes);
                m_driver.flush();
            });
    } catch (const std::runtime_error& error) {
        if (!std::exchange(m_standInFailed, true)) {
            return base::Error{
                base::sentence("Cannot start the thread that answers pings under load: {0}",
                               std::string(error.what()))};
        }
    }
    return {};
}

base::Duration MemberHost::restUntilTick() {
    const swim::Node& node = std::as_const(m_dialectNode).node();
    const auto probe = node.clockwork().nextProbe;
    if (!probe || node.options().probeInterval % kTrafficInterval != base::Duration::zero()) {
        return kTrafficInterval;
    }
    base::Duration pause = (*probe - kTickBeforeProbe - m_loop.now()) % kTrafficInterval;
    while (pause < kTrafficInterval / 10) {
        pause += kTrafficInterval;
    }
    if (m_standIn && node.table().size() <= kSmallCluster) {
        m_standIn->rest(pause + kEngineLate);
    }
    return pause;
}

void MemberHost::joinSeeds(std::vector<std::string> seeds) {
    m_seeds = SeedRetry(std::move(seeds));
    askSeeds();
}

void MemberHost::stopJoining() {
    m_seeds.answered();
}

void MemberHost::command(swim::CommandId id, swim::Command command) {
    m_dialectNode.command(m_loop.now(), id, std::move(command));
    m_driver.flush();
}

/// Nothing from whom our node holds dead or does not know: the watcher looks for those too, and a
/// word of theirs would join two clusters that nobody meant to join.
void MemberHost::overhear(const watch::GossipMessage& message) {
    const swim::MemberTable& table = std::as_const(m_dialectNode).node().table();
    const bool isLiving =
        std::any_of(table.order().begin(), table.order().end(), [&](swim::Slot row) {
            return (table.state(row) == swim::State::Alive ||
                    table.state(row) == swim::State::Suspect) &&
                   table.identity(row).address().reaches(message.from);
        });
    if (!isLiving) {
        return;
    }
    m_dialectNode.overhear(m_loop.now(), message.from, message.type, message.body);
    m_driver.flush();
}

void MemberHost::drain(base::Instant now) {
    m_dialectNode.takeEvents(m_events);
    for (dialect::DialectNode::AnyEvent& event : m_events) {
        const auto* said = std::get_if<swim::Event>(&event);
        const auto* outcome = said ? std::get_if<swim::Outcome>(said) : nullptr;
        const auto* exchange = said ? std::get_if<swim::PushPullDone>(said) : nullptr;
        m_metItself = m_metItself || (exchange && m_driver.dials(exchange->peer));
        if (outcome && outcome->id == kSeedJoin) {
            seedsOutcome(*outcome);
        } else {
            m_callbacks.onEvent(now, std::move(event));
        }
    }
    base::clearForReuse(m_events);
}

void MemberHost::askSeeds() {
    if (m_seeds.wanted()) {
        m_metItself = false;
        command(kSeedJoin, swim::Join{m_seeds.seeds()});
    }
}

bool MemberHost::metOnlyItself() const {
    const auto alive = m_dialectNode.node().census()[static_cast<std::size_t>(swim::State::Alive)];
    return m_metItself && alive <= 1;
}

void MemberHost::seedsOutcome(const swim::Outcome& outcome) {
    if (!outcome.final || !m_seeds.wanted()) {
        return;
    }
    const bool alone = outcome.ok && metOnlyItself();
    if (outcome.ok && !alone) {
        m_seeds.answered();
        m_callbacks.onSeeds(/*problem=*/false, outcome.text);
        return;
    }
    m_callbacks.onSeeds(/*problem=*/true,
                        alone ? base::Words(base::sentence("no seed could be joined: {0}",
                                                           base::sentence("it is our own address")))
                              : outcome.text);
    m_loop.after(m_seeds.failed(), [weak = std::weak_ptr<MemberHost*>(m_self)] {
        if (const auto alive = weak.lock()) {
            (*alive)->askSeeds();
        }
    });
}

}  // namespace swimscope::session
