#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <vector>

#include "engine/sim/frame/lab_frame.h"
#include "gui/models/member_views/member_views_snapshot.h"

namespace swimscope::gui {

/// Makes digests of a lab's pictures, as if every node that runs had just answered a peek. The
/// verdicts are those of the picture, so that the map says the same. Costs a row for every pair
/// that is shown, so it is a task; of very many nodes only those are shown that somebody holds
/// for anything but alive, and first the observers that do.
///
/// A picture says of no pair which incarnation the observer has heard of; each node has its newest
/// one everywhere.
class LabMemberViews {
public:
    /// Up to so many nodes all are shown; above, so many observers and so many of the observed.
    static constexpr std::size_t kMaxNodes = 1000;

    std::shared_ptr<const MemberViewsSnapshot> buildSnapshot(
        const sim::LabFrame& frame, std::chrono::system_clock::time_point wall);
    /// Nodes that observe: ours that run, and programs from outside whose tables were read.
    static bool isObserver(const sim::LabFrame& frame, const sim::LabNode& node);

private:
    struct Selection {
        std::vector<sim::HostId> observers;
        std::vector<sim::HostId> observed;
    };
    Selection selectNodes(const sim::LabFrame& frame) const;
    /// What was heard before is of another run, or of observers that are gone.
    void resetIfNeeded(const sim::LabFrame& frame, const Selection& selection);
    void updateViews(const sim::LabFrame& frame, const Selection& selection);
    /// By host; the same objects as long as nobody comes or moves, so that tables compare quickly.
    void updateIdentities(const sim::LabFrame& frame);
    const wire::IdentityRef& identityFor(sim::HostId host) const {
        return m_records[sim::indexOf(host)];
    }

    std::shared_ptr<const std::vector<sim::LabIdentity>> m_identities;
    std::vector<wire::IdentityRef> m_records;
    diagnosis::ClusterStatusRef buildStatus(const sim::LabFrame& frame,
                                            const Selection& selection) const;

    diagnosis::ViewMatrix m_matrix;
    std::vector<sim::HostId> m_observers;
    base::Instant m_now{};
    sim::BranchId m_branch = sim::kNoBranch;
};

}  // namespace swimscope::gui
