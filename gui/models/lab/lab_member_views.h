#pragma once

#include <cstddef>
#include <memory>
#include <vector>

#include "engine/sim/frame/lab_frame.h"
#include "gui/models/member_views/member_views_snapshot.h"

namespace swimscope::gui {

/// Converts lab frames (snapshots of a lab cluster) into the member view data used for real
/// clusters, as if every running node had just been polled. Each node's overall state is copied
/// from the frame, so that it matches the lab's cluster map. Run the build as a background task,
/// because it creates one entry per displayed pair of nodes. If the lab has more than kMaxNodes
/// nodes, only the nodes that some observer reports as not alive are included, and those observers
/// take priority over the rest. A frame stores only one incarnation number per node, so every view
/// shows that number.
class LabMemberViews {
public:
    /// Maximum number of observers and of observed nodes. Labs up to this size are shown in full.
    static constexpr std::size_t kMaxNodes = 1000;

    std::shared_ptr<const MemberViewsSnapshot> buildSnapshot(
        const sim::LabFrame& frame, std::chrono::system_clock::time_point wall);
    /// Returns true for a running lab node, or an external node whose member list has been polled.
    static bool isObserver(const sim::LabFrame& frame, const sim::LabNode& node);

private:
    struct SelectedHosts {
        std::vector<sim::HostId> observers;
        std::vector<sim::HostId> observed;
    };
    SelectedHosts selectNodes(const sim::LabFrame& frame) const;
    /// Discards the stored member lists if they no longer apply: the simulation was rewound or
    /// switched to another timeline branch, or one of the observers was removed.
    void discardStaleViews(const sim::LabFrame& frame, const SelectedHosts& selection);
    void updateViews(const sim::LabFrame& frame, const SelectedHosts& selection);
    /// Caches one identity object per host. The objects are reused until a node is added or
    /// changes, because member lists that share these objects are faster to compare.
    void updateIdentities(const sim::LabFrame& frame);
    const wire::IdentityRef& hostIdentity(sim::HostId host) const {
        return m_records[sim::indexOf(host)];
    }

    std::shared_ptr<const std::vector<sim::LabIdentity>> m_identities;
    std::vector<wire::IdentityRef> m_records;
    MemberViews compareViews(const sim::LabFrame& frame, const SelectedHosts& selection) const;

    diagnosis::ViewMatrix m_matrix;
    std::vector<sim::HostId> m_observers;
    base::Instant m_now{};
    sim::BranchId m_branch = sim::kNoBranch;
};

}  // namespace swimscope::gui
