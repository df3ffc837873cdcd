#include "engine/monitor/diagnosis/findings/refinement.h"

#include <algorithm>

#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

/// Returns true for the faults that lose or delay responses, so that the node is silent at times.
bool isDegradedPath(CauseCode cause) {
    return cause == CauseCode::PacketLoss || cause == CauseCode::Stalls ||
           cause == CauseCode::SlowNode;
}

/// Returns true if a node that was reported with the cause `silence` can turn out to have `later`.
bool canRefineSilence(CauseCode later, CauseCode silence) {
    if (!isSilence(silence) || later == silence) {
        return false;
    }
    if (later == CauseCode::Isolated) {
        return silence == CauseCode::Dead;
    }
    return isSilence(later) || isDegradedPath(later) || later == CauseCode::Unresponsive;
}

bool isCulpritOf(const Finding& finding, const std::string& node) {
    return std::ranges::contains(finding.nodes, node);
}

/// Returns true if the node was silent from the start of `earlier` without having exited, and has
/// only just returned. An ongoing silence counts if `mayContinue` is set.
bool wasSilentThroughout(const ClusterSnapshot& snapshot, const std::string& node,
                         const Finding& earlier, bool mayContinue) {
    const MemberStatus* status = findStatus(snapshot, node);
    if (!status) {
        return false;
    }
    const MemberHistory& history = *status->history();
    const auto coversStart = [&earlier](const Absence& absence) {
        return !absence.refused && absence.from <= earlier.since + kGroupingWindow;
    };
    if (history.currentAbsence) {
        return mayContinue && coversStart(*history.currentAbsence);
    }
    return !history.absences.empty() && coversStart(history.absences.back()) &&
           snapshot.now() <= history.absences.back().until + kSporadicSampleTime;
}

bool refinesSymptom(const Finding& later, const Finding& symptom, bool isSymptomPresent,
                    const ClusterSnapshot& snapshot) {
    // Only the return of the far side shows that an outage was a partition.
    if (later.cause == CauseCode::Partition || later.cause == CauseCode::Isolated) {
        return std::ranges::any_of(symptom.nodes, [&](const std::string& node) {
            const bool isConcerned =
                later.cause == CauseCode::Partition || isCulpritOf(later, node);
            return isConcerned &&
                   wasSilentThroughout(snapshot, node, symptom, /*mayContinue=*/false);
        });
    }
    if (isSymptomPresent || !isMeasuredFault(later.cause)) {
        return false;
    }
    // Loss on all paths has no culprit.
    if (later.nodes.empty()) {
        return symptom.cause == CauseCode::Unresponsive || symptom.cause == CauseCode::Flapping;
    }
    return std::ranges::all_of(symptom.nodes,
                               [&](const std::string& node) { return isCulpritOf(later, node); });
}

}  // namespace

bool isSilence(CauseCode cause) {
    return cause == CauseCode::Dead || cause == CauseCode::Hung;
}

bool isMeasuredFault(CauseCode cause) {
    using enum CauseCode::Builtin;
    static constexpr CauseCode kOthers[] = {LocalPacketLoss, NetworkPacketLoss, Mtu,
                                            UdpBlocked,      TcpBlocked,        FdExhaustion,
                                            GossipStalled};
    return isDegradedPath(cause) || std::ranges::contains(kOthers, cause);
}

bool canExplain(const Finding& other, const Finding& symptom) {
    if (!isSymptom(other.cause)) {
        return true;
    }
    const bool areFailedPolls =
        symptom.cause == CauseCode::Unreachable && other.cause != symptom.cause;
    const bool isPartOfJointFailure = symptom.cause == CauseCode::Suspected &&
                                      other.cause == symptom.cause && other.subject.empty();
    return (areFailedPolls || isPartOfJointFailure) &&
           std::ranges::all_of(symptom.nodes,
                               [&](const std::string& node) { return isCulpritOf(other, node); });
}

bool isRefinement(const Finding& later, const Finding& earlier, bool isEarlierPresent,
                  const NodeConditions& conditions) {
    const ClusterSnapshot& snapshot = conditions.observations().snapshot;
    if (earlier.nodes.empty() || earlier.severity == Severity::Info) {
        return false;
    }
    // A resolved symptom cannot record its cause any longer.
    if (isSymptom(earlier.cause)) {
        return !earlier.until && refinesSymptom(later, earlier, isEarlierPresent, snapshot);
    }
    const bool isSameNode = earlier.nodes.size() == 1 && later.nodes == earlier.nodes;
    return isSameNode && canRefineSilence(later.cause, earlier.cause) &&
           wasSilentThroughout(snapshot, earlier.nodes.front(), earlier, /*mayContinue=*/true);
}

bool isSeparation(CauseCode cause) {
    return cause == CauseCode::Partition || cause == CauseCode::PartialPartition;
}

bool isContinuation(const Finding& earlier, const Finding& later) {
    const bool isAdjacent =
        later.since <= earlier.until.value_or(later.since) + kSporadicSampleTime;
    // A bridge, such as the local node, connects the groups only while both list it.
    if (isSeparation(earlier.cause) || isSeparation(later.cause)) {
        return isSeparation(earlier.cause) && isSeparation(later.cause) && isAdjacent;
    }
    const auto isMissingResponse = [](CauseCode cause) {
        return isSilence(cause) || isSymptom(cause);
    };
    // A node that loses most packets alternates between these, and so does one that hangs and is
    // then restarted.
    if (isMissingResponse(earlier.cause) && isMissingResponse(later.cause)) {
        return isAdjacent;
    }
    // A symptom appears whenever the samples do not suffice for its cause.
    if (isSymptom(earlier.cause) || isSymptom(later.cause)) {
        const bool hasCause = isDegradedPath(earlier.cause) || isDegradedPath(later.cause);
        return hasCause && isAdjacent;
    }
    // A refinement has the start of the finding that it refines, so either can come first.
    const bool isRefined = canRefineSilence(later.cause, earlier.cause) ||
                           canRefineSilence(earlier.cause, later.cause);
    return isRefined && later.since <= earlier.since + kGroupingWindow;
}

}  // namespace swimscope::diagnosis
