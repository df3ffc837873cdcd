#include "engine/diagnosis/comparisons.h"

#include "engine/diagnosis/metadata_findings.h"
#include "engine/diagnosis/product_findings.h"
#include "engine/diagnosis/version_findings.h"
#include "engine/dialect/member_role.h"

namespace swimscope::diagnosis {

void ConsistencyChecks::handleView(const watch::MemberView& view, const dialect::UserState& state) {
    if (view.partial || view.observer.empty()) {
        return;
    }
    // Our own nodes keep clocks of their own while they are alone.
    const watch::ViewRow* selfRow = view.find(view.observer);
    if (selfRow != nullptr && dialect::isSwimscope(selfRow->identity->meta())) {
        return;
    }
    if (const auto* agent = std::get_if<dialect::SerfPushPull>(&state)) {
        m_serf.handleView(view, *agent);
        m_leaveIntents.handleView(view, *agent);
    } else if (const auto* replica = std::get_if<dialect::AlertmanagerState>(&state)) {
        m_replicas.handleView(view, *replica);
    }
}

void ConsistencyChecks::handle(const watch::LinkProbed& event) {
    m_roundTrips.handleLinkProbe(event);
    m_settings.handleLinkProbe(event);
}

void ConsistencyChecks::handle(const watch::ReverseProbeReceived& event) {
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
    // Agents that do not hear each other lack each other's news.
    if (!isPartitioned) {
        m_serf.find(snapshot, out);
        m_leaveIntents.find(snapshot, out);
    }
    m_replicas.find(snapshot, out);
    findMergedProducts(snapshot, out);
}

}  // namespace swimscope::diagnosis
