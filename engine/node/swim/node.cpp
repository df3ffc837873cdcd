#include "engine/node/swim/node.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/prefetch.h"
#include "engine/node/swim/command_handler.h"
#include "engine/node/swim/gossip/broadcast_tickets.h"
#include "engine/node/swim/gossip/gossip.h"
#include "engine/node/swim/membership/state_updater.h"
#include "engine/node/swim/node_core.h"
#include "engine/node/swim/packet_handler.h"
#include "engine/node/swim/probe/prober.h"
#include "engine/node/swim/stream/exchange_manager.h"
#include "engine/node/swim/stream/join_manager.h"
#include "engine/node/swim/stream/push_pull_scheduler.h"
#include "engine/node/swim/stream/state_exchange.h"

namespace swimscope::swim {

namespace {

constexpr std::size_t kCacheLine = 64;

}  // namespace

/// Owns the node's components and routes each input to the responsible one.
class Node::Impl final : public ExchangeListener {
public:
    Impl(Options options, wire::Security security, Delegate& delegate, std::uint64_t seed,
         std::shared_ptr<SharedPools> pools)
        : core(std::move(options), std::move(security), delegate, seed, std::move(pools)) {}

    void start(base::Instant now);
    void start(base::Instant now, const MemberTable& table);
    void submitCommand(base::Instant now, CommandId id, Command command);
    void expire(base::Instant now);
    std::optional<base::Instant> deadline() const;
    TimerSnapshot timerSnapshot() const;
    void prefetch(std::size_t step, bool forTimer) const;

    /// Sets the current time, runs `handle` and then updates the gossip schedule.
    template <typename Handle>
    void handleInput(base::Instant now, Handle handle) {
        core.now = now;
        if (core.options.peerFilter) {
            core.options.peerFilter->setTime(now);
        }
        handle();
        gossip.updateSchedule();
    }

    void onPingAcked(std::uint32_t seqNo) override { prober.handleStreamAck(seqNo); }
    void onJoinSucceeded(std::uint64_t join, std::size_t nodes) override {
        joins.handleSuccess(join, nodes);
    }
    void onJoinFailed(std::uint64_t join, base::Error reason) override {
        joins.handleFailure(join, std::move(reason));
    }

    NodeCore core;
    BroadcastTickets tickets{core};
    Gossip gossip{core, tickets};
    StateUpdater updater{core, gossip};
    StateExchange state{core, updater};
    ExchangeManager exchanges{core, state, *this};
    PushPullScheduler pushPulls{core, exchanges};
    JoinManager joins{core, exchanges};
    Prober prober{core, gossip, updater, exchanges};
    PacketHandler packets{core, gossip, updater, prober};
    CommandHandler commands{core, {tickets, gossip, updater, exchanges, joins, prober, pushPulls}};

private:
    void startTimers();
    void handleTimer(const TimerKey& key);
};

void Node::Impl::start(base::Instant now) {
    if (core.started) {
        return;
    }
    core.started = true;
    core.now = now;
    const base::Bytes meta = core.loadLocalMeta();
    const auto vsn = core.options.versions.bytes();
    // Peers ignore incarnation 0, which follows a wraparound.
    core.incarnation = std::max<std::uint32_t>(core.options.previousIncarnation + 1, 1);
    updater.handleAlive(AliveUpdate{core.incarnation, core.options.name, core.options.advertise.ip,
                                    core.options.advertise.port, meta, vsn, /*bootstrap=*/true},
                        core.options.advertise);
    startTimers();
}

void Node::Impl::start(base::Instant now, const MemberTable& table) {
    if (core.started) {
        return;
    }
    core.started = true;
    core.now = now;
    core.table = MemberTable(table);
    core.self = core.table.find(core.options.name);
    core.incarnation = core.table.incarnation(core.self);
    core.emit(NodeJoined{core.table.member(core.self)});
    startTimers();
}

void Node::Impl::startTimers() {
    prober.start();
    gossip.start();
    pushPulls.start();
    gossip.updateSchedule();
}

void Node::Impl::submitCommand(base::Instant now, CommandId id, Command command) {
    if (!core.started) {
        core.emitFailure(id, {base::phrase("the node has not been started")});
        return;
    }
    handleInput(now, [&] { commands.handle(id, std::move(command)); });
}

void Node::Impl::expire(base::Instant now) {
    if (!core.started) {
        return;
    }
    // Update the gossip schedule first, because the delegate may have queued broadcasts since the
    // last input.
    gossip.updateSchedule();
    handleInput(now, [&] {
        while (const auto key = core.timers.takeDue(now)) {
            handleTimer(*key);
        }
        gossip.expire();
    });
}

void Node::Impl::handleTimer(const TimerKey& key) {
    switch (key.kind) {
        case TimerKind::ProbeTick:
            prober.tick();
            return;
        case TimerKind::ProbeTimeout:
            prober.probeIndirectly();
            return;
        case TimerKind::ProbeDeadline:
            prober.handleDeadline();
            return;
        case TimerKind::PushPullStagger:
            pushPulls.scheduleNext();
            return;
        case TimerKind::PushPull:
            pushPulls.runPeriodic();
            return;
        case TimerKind::Suspicion:
            updater.handleSuspicionTimeout(static_cast<Slot>(key.id));
            return;
        case TimerKind::Relay:
            prober.handleRelayTimeout(static_cast<std::uint32_t>(key.id));
            return;
        case TimerKind::AppPing:
            prober.handlePingTimeout(static_cast<std::uint32_t>(key.id));
            return;
        case TimerKind::Exchange:
            exchanges.handleTimeout(io::ExchangeId{key.id});
            return;
        case TimerKind::DeferredMessage:
            exchanges.deliverDeferred();
            return;
        case TimerKind::Ticket:
            tickets.handleTimeout(key.id);
            return;
    }
}

std::optional<base::Instant> Node::Impl::deadline() const {
    if (!core.started) {
        return std::nullopt;
    }
    const std::optional<base::Instant> timer = core.timers.nextDeadline();
    const std::optional<base::Instant> round = gossip.deadline();
    return round && (!timer || *round < *timer) ? round : timer;
}

void Node::Impl::prefetch(std::size_t step, bool forTimer) const {
    if (step == 0) {
        const char* bytes = reinterpret_cast<const char*>(this);
        for (std::size_t offset = 0; offset < sizeof(Impl); offset += kCacheLine) {
            base::prefetch(bytes + offset);
        }
        return;
    }
    core.table.prefetch();
    if (forTimer) {
        gossip.prefetch();
    }
}

TimerSnapshot Node::Impl::timerSnapshot() const {
    TimerSnapshot snapshot;
    if (core.options.probeInterval > base::Duration{} && core.started) {
        snapshot.nextProbe = prober.nextTick();
    }
    if (const auto& probe = prober.probe()) {
        snapshot.probeTarget = probe->targetName();
        snapshot.probeSentAt = probe->sentAt();
        snapshot.probeDeadline = probe->deadline();
    }
    snapshot.nextGossip = gossip.nextRound();
    snapshot.health = core.awareness.score();
    snapshot.incarnation = core.incarnation;
    return snapshot;
}

Node::Node(Options options, wire::Security security, Delegate& delegate, std::uint64_t seed,
           std::shared_ptr<SharedPools> pools)
    : m_impl(std::make_unique<Impl>(std::move(options), std::move(security), delegate, seed,
                                    std::move(pools))) {}

Node::~Node() = default;

void Node::start(base::Instant now) {
    m_impl->start(now);
}

void Node::start(base::Instant now, const MemberTable& table) {
    m_impl->start(now, table);
}

void Node::submitCommand(base::Instant now, CommandId id, Command command) {
    m_impl->submitCommand(now, id, std::move(command));
}

void Node::restrictGossipTargets(std::vector<base::Endpoint> peers) {
    m_impl->gossip.restrictGossipTargets(std::move(peers));
}

void Node::setMessagesPaused(bool isPaused) {
    m_impl->exchanges.setMessagesPaused(isPaused);
}

bool Node::canAcceptStream() const {
    return m_impl->exchanges.canAcceptStream();
}

void Node::takeEvents(std::vector<Event>& out) {
    out = std::exchange(m_impl->core.events, {});
}

void Node::takeActions(std::vector<io::Action>& out) {
    out.clear();
    out.swap(m_impl->core.actions);
}

std::vector<Member> Node::members() const {
    std::vector<Member> members;
    members.reserve(m_impl->core.table.size());
    m_impl->core.table.forEach(
        [&](Slot row) { members.push_back(m_impl->core.table.member(row)); });
    std::sort(members.begin(), members.end(),
              [](const Member& a, const Member& b) { return a.name() < b.name(); });
    return members;
}

std::optional<Member> Node::find(std::string_view name) const {
    const Slot row = m_impl->core.table.find(name);
    return row == MemberTable::kNone ? std::nullopt : std::optional(m_impl->core.table.member(row));
}

const MemberTable& Node::table() const {
    return m_impl->core.table;
}

std::array<std::uint64_t, 4> Node::countByState() const {
    const MemberTable& table = m_impl->core.table;
    return {table.count(State::Alive), table.count(State::Suspect), table.count(State::Dead),
            table.count(State::Left)};
}

std::size_t Node::liveCount() const {
    return m_impl->core.table.liveCount();
}
const Options& Node::options() const {
    return m_impl->core.options;
}
const wire::Security& Node::security() const {
    return m_impl->core.security;
}
Counters Node::counters() const {
    Counters counters = m_impl->core.counters;
    counters.queued = m_impl->gossip.queueLength();
    counters.health = m_impl->core.awareness.score();
    return counters;
}
TimerSnapshot Node::timerSnapshot() const {
    return m_impl->timerSnapshot();
}
PayloadLimits Node::payloadLimits() const {
    return m_impl->commands.payloadLimits();
}
QueueSample Node::sampleQueue(std::size_t maxEntries) const {
    return m_impl->gossip.sampleQueue(maxEntries);
}
bool Node::hasLeft() const {
    return m_impl->core.hasLeft;
}

void Node::prefetch(std::size_t step, bool forTimer) const {
    m_impl->prefetch(step, forTimer);
}

void Node::injectGossip(base::Instant now, const base::Endpoint& from, wire::MessageType type,
                        base::BytesView body) {
    if (m_impl->core.started) {
        m_impl->handleInput(now, [&] {
            m_impl->core.source = from;
            m_impl->packets.dispatch(type, body);
        });
    }
}
void Node::datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) {
    if (m_impl->core.started) {
        m_impl->handleInput(now, [&] { m_impl->packets.handlePacket(from, bytes); });
    }
}
void Node::datagramFailed(base::Instant now, const base::Endpoint& to,
                          const io::NetworkError& error) {
    if (m_impl->core.started) {
        m_impl->handleInput(now, [&] { m_impl->prober.handleSendFailure(to, error); });
    }
}
void Node::streamOpened(base::Instant now, io::ExchangeId id) {
    m_impl->handleInput(now, [&] { m_impl->exchanges.handleOpened(id); });
}
void Node::streamAccepted(base::Instant now, io::ExchangeId id, const base::Endpoint& from) {
    m_impl->handleInput(now, [&] { m_impl->exchanges.handleAccepted(id, from); });
}
void Node::streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) {
    m_impl->handleInput(now, [&] { m_impl->exchanges.handleData(id, bytes); });
}
void Node::streamPayload(base::Instant now, io::ExchangeId id, const io::PayloadRef& payload) {
    m_impl->handleInput(now, [&] { m_impl->exchanges.handlePayload(id, payload); });
}
void Node::streamPaused(base::Instant now, io::ExchangeId id) {
    m_impl->handleInput(now, [&] { m_impl->exchanges.suspendTimeout(id); });
}
void Node::streamEnded(base::Instant now, io::ExchangeId id) {
    m_impl->handleInput(now, [&] { m_impl->exchanges.handleStreamEnded(id); });
}
void Node::streamFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error) {
    m_impl->handleInput(now, [&] { m_impl->exchanges.handleNetworkError(id, error); });
}
void Node::resolved(base::Instant now, io::ResolveId id, std::span<const base::Endpoint> addresses,
                    const base::LocalizedText& reason) {
    m_impl->handleInput(now, [&] { m_impl->joins.handleResolved(id, addresses, reason); });
}
void Node::expire(base::Instant now) {
    m_impl->expire(now);
}
std::optional<base::Instant> Node::deadline() const {
    return m_impl->deadline();
}

}  // namespace swimscope::swim
