#pragma once

#include <cstdint>
#include <optional>

#include "engine/diagnosis/state/view_matrix.h"

namespace swimscope::diagnosis {

/// The state of a member, combined from all current sources.
enum class Verdict : std::uint8_t {
    Unknown,  ///< No responding observer can report on the member.
    Alive,
    Suspect,
    Dead,
    Left,
};
/// Returns "unknown", "alive", "suspect", "dead" or "left".
const char* verdictName(Verdict verdict);

/// The inputs for one member's verdict. Only responding observers count, so stale views have no
/// influence.
struct VerdictInputs {
    Tally tally;
    /// True if the member has responded in this round over any transport.
    bool responds = false;
    /// True if the member's own view lists it as left.
    bool reportsSelfAsLeft = false;
    /// True if the member has just joined, so observers that do not list it are ignored.
    bool isRecentJoin = false;
    /// True if the member left and has no higher incarnation since. Any other reported state is
    /// then outdated.
    bool hasLeft = false;
    /// Number of responding agents whose Serf list has the member as failed or left. Serf keeps
    /// entries longer than memberlist does.
    std::uint32_t serfFailed = 0;
    std::uint32_t serfLeft = 0;
    /// The previous verdict, if any.
    std::optional<Verdict> previous = {};
    /// True if the observers have disagreed for longer than propagation takes.
    bool hasPersistentConflict = false;
};

struct NodeVerdict {
    Verdict verdict = Verdict::Unknown;
    /// True if the observers persistently disagree about the member.
    bool disputed = false;
    /// True if the member is alive only according to its peers and has not responded itself.
    bool indirect = false;

    bool operator==(const NodeVerdict&) const = default;
};

/// Computes a member's verdict. All views, counters, labs and scripts use this function. The first
/// matching rule applies:
/// 1. Without any responding observer, the verdict is unknown, or left if the member had left.
/// 2. A responding member is alive, and disputed if peers persistently disagree. It is left if it
///    reports itself as left and no peer reports it alive.
/// 3. A single outlier against three or more agreeing observers is ignored. The member is then left
///    if no observer reports it alive and an observer or Serf saw it leave. It is alive (indirect)
///    if all report it alive, suspect if none report alive and some suspect, and dead if none
///    report alive or suspect. Otherwise the previous verdict stays, and becomes disputed if the
///    conflict persists.
NodeVerdict computeVerdict(const VerdictInputs& votes);

/// Returns true if the member is alive for some observers and gone for the rest, ignoring a single
/// outlier.
bool hasConflict(const Tally& tally, bool responds);

}  // namespace swimscope::diagnosis
