#pragma once

#include <cstdint>
#include <string_view>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"
#include "engine/node/swim/member.h"

/// Pure functions that decide how an alive, suspect or dead message affects a member (protocol.md
/// 4.3 to 4.6).
namespace swimscope::swim {

/// State of the local node that the transition rules depend on.
struct TransitionContext {
    std::string_view name;
    /// True after the local node has left. Alive messages about it are then ignored.
    bool hasLeft = false;
    base::Duration deadNodeReclaimTime{};
    base::Instant now{};
};

struct AliveUpdate {
    std::uint32_t incarnation = 0;
    std::string_view node;
    base::IpAddress addr;
    std::uint16_t port = 0;
    base::BytesView meta;
    base::BytesView vsn;
    /// True for the local node's own announcement at startup and on UpdateNode.
    bool bootstrap = false;
};

enum class AliveAction : std::uint8_t {
    /// The message is stale, echoes the local node's own announcement, or is about the local node
    /// after it has left.
    Ignore,
    Conflict,  ///< The name is in use at another address and cannot be reclaimed.
    Refute,    ///< Contradicts the local node's own state.
    Insert,    ///< The node is not in the table.
    Apply,
};
/// Decides how to handle an alive message. `known` is the existing row for that name, or null.
AliveAction evaluateAlive(const MemberRef* known, const AliveUpdate& update,
                          const TransitionContext& localNode);

/// Returns true if `vsn` is empty or has six bytes with 1 <= pMin <= pMax. Other values must not be
/// applied or rebroadcast, because they crash some memberlist releases (protocol.md 10, 11).
bool areVersionsValid(base::BytesView vsn);
Versions parseVersions(base::BytesView vsn);

enum class SuspectAction : std::uint8_t { Ignore, Confirm, Refute, Apply };
/// Decides how to handle a suspect message. `underSuspicion` is true if the member already has a
/// suspicion timer.
SuspectAction evaluateSuspect(const MemberRef* known, std::uint32_t incarnation,
                              bool underSuspicion, const TransitionContext& localNode);

enum class DeadAction : std::uint8_t { Ignore, Refute, Die, Leave };
DeadAction evaluateDead(const MemberRef* known, std::uint32_t incarnation, std::string_view from,
                        const TransitionContext& localNode);

/// A node suspected at this incarnation cannot refute, because there is no higher one.
inline constexpr std::uint32_t kMaxIncarnation = 0xffffffff;
/// Returns the incarnation with which to refute an accusation. It is higher than both arguments,
/// except that it wraps to 0 after kMaxIncarnation. Peers ignore a refutation with incarnation 0.
std::uint32_t refutationIncarnation(std::uint32_t current, std::uint32_t accusedIncarnation);

}  // namespace swimscope::swim
