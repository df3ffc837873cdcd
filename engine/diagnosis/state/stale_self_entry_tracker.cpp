#include "engine/diagnosis/state/stale_self_entry_tracker.h"

#include <algorithm>

#include "engine/apps/member_role.h"

namespace swimscope::diagnosis {

namespace {

/// Returns true if the monitored cluster still lists `node`, which an earlier Swimscope run added
/// to some cluster. If only Serf or another application lists the name, there is no address to
/// compare. The cluster must then contain one of the node's former peers, to rule out an unrelated
/// node with the same name.
bool isListedInCluster(const UnconfirmedLeave& node, const ViewMatrix& matrix) {
    const auto row = matrix.findMember(node.node.name);
    const poller::ViewRow* reported = row ? matrix.newestEntry(*row) : nullptr;
    if (!reported) {
        return row && isSameCluster(node, matrix);
    }
    // Require the saved address and Swimscope's metadata (or none), because another program may
    // have taken over the name.
    return reported->identity->address() == node.node.address &&
           (reported->identity->meta().empty() || apps::isSwimscope(reported->identity->meta()));
}

}  // namespace

bool isSameCluster(const UnconfirmedLeave& node, const ViewMatrix& matrix) {
    return std::any_of(node.peers.begin(), node.peers.end(), [&](const SavedMember& other) {
        const auto row = matrix.findMember(other.name);
        const poller::ViewRow* reported = row ? matrix.newestEntry(*row) : nullptr;
        return reported && reported->identity->address() == other.address;
    });
}

void StaleSelfEntryTracker::update(const ViewMatrix& matrix) {
    m_listed.clear();
    for (const Entry& entry : m_all) {
        if (isListedInCluster(entry.leave, matrix)) {
            m_listed.emplace(entry.leave.node.name, &entry);
        }
    }
}

const StaleSelfEntryTracker::Entry* StaleSelfEntryTracker::find(std::string_view member) const {
    const auto found = m_listed.find(member);
    return found == m_listed.end() ? nullptr : found->second;
}

}  // namespace swimscope::diagnosis
