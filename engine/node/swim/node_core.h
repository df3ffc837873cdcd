#pragma once

#include <compare>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "engine/common/base/random.h"
#include "engine/common/base/time.h"
#include "engine/common/io/action.h"
#include "engine/common/io/failure.h"
#include "engine/common/io/timer_table.h"
#include "engine/node/swim/command.h"
#include "engine/node/swim/counters.h"
#include "engine/node/swim/delegate.h"
#include "engine/node/swim/event.h"
#include "engine/node/swim/membership/member_table.h"
#include "engine/node/swim/options.h"
#include "engine/node/swim/peer_filter.h"
#include "engine/node/swim/probe/awareness.h"
#include "engine/node/wire/security.h"

namespace swimscope::swim {

/// Timer types of all node components. They share one table, so that timers with equal deadlines
/// fire in the order in which they were set.
enum class TimerKind : std::uint8_t {
    ProbeTick,
    ProbeTimeout,
    ProbeDeadline,
    PushPullStagger,
    PushPull,
    Suspicion,
    Relay,
    AppPing,
    Exchange,
    DeferredMessage,
    Ticket,
};
struct TimerKey {
    TimerKind kind{};
    std::uint64_t id = 0;
    auto operator<=>(const TimerKey&) const = default;
};

/// State shared by the components of a node: options, member table, timers and the outgoing events
/// and actions. Node dispatches each input to a component:
///
/// - PacketHandler and CommandHandler dispatch packets and commands.
/// - StateUpdater applies alive, suspect and dead messages to the member table.
/// - Prober detects failures. Gossip sends packets and piggybacks broadcasts on them.
/// - ExchangeManager owns the TCP streams. JoinManager and PushPullScheduler start push/pulls, and
///   StateExchange merges their results.
struct NodeCore {
    NodeCore(Options nodeOptions, wire::Security nodeSecurity, Delegate& nodeDelegate,
             std::uint64_t seed, std::shared_ptr<SharedPools> pools);

    bool isSelf(std::string_view name) const { return name == options.name; }
    bool hasLivePeers() const;
    /// Returns the port to use for a peer. This is normally `requested`. The bind port is used
    /// instead if `requested` is 0 or the protocol version does not support ports.
    std::uint16_t effectivePort(std::uint16_t requested) const {
        return requested == 0 || options.versions.pCur < 2 ? options.bindPort : requested;
    }
    /// Returns the delegate's metadata, truncated to the protocol limit.
    base::Bytes loadLocalMeta();

    void emit(Event event) { events.push_back(std::move(event)); }
    /// Counts and reports rejected input.
    void emitRejection(const base::Endpoint& from, base::LocalizedText reason);
    /// Reports an error with the same event, but does not count a rejected message.
    void emitError(const base::Endpoint& peer, base::LocalizedText reason);
    void emitSuccess(CommandId id, base::LocalizedText text,
                     std::optional<base::Duration> elapsed = std::nullopt);
    /// Fails a command. `text` is the whole sentence, which defaults to the text of `cause`.
    void emitFailure(CommandId id, base::Error cause, base::LocalizedText text = {},
                     std::optional<base::Duration> elapsed = std::nullopt);
    /// Fails a command that sends to `node`.
    void emitSendFailure(CommandId id, std::string_view node, base::Error cause);
    void applyHealthDelta(std::int64_t delta);

    /// Returns false if Options::contacts refuses the address. Any packet or stream can carry any
    /// known name, so only responders are contacted once a name has had control characters.
    bool canContact(const base::Endpoint& to) const;
    bool canContactRow(Slot row) const {
        return !options.contacts || canContact(table.identity(row).address());
    }
    bool canGossipTo(const base::Endpoint& peer) const {
        return !options.peerFilter || options.peerFilter->canGossipTo(peer);
    }
    bool canGossipToRow(Slot row) const {
        return !options.peerFilter || canGossipTo(table.identity(row).address());
    }
    /// Returns true for an alive peer that may be chosen for a push/pull or an indirect probe.
    bool isEligiblePeer(Slot row) const;
    bool withholdsMemberList() const {
        return options.peerFilter && options.peerFilter->withholdsMemberList();
    }
    bool canAnswer(const wire::Ping& ping) const {
        return ping.sourceAddr.empty() || !options.peerFilter ||
               options.peerFilter->isAnsweringProbes();
    }
    /// Records a name from a peer that the node may send on.
    void recordName(std::string_view name);
    /// Records that the last packet was a valid ping or ack.
    void recordResponder();

    /// Returns `requested` if set, or else the address of the named member. Fails the command and
    /// returns nullopt if the member is unknown or the address is unusable.
    std::optional<base::Endpoint> resolveTarget(CommandId id, std::string_view node,
                                                const std::optional<base::Endpoint>& requested);
    /// Returns a random delay within `interval`, so that nodes started together do not synchronize.
    base::Duration randomStagger(base::Duration interval);

    std::uint32_t nextSeqNo() { return ++seqNo; }
    wire::NonceGenerator nonces() { return {options.nonceSource, random}; }

    Options options;
    wire::Security security;
    MemberTable table;
    Delegate& delegate;
    base::Random random;
    Awareness awareness;
    /// The buffers belong to the SharedPools object. The reference stays valid because `table` has
    /// a shared pointer to that object.
    ScratchBuffers& buffers;
    io::TimerTable<TimerKey> timers;
    Counters counters;
    std::vector<Event> events;
    std::vector<io::Action> actions;

    /// Time of the input being handled.
    base::Instant now{};
    /// Source address of the last packet.
    base::Endpoint source;
    /// Row of the local node. It is kNone before the node starts, and again after the node has left
    /// and its row has been reaped.
    Slot self = MemberTable::kNone;
    std::uint32_t incarnation = 0;
    std::uint32_t seqNo = 0;
    bool started = false;
    bool hasLeft = false;
    bool hasUnsafeName = false;
};

/// Returns the address to send to for a member, with mapped IPv4 converted to plain IPv4.
inline base::Endpoint destinationAddress(const Identity& identity) {
    return {identity.address().ip.unmapped(), identity.port()};
}

}  // namespace swimscope::swim
