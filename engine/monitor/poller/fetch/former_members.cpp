#include "engine/monitor/poller/fetch/former_members.h"

#include <algorithm>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

void FormerMembers::add(base::Instant now, std::span<const KnownMember> reaped) {
    for (const KnownMember& member : reaped) {
        add(std::string(member.name()), {member.address(), now, member.wasLive});
    }
}

void FormerMembers::add(base::Instant now, const AddFormerMember& member) {
    add(member.name, {member.address, now, /*wasLive=*/false});
}

void FormerMembers::add(const std::string& name, Record former) {
    m_all[name] = former;
    if (m_all.size() > kMaxFormerMembers) {
        m_all.erase(std::min_element(m_all.begin(), m_all.end(), [](const auto& a, const auto& b) {
            return a.second.since < b.second.since;
        }));
    }
}

void FormerMembers::prune(base::Instant now, const KnownMembers& knownMembers) {
    std::erase_if(m_all, [&](const auto& entry) {
        return now - entry.second.since > kFormerRetention ||
               knownMembers.find(entry.first) != nullptr;
    });
}

}  // namespace swimscope::poller
