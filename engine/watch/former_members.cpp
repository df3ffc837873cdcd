#include "engine/watch/former_members.h"

#include <algorithm>

#include "engine/watch/limits.h"

namespace swimscope::watch {

void FormerMembers::add(base::Instant now, std::span<const KnownMember> forgotten) {
    for (const KnownMember& contact : forgotten) {
        add(std::string(contact.name()), {contact.address(), now, contact.livedLast});
    }
}

void FormerMembers::add(base::Instant now, const std::string& name, const base::Endpoint& address) {
    add(name, {address, now, /*lived=*/false});
}

void FormerMembers::add(const std::string& name, Former former) {
    m_all[name] = former;
    if (m_all.size() > kMaxFormer) {
        m_all.erase(std::min_element(m_all.begin(), m_all.end(), [](const auto& a, const auto& b) {
            return a.second.since < b.second.since;
        }));
    }
}

void FormerMembers::tidy(base::Instant now, const KnownMembers& contacts) {
    std::erase_if(m_all, [&](const auto& entry) {
        return now - entry.second.since > kFormerKept || contacts.find(entry.first) != nullptr;
    });
}

}  // namespace swimscope::watch
