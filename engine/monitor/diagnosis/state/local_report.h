#pragma once

#include <cstdint>
#include <optional>

#include "engine/monitor/diagnosis/status/verdict.h"

namespace swimscope::diagnosis {

struct EvaluationInputs;
struct RowUpdate;

/// The local node's entry for a member that it lists as suspect, dead or left.
struct LocalReport {
    wire::NodeState state = wire::NodeState::Suspect;
    std::uint32_t incarnation = 0;
    /// When the entry got its `state`.
    base::Instant since{};
    /// When the local node stopped listing this incarnation as alive.
    base::Instant downSince{};
    /// False if the local node was degraded when it entered `state`, and no peer agrees.
    bool isTrusted = false;
    /// True if the report determined the last verdict.
    bool isStanding = false;

    bool operator==(const LocalReport&) const = default;
};

/// Adds the local node's entry for a member to `votes`.
///
/// Gossip reaches the local node seconds before a poll shows the same change. Its entry therefore
/// *stands*, as VerdictInputs::localState, until one of these overrides it:
///
/// 1. A polled list has a higher incarnation.
/// 2. Most lists that were polled after the change have a later state. States progress from alive
///    to suspect, dead and left. Any later state overrides an alive entry.
/// 3. The member has responded since the entry ceased to be alive, and still responds. A node runs
///    for a while after its leave, so only its own member list overrides a leave.
/// 4. At least half of the lists that were polled after the propagation time have an earlier state.
///
/// A suspicion or death needs the confirmation of a peer if the local node was degraded, because a
/// node that is cut off suspects all of its peers. Without a standing entry, the local member list
/// is one vote among the others.
///
/// If the local node stops, its standing suspicions, deaths and leaves remain until all lists were
/// polled after the propagation time. The older lists would otherwise show a recovery.
void applyLocalReport(const EvaluationInputs& inputs, RowUpdate& update, VerdictInputs& votes);

}  // namespace swimscope::diagnosis
