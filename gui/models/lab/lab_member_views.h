#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <vector>

#include "engine/sim/frame/lab_frame.h"
#include "gui/models/member_views/member_views_snapshot.h"

namespace swimscope::gui {

/// Builds member view snapshots from lab frames, as if every running node had just been polled.
/// Verdicts are copied from the frame, so that they match the lab's cluster map. Run the build as a
/// background task, because it creates one entry per displayed pair of nodes. If the lab has more
/// than kMaxNodes nodes, the snapshot includes only the nodes that some observer reports as not
/// alive, and the observers that report this take priority. A frame stores only each node's latest
/// incarnation number, so every view shows that number.
class LabMemberViews {
public:
    /// Maximum number of observers and of observed nodes. Labs up to this size are shown in full.
    static constexpr std::size_t kMaxNodes = 1000;

    std::shared_ptr<const MemberViewsSnapshot> buildSnapshot(
        const sim::LabFrame& frame, std::chrono::system_clock::time_point wall);
    /// Returns true for a running lab node, or an external node whose member list has been polled.
    static bool isObserver(const sim::LabFrame& frame, const sim::LabNode& node);

private:
    struct Selection {
        std::vector<sim::HostId> observers;
        std::vector<sim::HostId> observed;
    };
    Selection selectNodes(const sim::LabFrame& frame) const;
    /// Discards the stored views if the branch changed, time went backward or an observer
    /// disappeared.
    void resetIfNeeded(const sim::LabFrame& frame, const Selection& selection);
    void updateViews(const sim::LabFrame& frame, const Selection& selection);
    /// Caches one identity object per host. The objects are reused until a node is added or
    /// changes, because member lists that share these objects are faster to compare.
    void updateIdentities(const sim::LabFrame& frame);
    const wire::IdentityRef& hostIdentity(sim::HostId host) const {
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
