#include "engine/diagnosis/rules/checks/consistency_checks.h"

#include "engine/apps/member_role.h"
#include "engine/diagnosis/rules/checks/metadata_findings.h"
#include "engine/diagnosis/rules/checks/product_findings.h"
#include "engine/diagnosis/rules/checks/version_findings.h"

namespace swimscope::diagnosis {

void ConsistencyChecks::handleView(const poller::MemberView& view, const apps::UserState& state) {
    if (view.partial || view.observer.empty()) {
        return;
    }
    // Skip Swimscope nodes, whose Lamport clocks are independent while they have no peers.
    const poller::ViewRow* selfRow = view.find(view.observer);
    if (selfRow != nullptr && apps::isSwimscope(selfRow->identity->meta())) {
        return;
    }
    if (const auto* agent = std::get_if<apps::SerfPushPull>(&state)) {
        m_serf.handleView(view, *agent);
        m_leaveIntents.handleView(view, *agent);
    } else if (const auto* replica = std::get_if<apps::AlertmanagerState>(&state)) {
        m_replicas.handleView(view, *replica);
    }
}

void ConsistencyChecks::handle(const poller::LinkProbed& event) {
    m_roundTrips.handleLinkProbe(event);
    m_settings.handleLinkProbe(event);
}

void ConsistencyChecks::handle(const poller::ReverseProbeReceived& event) {
    m_settings.handleReverseProbe(event);
    m_addresses.handleReverseProbe(event);
}

void ConsistencyChecks::find(const ClusterSnapshot& snapshot, bool isPartitioned,
                             std::vector<Finding>& out) {
    for (const std::size_t member : snapshot.matrix().differingMembers()) {
        findMetadataDifference(snapshot, member, out);
    }
    m_roundTrips.find(out);
    m_settings.find(snapshot, out);
    m_addresses.find(snapshot, out);
    findVersionConflicts(snapshot, out);
    // Serf state is expected to diverge during a partition.
    if (!isPartitioned) {
        m_serf.find(snapshot, out);
        m_leaveIntents.find(snapshot, out);
    }
    m_replicas.find(snapshot, out);
    findMergedProducts(snapshot, out);
}

}  // namespace swimscope::diagnosis
