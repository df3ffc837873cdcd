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
#include "engine/sim/frame/mark.h"
#include "engine/sim/tracking/state_tally.h"
#include "engine/swim/node.h"

/// The parts of a lab's picture that are read from one node or from notes, whether the cluster is
/// simulated or real.
namespace swimscope::session {

/// The host of that name, kNoHost when there is none.
using HostLookup = std::function<sim::HostId(std::string_view name)>;

/// What the node itself is about: its health, its clock, whom it probes.
void fillProbeState(const swim::Node& node, const HostLookup& findHost, sim::LabNode& labNode);

/// What the owner of the table believes of the member in that row; kNone where it lists none.
void fillReportedState(const swim::MemberTable& table, swim::Slot row, sim::LabNode& labNode);

std::optional<sim::LabSuspicion> findSuspicion(const swim::MemberTable& table, swim::Slot row);

/// Of two suspicions the one that ends first is shown.
void keepEarlierSuspicion(std::optional<sim::LabSuspicion>& labNode,
                          const std::optional<sim::LabSuspicion>& other);

/// What the running nodes say of each other, by the rule of every other table
/// (diagnosis::computeVerdict). All their words are there, so that nobody's own answer adds to
/// them: a member that runs and is dead for all others is shown as dead, and as running by its
/// truth.
class VerdictCalculator {
public:
    /// All borrowed. `running`: how many nodes there are that say something.
    VerdictCalculator(const sim::StateTally& states, const std::vector<sim::Mark>& marks,
                      std::size_t running, base::Instant now);

    /// `runs`: the subject is one of the running nodes itself.
    diagnosis::NodeVerdict verdictFor(sim::HostId subject, bool isRunning);

private:
    /// The newest thing that was noted of a host; null when there is none.
    const sim::Mark* lastMark(sim::HostId host);

    const sim::StateTally& m_states;
    const std::vector<sim::Mark>& m_marks;
    std::size_t m_running;
    base::Instant m_now;
    /// By host; made when it is first asked for, which a calm cluster never does.
    std::vector<const sim::Mark*> m_last;
};
/// Nothing where nobody can tell.
std::optional<swim::State> toSwimState(const diagnosis::NodeVerdict& verdict);

struct ReportedStateList {
    std::shared_ptr<const std::vector<sim::LabReportedState>> states;
    bool truncated = false;
};
/// Of the first `hosts` hosts.
ReportedStateList listReportedStates(const sim::StateTally& tally, std::size_t hosts);

/// Looks again, and keeps what it has when nothing is otherwise, so that frames share it.
void updateLinks(std::shared_ptr<const sim::LabLinks>& cached, const sim::Network& network,
                 const sim::Link& initialLink, std::size_t hosts);

}  // namespace swimscope::session
