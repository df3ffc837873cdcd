#pragma once

#include <compare>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "engine/base/random.h"
#include "engine/base/time.h"
#include "engine/io/action.h"
#include "engine/io/failure.h"
#include "engine/io/timer_table.h"
#include "engine/swim/command.h"
#include "engine/swim/counters.h"
#include "engine/swim/delegate.h"
#include "engine/swim/event.h"
#include "engine/swim/membership/member_table.h"
#include "engine/swim/options.h"
#include "engine/swim/probe/awareness.h"
#include "engine/wire/security.h"

namespace swimscope::swim {

/// Of all parts of a node, in one table: what is due at the same instant comes in the order in
/// which it was set, whichever part set it.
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
    Ticket,
};
struct TimerKey {
    TimerKind kind{};
    std::uint64_t id = 0;
    auto operator<=>(const TimerKey&) const = default;
};

/// What all parts of a node work on: its settings, the table, the timers, and what it tells and
/// does. The parts keep to themselves what only one of them needs.
struct NodeCore {
    NodeCore(Options nodeOptions, wire::Security nodeSecurity, Delegate& nodeDelegate,
             std::uint64_t seed, std::shared_ptr<SharedPools> pools);

    bool isSelf(std::string_view name) const { return name == options.name; }
    bool hasLivePeers() const;
    /// Our own port when none was given, or when we speak a protocol that knows none.
    std::uint16_t effectivePort(std::uint16_t requested) const {
        return requested == 0 || options.versions.pCur < 2 ? options.bindPort : requested;
    }
    /// What the application announces with us, cut to what fits.
    base::Bytes loadLocalMeta();

    void emit(Event event) { events.push_back(std::move(event)); }
    void reject(const base::Endpoint& from, base::LocalizedText reason);
    void emitResult(CommandId id, bool ok, base::LocalizedText text,
                    std::optional<base::Duration> elapsed = std::nullopt);
    void applyHealth(std::int64_t delta);

    /// Where a message for a member goes: to the address that was given, or to the member's own.
    /// Nothing when no socket can use it, or there is no such member; the command has then failed.
    std::optional<base::Endpoint> resolveTarget(CommandId id, std::string_view node,
                                                const std::optional<base::Endpoint>& requested);
    /// When within an interval a schedule begins, so that nodes started together are not in step.
    base::Duration stagger(base::Duration interval);

    std::uint32_t nextSeqNo() { return ++seqNo; }
    wire::Nonce nonce();

    Options options;
    wire::Security security;
    MemberTable table;
    Delegate& delegate;
    base::Random random;
    Awareness awareness;
    /// Of the pools, which the table holds.
    ScratchBuffers& buffers;
    io::TimerTable<TimerKey> timers;
    Counters counters;
    std::vector<Event> events;
    std::vector<io::Action> actions;

    /// Of the input in hand.
    base::Instant now{};
    /// Where the last datagram came from.
    base::Endpoint source;
    /// Our own row; kNone before the start, and when it was reaped after a leave.
    Slot self = MemberTable::kNone;
    std::uint32_t incarnation = 0;
    std::uint32_t seqNo = 0;
    bool started = false;
    bool hasLeft = false;
};

/// Where a member is reached: mapped IPv4 as plain IPv4.
inline base::Endpoint sendAddress(const Identity& identity) {
    return {identity.address().ip.unmapped(), identity.port()};
}

}  // namespace swimscope::swim
