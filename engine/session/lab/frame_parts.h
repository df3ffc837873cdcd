#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "engine/diagnosis/state/verdict.h"
#include "engine/sim/frame/lab_frame.h"
#include "engine/sim/frame/timeline_mark.h"
#include "engine/sim/tracking/state_tally.h"
#include "engine/swim/node.h"

/// Helpers that fill parts of a lab frame from a node or from the run's records, for both simulated
/// and live labs.
namespace swimscope::session {

/// Returns the ID of the named host, or kNoHost if there is none.
using HostLookup = std::function<sim::HostId(std::string_view name)>;

/// Fills in the node's own health score, incarnation, probe timers and current probe target.
void fillProbeState(const swim::Node& node, const HostLookup& findHost, sim::LabNode& labNode);

/// Fills in the state that `table` reports for the member in `row`. `row` is kNone if the member is
/// not listed.
void fillReportedState(const swim::MemberTable& table, swim::Slot row, sim::LabNode& labNode);

std::optional<sim::LabSuspicion> findSuspicion(const swim::MemberTable& table, swim::Slot row);

/// Keeps whichever of two suspicions expires first. The result is stored in the first argument. An
/// empty argument means that there is no suspicion.
void keepEarlierSuspicion(std::optional<sim::LabSuspicion>& labNode,
                          const std::optional<sim::LabSuspicion>& other);

/// Combines the member lists of all running lab nodes into one verdict (overall state) per node,
/// using diagnosis::computeVerdict(). For a real cluster, the verdict also depends on whether the
/// node itself responds to polls. A lab does not poll its nodes and omits that input. A running
/// node that all peers mark dead therefore gets the verdict dead.
class VerdictCalculator {
public:
    /// The arguments must outlive this object. `running` is the number of running nodes, whose
    /// member lists are combined.
    VerdictCalculator(const sim::StateTally& states, const std::vector<sim::TimelineMark>& marks,
                      std::size_t running, base::Instant now);

    /// Returns the verdict for `subject`. `isRunning` is true if the subject is itself one of the
    /// running nodes.
    diagnosis::NodeVerdict computeNodeVerdict(sim::HostId subject, bool isRunning);

    /// Returns the most recent event that the lab's timeline shows for `host`, or null if there is
    /// none.
    const sim::TimelineMark* lastTimelineMark(sim::HostId host);

private:
    const sim::StateTally& m_states;
    const std::vector<sim::TimelineMark>& m_marks;
    std::size_t m_running;
    base::Instant m_now;
    /// Most recent timeline event of each host. The index is built lazily, because the verdicts of
    /// a healthy cluster do not need it.
    std::vector<const sim::TimelineMark*> m_lastMarks;
};
/// Converts a verdict to a member state. Returns nullopt if the verdict is unknown.
std::optional<swim::State> toSwimState(const diagnosis::NodeVerdict& verdict);

struct ReportedStateList {
    std::shared_ptr<const std::vector<sim::LabReportedState>> states;
    bool truncated = false;
};
/// Lists the entries that are not alive in the member lists of the first `hosts` hosts.
ReportedStateList listReportedStates(const sim::StateTally& tally, std::size_t hosts);

}  // namespace swimscope::session
