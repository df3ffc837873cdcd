#include "engine/diagnosis/state/ring_membership.h"

namespace swimscope::diagnosis {

namespace {

constexpr const char* kZone = "zone";

std::string_view stripRandomSuffix(std::string_view name) {
    constexpr std::size_t kDigits = 8;
    const std::size_t dash = name.rfind('-');
    const bool random = dash != std::string_view::npos && name.size() == dash + 1 + kDigits &&
                        name.find_first_not_of("0123456789abcdef", dash + 1) == name.npos;
    return random ? name.substr(0, dash) : name;
}

/// Finds the members of one view by name or IP address.
class MemberLookup {
public:
    explicit MemberLookup(const poller::MemberView& view) {
        for (const poller::ViewRow& row : view.rows) {
            m_byName.emplace(row.name(), row.name());
            m_byName.emplace(stripRandomSuffix(row.name()), row.name());
            m_byAddress.emplace(row.identity->address().ip, row.name());
        }
    }
    /// Returns the member name for a ring instance, or an empty string if it is not listed.
    std::string_view find(const apps::RingInstance& instance) const {
        if (const auto named = m_byName.find(instance.id); named != m_byName.end()) {
            return named->second;
        }
        const auto address = base::Endpoint::parse(instance.address);
        const auto there = address ? m_byAddress.find(address->ip) : m_byAddress.end();
        return there == m_byAddress.end() ? std::string_view() : there->second;
    }

private:
    std::map<std::string_view, std::string_view> m_byName;
    std::map<base::IpAddress, std::string_view> m_byAddress;
};

}  // namespace

RingMembership::RingMembership(const poller::MemberView& view, const apps::UserState& state) {
    const auto* ringState = std::get_if<apps::RingState>(&state);
    if (ringState == nullptr) {
        return;
    }
    const MemberLookup lookup(view);
    for (const apps::RingState::Ring& ring : ringState->rings) {
        for (const apps::RingInstance& instance : ring.instances) {
            const std::string_view member = lookup.find(instance);
            if (member.empty()) {
                continue;
            }
            apps::Tags& tags = m_tags[std::string(member)];
            tags[ring.key] = instance.state + (instance.readOnly ? ", read-only" : "");
            if (!instance.zone.empty()) {
                tags[kZone] = instance.zone;
            }
        }
    }
}

const apps::Tags& RingMembership::memberTags(std::string_view member) const {
    static const apps::Tags kNone;
    const auto found = m_tags.find(member);
    return found == m_tags.end() ? kNone : found->second;
}

void applyRingTags(const apps::Tags& tags, apps::MemberRole& role) {
    for (const auto& [key, value] : tags) {
        if (key == kZone) {
            role.datacenter = value;
        } else {
            role.role += (role.role.empty() ? "" : ", ") + key + " " + value;
        }
    }
}

}  // namespace swimscope::diagnosis
