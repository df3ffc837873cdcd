#include "gui/models/logs/peer_names.h"

#include "engine/monitor/diagnosis/status/cluster_status.h"

namespace swimscope::gui {

void PeerNames::setStatus(const diagnosis::ClusterStatusRef& status) {
    if (m_status != status) {
        m_names.clear();
        m_formerNames.clear();
        m_status = status;
    }
}

std::optional<NodeName> PeerNames::find(const base::Endpoint& address) {
    if (m_status && m_names.empty() && m_formerNames.empty()) {
        buildIndex();
    }
    const auto& names = m_names.contains(address) ? m_names : m_formerNames;
    const auto name = names.find(address);
    return name == names.end() ? std::nullopt : NodeName::fromOptionalField(name->second);
}

void PeerNames::buildIndex() {
    for (const diagnosis::MemberStatus& member : m_status->members) {
        const bool isFormer = member.verdict() == diagnosis::Verdict::Left ||
                              m_status->successors.contains(member.name());
        auto& names = isFormer ? m_formerNames : m_names;
        const auto [entry, isNew] = names.emplace(member.address(), member.name());
        if (!isNew) {
            // Several nodes share the address, so it identifies none of them.
            entry->second = {};
        }
    }
}

}  // namespace swimscope::gui
