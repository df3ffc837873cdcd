#include "engine/monitor/diagnosis/status/verdict.h"

#include <algorithm>

namespace swimscope::diagnosis {

namespace {

constexpr std::uint32_t kMinMajority = 3;

/// Ignores one observer's report if all other observers, at least three, agree on a different
/// state.
Tally dropSingleOutlier(Tally tally) {
    std::uint32_t* const counts[] = {&tally.alive, &tally.suspect, &tally.dead, &tally.left,
                                     &tally.absent};
    const auto majority = std::max_element(std::begin(counts), std::end(counts),
                                           [](const auto* a, const auto* b) { return *a < *b; });
    if (**majority >= kMinMajority && tally.total() - **majority == 1) {
        for (std::uint32_t* count : counts) {
            if (count != *majority) {
                *count = 0;
            }
        }
    }
    return tally;
}

NodeVerdict verdictFromPeers(const VerdictInputs& votes) {
    Tally counted = votes.tally;
    if (votes.isRecentJoin && counted.listedCount() > 0) {
        counted.absent = 0;
    }
    const Tally tally = dropSingleOutlier(counted);
    const bool isDown = tally.liveCount() == 0;
    // A report of "left" takes precedence. An observer that received the leave has better
    // information than one that omits or suspects the member because it missed the leave.
    const bool leftGracefully =
        tally.left > 0 && (tally.alive == 0 || 2 * tally.left > tally.total());
    const bool hasLeftSerf = isDown && votes.serfLeft > votes.serfFailed;
    if (votes.hasLeft || leftGracefully || hasLeftSerf) {
        return {Verdict::Left};
    }
    if (tally.alive > 0 && tally.alive == tally.total()) {
        return {.verdict = Verdict::Alive, .indirect = true};
    }
    if (tally.alive == 0 && tally.suspect > 0) {
        return {Verdict::Suspect};
    }
    if (isDown) {
        return {Verdict::Dead};
    }
    const Verdict majority =
        tally.alive >= tally.total() - tally.alive ? Verdict::Alive : Verdict::Dead;
    const bool known = votes.previous && *votes.previous != Verdict::Unknown;
    const Verdict verdict = known ? *votes.previous : majority;
    return {verdict, votes.hasPersistentConflict, /*indirect=*/verdict == Verdict::Alive};
}

NodeVerdict verdictFromLocalNode(const VerdictInputs& votes) {
    if (votes.localState == wire::NodeState::Alive) {
        return {Verdict::Alive, votes.hasPersistentConflict, /*indirect=*/!votes.responds};
    }
    if (votes.localState == wire::NodeState::Left ||
        verdictFromPeers(votes).verdict == Verdict::Left) {
        return {Verdict::Left};
    }
    const bool isDead = votes.localState == wire::NodeState::Dead;
    return {isDead ? Verdict::Dead : Verdict::Suspect, votes.hasPersistentConflict};
}

}  // namespace

wire::NodeState toNodeState(Verdict verdict) {
    using enum wire::NodeState;
    constexpr wire::NodeState kStates[] = {Unknown, Alive, Suspect, Dead, Left};
    return kStates[static_cast<int>(verdict)];
}

const char* verdictName(Verdict verdict) {
    return wire::stateName(toNodeState(verdict));
}

const char* memberStateName(MemberState state) {
    constexpr std::array kNames{"alive", "suspect", "dead", "left", "disputed", "unknown"};
    return kNames[static_cast<std::size_t>(state)];
}

MemberState NodeVerdict::state() const {
    using enum MemberState;
    constexpr std::array kStates{Unknown, Alive, Suspect, Dead, Left};
    return disputed ? Disputed : kStates[static_cast<std::size_t>(verdict)];
}

bool hasConflict(const Tally& all, bool responds) {
    const Tally tally = dropSingleOutlier(all);
    const bool isAlive = responds || tally.alive > 0;
    return isAlive && tally.dead + tally.left + tally.absent > 0;
}

NodeVerdict computeVerdict(const VerdictInputs& votes) {
    if (votes.localState) {
        return verdictFromLocalNode(votes);
    }
    if (votes.responds) {
        if (votes.reportsSelfAsLeft && votes.tally.liveCount() == 0) {
            return {Verdict::Left, false, false};
        }
        return {Verdict::Alive, votes.hasPersistentConflict, false};
    }
    if (votes.tally.total() == 0 && votes.serfFailed + votes.serfLeft == 0) {
        return {votes.hasLeft ? Verdict::Left : Verdict::Unknown, false, false};
    }
    return verdictFromPeers(votes);
}

}  // namespace swimscope::diagnosis
