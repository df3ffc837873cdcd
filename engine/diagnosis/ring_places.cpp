#include "engine/diagnosis/ring_places.h"

namespace swimscope::diagnosis {

namespace {

constexpr const char* kZone = "zone";

std::string_view withoutRandomDigits(std::string_view name) {
    constexpr std::size_t kDigits = 8;
    const std::size_t dash = name.rfind('-');
    const bool random = dash != std::string_view::npos && name.size() == dash + 1 + kDigits &&
                        name.find_first_not_of("0123456789abcdef", dash + 1) == name.npos;
    return random ? name.substr(0, dash) : name;
}

/// Who is who in one view.
class Listing {
public:
    explicit Listing(const watch::View& view) {
        for (const watch::Row& row : view.rows) {
            m_byName.emplace(row.name(), row.name());
            m_byName.emplace(withoutRandomDigits(row.name()), row.name());
            m_byAddress.emplace(row.identity->address().ip, row.name());
        }
    }
    /// "" for somebody who is not listed.
    std::string_view find(const proto::RingInstance& instance) const {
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

RingPlaces::RingPlaces(const watch::View& view, const dialect::PeekState& state) {
    const auto* held = std::get_if<dialect::RingState>(&state);
    if (held == nullptr) {
        return;
    }
    const Listing listing(view);
    for (const dialect::RingState::Ring& ring : held->rings) {
        for (const proto::RingInstance& instance : ring.instances) {
            const std::string_view member = listing.find(instance);
            if (member.empty()) {
                continue;
            }
            dialect::Tags& places = m_places[std::string(member)];
            places[ring.key] = instance.state + (instance.readOnly ? ", read only" : "");
            if (!instance.zone.empty()) {
                places[kZone] = instance.zone;
            }
        }
    }
}

const dialect::Tags& RingPlaces::of(std::string_view member) const {
    static const dialect::Tags kNone;
    const auto found = m_places.find(member);
    return found == m_places.end() ? kNone : found->second;
}

void describeRing(const dialect::Tags& places, dialect::MemberRole& role) {
    for (const auto& [key, value] : places) {
        if (key == kZone) {
            role.datacenter = value;
        } else {
            role.role += (role.role.empty() ? "" : ", ") + key + " " + value;
        }
    }
}

}  // namespace swimscope::diagnosis
