#pragma once

#include <cstdint>
#include <vector>

#include "engine/diagnosis/findings/node_conditions.h"
#include "engine/diagnosis/findings/tracked_finding.h"

namespace swimscope::diagnosis {

/// Why a match belongs to a finding, from the weakest reason to the strongest.
enum class Relation : std::uint8_t {
    None,
    /// The match is a symptom that a resolved fault could produce. Its cause is not known yet.
    PossibleRelapse,
    /// The cause of a resolved finding has returned.
    Relapse,
    /// Other nodes have failed at about the same time, and one side has no confirmed cause yet.
    Simultaneous,
    /// The fault produces the match on nodes other than its culprits.
    SideEffect,
    /// The match and the finding concern the same nodes, and one explains the other.
    SameNodes,
    /// The same cause is confirmed for other nodes that failed at about the same time.
    SameGroup,
    /// The finding's own rule has matched again.
    SameRule,
};

/// Relates a match to a finding that already has the matches in `assigned` in this update. The
/// result depends on the properties that the two rules declare, and never on a particular cause.
///
/// Terms. A cause *produces* the symptoms in its Rule::explains. Two rules are *akin* if they
/// produce a common symptom. A finding is *unled* while it has no match in this update. Nodes
/// fail *together* if both starts precede monitoring, or if the match began within kGroupingWindow
/// of the finding or of one of its matches.
///
/// The first row whose left column applies decides:
///
/// | Match, finding             | Relation, and its condition                                    |
/// |----------------------------|----------------------------------------------------------------|
/// | The finding is resolved    | Relapse: the same rule and nodes, or an akin cause of its      |
/// | and unled                  | culprits that it has stated or that dates from before its end, |
/// |                            | or an impact or a fitting symptom of its culprits.             |
/// |                            | PossibleRelapse: another symptom of its nodes, or a suspicion  |
/// |                            | that its cause spreads.                                        |
/// | The same rule and subject  | SameRule                                                       |
/// | Either is an outage, or    | None                                                           |
/// | only one is info           |                                                                |
/// | The same cause on single   | SameGroup                                                      |
/// | nodes that failed together |                                                                |
/// | Both are info              | None                                                           |
/// | The match is an impact     | SameNodes: it names a failing culprit. SideEffect: it names a  |
/// |                            | disputed node that the finding involves.                       |
/// | The match is a symptom     | SameNodes: it concerns the culprits, and the cause can produce |
/// |                            | it or has NodeEffect::Silence. SideEffect: it concerns         |
/// |                            | involved nodes, or is a suspicion that the cause spreads.      |
/// | The match is a cause       | SideEffect: it has a lower precedence and looks like a part of |
/// |                            | the fault. SameNodes: it is an akin cause of the same node, or |
/// |                            | it explains all that an unled finding has reported.            |
///
/// A fault of this host's access relates only to the symptoms at its start and end, and to other
/// such faults.
///
/// If one of the last three rows gives None, the relation is Simultaneous for two symptoms that
/// began together, and for a cause and the unverified nodes of which it is the most likely
/// candidate. The same applies to an impact and other nodes that failed together with its nodes.
/// The order in which nodes are verified therefore has no effect.
Relation relate(const Match& match, const TrackedFinding& tracked,
                const std::vector<const Match*>& assigned, const NodeConditions& conditions);

/// Returns true if the match can be an effect of the finding's recovery, and has not persisted.
///
/// A node that returns spreads the suspicions that it formed alone, and has a stale member list
/// until its next push/pull. An effect therefore concerns only nodes that respond. It rests on
/// gossip, or has no symptom and involves a culprit. A recovery begins when a culprit returns or an
/// episode ends. A match persists if it has a symptom kSeparationEcho later. A more severe match
/// about other nodes persists after kRevisionTime. A rule that counts events persists once the
/// later events suffice for it. An outage, a critical impact and a relapse are never effects.
bool isEffectOfRecovery(const Match& match, const TrackedFinding& tracked,
                        const NodeConditions& conditions);

}  // namespace swimscope::diagnosis
