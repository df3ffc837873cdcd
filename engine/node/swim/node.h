#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "engine/common/io/state_machine.h"
#include "engine/node/swim/command.h"
#include "engine/node/swim/counters.h"
#include "engine/node/swim/delegate.h"
#include "engine/node/swim/event.h"
#include "engine/node/swim/options.h"
#include "engine/node/swim/payload_limits.h"
#include "engine/node/swim/queue_sample.h"
#include "engine/node/wire/message.h"
#include "engine/node/wire/security.h"

namespace swimscope::swim {

/// These two types are internal, and their headers are not installed with the library. Only
/// Swimscope's simulator and poller call the methods that use them.
class MemberTable;
struct SharedPools;

/// Snapshot of a node's timers and current probe, for visualization. Valid until the next input.
struct TimerSnapshot {
    /// Start of the next probe period, or nullopt if probing is disabled.
    std::optional<base::Instant> nextProbe;
    /// Target of the current probe (empty if there is none), followed by its start time and
    /// deadline.
    std::string_view probeTarget;
    base::Instant probeSentAt{};
    base::Instant probeDeadline{};
    /// Time of the next gossip round, or nullopt if no broadcasts are pending.
    std::optional<base::Instant> nextGossip;
    /// Lifeguard health score. 0 is healthy.
    std::uint32_t health = 0;
    std::uint32_t incarnation = 0;
};

/// A memberlist node as a sans-I/O state machine: membership, SWIM failure detection with
/// Lifeguard, gossip and push/pull (protocol.md sections 4 to 7). See io::StateMachine for how to
/// drive it. Not thread-safe.
class Node final : public io::StateMachine {
public:
    /// `options` must have passed validate(), and `delegate` must outlive the node. `seed`
    /// determines all random choices. Nodes on the same thread may share `pools`,
    /// which stores member data and scratch buffers, to save memory. If it is null, the node
    /// creates its own.
    Node(Options options, wire::Security security, Delegate& delegate, std::uint64_t seed,
         std::shared_ptr<SharedPools> pools = nullptr);
    ~Node() override;

    /// Marks the local node alive, emits its NodeJoined event and starts the timers.
    void start(base::Instant now);
    /// Starts as an established member with an existing member table, so no alive message is
    /// broadcast. `table` must use the node's SharedPools and list the node as alive.
    void start(base::Instant now, const MemberTable& table);
    /// Submits a command. Progress and completion are reported as CommandResult events with `id`.
    void submitCommand(base::Instant now, CommandId id, Command command);
    /// Restricts future gossip rounds to these addresses. This ensures that broadcasts queued just
    /// before a Leave command reach the same peers as the leave message.
    void restrictGossipTargets(std::vector<base::Endpoint> peers);
    /// Applies backpressure to TCP user messages. While paused, they wait in compressed form with
    /// their streams open. Pings and push/pulls continue. Call after each takeEvents(): a call with
    /// false schedules only the oldest waiting message, for the next expire().
    void setMessagesPaused(bool isPaused);
    /// Returns false while the waiting messages are at their limit. A caller that pauses messages
    /// must then accept no stream.
    bool canAcceptStream() const;
    /// Replaces the contents of `out` with the events emitted since the last call.
    void takeEvents(std::vector<Event>& out);

    /// Returns all members sorted by name, including the local node and members that are dead or
    /// have left.
    std::vector<Member> members() const;
    std::optional<Member> find(std::string_view name) const;
    /// Returns the member table without copying it. Valid until the next input.
    const MemberTable& table() const;
    /// Returns the number of alive and suspect members, including the local node.
    std::size_t liveCount() const;
    /// Returns the number of alive, suspect, dead and left members, in that order.
    std::array<std::uint64_t, 4> countByState() const;
    const Options& options() const;
    const wire::Security& security() const;
    Counters counters() const;
    bool hasLeft() const;
    TimerSnapshot timerSnapshot() const;
    PayloadLimits payloadLimits() const;
    /// Returns up to `maxEntries` queued broadcasts, each starting with its wire::MessageType.
    /// Excludes those of Delegate::broadcasts().
    QueueSample sampleQueue(std::size_t maxEntries) const;

    /// Handles an alive, suspect, dead or user message that arrived on another socket, such as that
    /// of Swimscope's poller. `body` excludes the type byte, and `from` is the original sender.
    void injectGossip(base::Instant now, const base::Endpoint& from, wire::MessageType type,
                      base::BytesView body);

    void datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) override;
    void datagramFailed(base::Instant now, const base::Endpoint& to,
                        const io::NetworkError& error) override;
    void streamOpened(base::Instant now, io::ExchangeId id) override;
    void streamAccepted(base::Instant now, io::ExchangeId id, const base::Endpoint& from) override;
    void streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) override;
    void streamPayload(base::Instant now, io::ExchangeId id,
                       const io::PayloadRef& payload) override;
    void streamPaused(base::Instant now, io::ExchangeId id) override;
    void streamEnded(base::Instant now, io::ExchangeId id) override;
    void streamFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error) override;
    void resolved(base::Instant now, io::ResolveId id, std::span<const base::Endpoint> addresses,
                  const base::LocalizedText& reason) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;
    void takeActions(std::vector<io::Action>& out) override;

    /// Prefetches the memory that the next input will use into the CPU cache, for drivers that run
    /// many nodes. Call once for each `step` below kPrefetchSteps. A step reads the memory that the
    /// previous step prefetched, so do other work between the calls. Has no observable effect.
    void prefetch(std::size_t step, bool forTimer) const;
    static constexpr std::size_t kPrefetchSteps = 2;

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::swim
