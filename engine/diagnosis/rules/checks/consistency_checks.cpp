#include "engine/diagnosis/rules/checks/consistency_checks.h"

#include "engine/apps/member_role.h"
#include "engine/diagnosis/rules/checks/metadata_findings.h"
#include "engine/diagnosis/rules/checks/product_findings.h"

namespace swimscope::diagnosis {

void ConsistencyChecks::handleView(const poller::MemberView& view, const apps::UserState& state) {
    if (view.partial || view.observer.empty()) {
        return;
    }
    // Skip nodes that are run by a Swimscope instance. Until such a node has peers, its Serf
    // Lamport clocks are unrelated to the cluster's, so comparing them would produce false
    // findings.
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
}

void ConsistencyChecks::handle(const poller::ReverseProbeReceived& event) {
    m_addresses.handleReverseProbe(event);
}

void ConsistencyChecks::collectFindings(const ClusterSnapshot& snapshot, bool isPartitioned,
                                        std::vector<Finding>& out) {
    for (const std::size_t member : snapshot.matrix().conflictingMembers()) {
        detectMetadataConflict(snapshot, member, out);
    }
    m_roundTrips.collectFindings(out);
    m_addresses.collectFindings(snapshot, out);
    // Serf state is expected to diverge during a partition.
    if (!isPartitioned) {
        m_serf.collectFindings(snapshot, out);
        m_leaveIntents.collectFindings(snapshot, out);
    }
    m_replicas.collectFindings(snapshot, out);
    detectMixedProducts(snapshot, out);
}

}  // namespace swimscope::diagnosis
