#pragma once

#include <array>
#include <cstdint>
#include <optional>

#include "engine/monitor/diagnosis/status/view_matrix.h"

namespace swimscope::diagnosis {

/// The state of a member, combined from all current sources. It is a separate type from
/// wire::NodeState so that one observer's report cannot be used as a verdict by mistake.
enum class Verdict : std::uint8_t {
    Unknown,  ///< No responding observer can report on the member.
    Alive,
    Suspect,
    Dead,
    Left,
};
/// Returns the state with the same name.
wire::NodeState toNodeState(Verdict verdict);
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
    /// The state that the local node has learned, unless newer evidence has overridden it. See
    /// applyLocalReport().
    std::optional<wire::NodeState> localState = {};
};

/// The one state under which every view shows and counts a node, in the order of the counts. A node
/// on which the observers disagree is Disputed instead of having its verdict.
enum class MemberState : std::uint8_t { Alive, Suspect, Dead, Left, Disputed, Unknown };
inline constexpr std::array kMemberStates{MemberState::Alive,    MemberState::Suspect,
                                          MemberState::Dead,     MemberState::Left,
                                          MemberState::Disputed, MemberState::Unknown};
/// Returns the stable name, such as "disputed", for scripts, filters and files.
const char* memberStateName(MemberState state);

struct NodeVerdict {
    Verdict verdict = Verdict::Unknown;
    /// True if the observers persistently disagree about the member. In a partition, this applies
    /// to the nodes outside the largest group, or to all nodes in a tie.
    bool disputed = false;
    /// True if the member is alive only according to its peers and has not responded itself.
    bool indirect = false;

    MemberState state() const;
    bool operator==(const NodeVerdict&) const = default;
};

/// Computes a member's verdict, which is its state combined over all member lists. The GUI and the
/// CLI both use this function. A state that the local node has learned takes precedence,
/// unless the observers know that a failed member has left. Otherwise, if the member itself
/// responds, it is alive. The exception is a member that reports itself as left while no peer
/// reports it alive or suspect. If there is no information about the member, it is unknown, or left
/// if it had already left. In all other cases the observers decide, and a single outlier against
/// three or more agreeing observers is ignored. The member is left if most observers report so, or
/// if none reports it alive or suspect and an observer or Serf saw it leave. It is alive if all
/// observers report it alive. If none reports it alive, it is suspect if any observer suspects it
/// and dead otherwise. If the reports are mixed, the previous verdict stays. A verdict is marked as
/// disputed if the observers persistently disagree.
NodeVerdict computeVerdict(const VerdictInputs& votes);

/// Returns true if the member responds or is reported alive, while other observers report it dead
/// or left or do not list it. A single outlier is ignored.
bool hasConflict(const Tally& tally, bool responds);

}  // namespace swimscope::diagnosis
