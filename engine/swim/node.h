#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "engine/io/state_machine.h"
#include "engine/swim/command.h"
#include "engine/swim/counters.h"
#include "engine/swim/delegate.h"
#include "engine/swim/event.h"
#include "engine/swim/options.h"
#include "engine/swim/payload_limits.h"
#include "engine/wire/message.h"
#include "engine/wire/security.h"

namespace swimscope::swim {

/// These two are not installed: what takes or gives them serves Swimscope's own simulator and
/// watcher.
class MemberTable;
struct SharedPools;

/// What a node is about to do, for whoever draws it; borrowed until the next input.
struct TimerSnapshot {
    /// The next probe period begins; nothing when the node does not probe.
    std::optional<base::Instant> nextProbe;
    /// Whom the present probe is about, empty without one; since when, and when it counts as
    /// failed.
    std::string_view probeTarget;
    base::Instant probeSentAt{};
    base::Instant probeDeadline{};
    /// The next round of gossip; nothing while there is no news.
    std::optional<base::Instant> nextGossip;
    /// 0 is healthy.
    std::uint32_t health = 0;
    std::uint32_t incarnation = 0;
};

/// One memberlist member as a machine: membership, SWIM failure detector with Lifeguard, gossip,
/// push/pull. See io::StateMachine for how it is driven; protocol.md sections 4 to 7 are its rules.
/// It is one class because a member's inputs, from packets to commands, act on one state.
class Node final : public io::StateMachine {
public:
    /// `options` must have passed validate(). `delegate` outlives the node. `seed` decides every
    /// random choice and every cipher nonce. Nodes of one thread may share `pools`; without them
    /// the node has its own.
    Node(Options options, wire::Security security, Delegate& delegate, std::uint64_t seed,
         std::shared_ptr<SharedPools> pools = nullptr);
    ~Node() override;

    /// Announces ourselves alive (our own Joined event) and starts the schedules.
    void start(base::Instant now);
    /// Starts in the middle of a cluster's life, believing `table`, which holds ourselves alive and
    /// stands on our pools. Says nothing to anybody: the others are taken to know.
    void start(base::Instant now, const MemberTable& table);
    /// The outcome comes as Outcome events with `id`.
    void command(base::Instant now, CommandId id, Command command);
    /// News goes to these alone from now on: a Leave tells them before all others, and what goes
    /// before it should reach them too.
    void restrictGossipTo(std::vector<base::Endpoint> peers);
    /// Moves the events since the last call into `out` (cleared first).
    void takeEvents(std::vector<Event>& out);

    /// All rows, ourselves and the dead included, in order of name.
    std::vector<Member> members() const;
    std::optional<Member> find(std::string_view name) const;
    /// The rows themselves, for whoever looks at many of them; until the next input.
    const MemberTable& table() const;
    /// Rows that are alive or suspect, ourselves included.
    std::size_t liveCount() const;
    /// How many rows are alive, suspect, dead, left.
    std::array<std::uint64_t, 4> countByState() const;
    const Options& options() const;
    const wire::Security& security() const;
    Counters counters() const;
    bool hasLeft() const;
    TimerSnapshot timerSnapshot() const;
    PayloadLimits payloadLimits() const;

    /// Gossip that was meant for us and came another way than by a datagram to this node: an alive,
    /// suspect, dead or user message without its type byte, and who sent it.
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
    void streamEnded(base::Instant now, io::ExchangeId id) override;
    void streamFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error) override;
    void resolved(base::Instant now, io::ResolveId id, std::span<const base::Endpoint> addresses,
                  const base::LocalizedText& reason) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;
    void takeActions(std::vector<io::Action>& out) override;

    /// For a driver of so many nodes that none is in the processor's cache when its turn comes:
    /// begins to fetch what the next input will touch. What one step fetches the next reads, to
    /// fetch what that refers to, so they are best taken one input of another node apart. Changes
    /// nothing.
    void prefetch(std::size_t step, bool forTimer) const;
    static constexpr std::size_t kPrefetchSteps = 2;

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::swim
