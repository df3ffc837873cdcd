#pragma once

#include <cstdint>
#include <optional>

#include "engine/diagnosis/state/view_matrix.h"

namespace swimscope::diagnosis {

/// What a member is, after everything that is known of it now.
enum class Verdict : std::uint8_t {
    Unknown,  ///< nobody who could tell is present
    Alive,
    Suspect,
    Dead,
    Left,
};
/// "unknown", "alive", "suspect", "dead", "left".
const char* verdictName(Verdict verdict);

/// All that counts for a verdict. Only the present are heard: what somebody said before it fell
/// silent is history.
struct StateVotes {
    Tally tally;
    /// The member has answered us in this round, in whatever way.
    bool responds = false;
    /// It answers and calls itself left.
    bool reportsSelfAsLeft = false;
    /// It came a moment ago: who does not list it has not heard of it yet.
    bool isRecentJoin = false;
    /// It left, and is at no higher incarnation since: whoever holds it otherwise is behind.
    bool hasLeft = false;
    /// Serf's own list, which outlives memberlist's table: present agents that say so.
    std::uint32_t serfFailed = 0;
    std::uint32_t serfLeft = 0;
    /// The verdict before, when there was one.
    std::optional<Verdict> previous = {};
    /// Its witnesses have contradicted each other for longer than news travels.
    bool contradicted = false;
};

struct NodeVerdict {
    Verdict verdict = Verdict::Unknown;
    /// Witnesses go on seeing it differently.
    bool disputed = false;
    /// Alive by the word of others alone: it did not answer us.
    bool indirect = false;

    bool operator==(const NodeVerdict&) const = default;
};

/// The one rule by which a member is called alive, suspect, dead or left, in tables, counters,
/// matrices, labs and scripts. The first that holds:
/// 1. Nobody is present who could tell: unknown, or left if it was.
/// 2. It answers us: alive, and disputed when others have denied it for long. It is left when it
///    says so itself and nobody holds it alive.
/// 3. A lone voice against three or more that agree is set aside. Then: nobody holds it alive, and
///    some heard its goodbye, or Serf did: left. All say alive: alive, unread. None alive and some
///    suspect: suspect. None alive or suspect: dead. Else the verdict before, disputed once that
///    has lasted.
NodeVerdict computeVerdict(const StateVotes& votes);

/// Whether some hold the member alive and others do not, lone voices aside.
bool hasConflict(const Tally& tally, bool responds);

}  // namespace swimscope::diagnosis
