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

}  // namespace

std::vector<const poller::ViewRow*> matchRingInstances(const poller::MemberView& view,
                                                       const apps::RingState::Ring& ring) {
    const auto offer = [](const poller::ViewRow*& chosen, const poller::ViewRow& row) {
        if (!chosen || (!wire::isLiveState(chosen->state) && wire::isLiveState(row.state))) {
            chosen = &row;
        }
    };
    std::map<std::string_view, const poller::ViewRow*> byName;
    for (const apps::RingInstance& instance : ring.instances) {
        byName.emplace(instance.id, nullptr);
    }
    std::map<base::IpAddress, const poller::ViewRow*> byAddress;
    for (const poller::ViewRow& row : view.rows) {
        auto named = byName.find(row.name());
        named = named != byName.end() ? named : byName.find(stripRandomSuffix(row.name()));
        offer(named != byName.end() ? named->second : byAddress[row.identity->address().ip], row);
    }
    std::vector<const poller::ViewRow*> rows;
    for (const apps::RingInstance& instance : ring.instances) {
        const poller::ViewRow* named = byName[instance.id];
        const auto address = base::Endpoint::parse(instance.address);
        rows.push_back(named || !address ? named : byAddress[address->ip]);
    }
    return rows;
}

RingMembership::RingMembership(const poller::MemberView& view, const apps::UserState& state) {
    const auto* ringState = std::get_if<apps::RingState>(&state);
    if (ringState == nullptr) {
        return;
    }
    for (const apps::RingState::Ring& ring : ringState->rings) {
        const std::vector<const poller::ViewRow*> rows = matchRingInstances(view, ring);
        for (std::size_t i = 0; i < rows.size(); ++i) {
            if (rows[i]) {
                add(rows[i]->name(), ring.key, ring.instances[i]);
            }
        }
    }
}

void RingMembership::add(std::string_view member, const std::string& key,
                         const apps::RingInstance& instance) {
    apps::Tags& tags = m_tags[std::string(member)];
    tags[key] = instance.state + (instance.readOnly ? ", read-only" : "");
    if (!instance.zone.empty()) {
        tags[kZone] = instance.zone;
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
