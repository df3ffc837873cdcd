#include "gui/models/logs/peer_names.h"

#include "engine/diagnosis/cluster_status.h"

namespace swimscope::gui {

void PeerNames::setStatus(const diagnosis::ClusterStatusRef& status) {
    if (m_status != status) {
        m_names.clear();
        m_status = status;
    }
}

std::optional<NodeName> PeerNames::find(const base::Endpoint& address) {
    if (m_status && m_names.empty()) {
        buildIndex();
    }
    const auto name = m_names.find(address);
    if (name == m_names.end() || name->second.empty()) {
        return std::nullopt;
    }
    return NodeName(name->second);
}

void PeerNames::buildIndex() {
    for (const diagnosis::MemberStatus& member : m_status->members) {
        if (member.verdict() != diagnosis::Verdict::Left &&
            !m_status->successors.contains(member.name())) {
            const auto [entry, isNew] = m_names.emplace(member.address(), member.name());
            if (!isNew) {
                // Several nodes share the address, so it identifies none of them.
                entry->second = {};
            }
        }
    }
}

}  // namespace swimscope::gui
