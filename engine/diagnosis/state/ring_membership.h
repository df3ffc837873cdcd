#pragma once

#include <map>
#include <string>
#include <string_view>

#include "engine/apps/event.h"
#include "engine/apps/member_role.h"
#include "engine/apps/user_state.h"
#include "engine/poller/member_view.h"

namespace swimscope::diagnosis {

/// Maps member names to their entries in the hash rings of Loki, Mimir, Tempo and Cortex. The
/// entries are tags, for example "collectors/ring" with the value "ACTIVE", and "zone".
class RingMembership {
public:
    RingMembership() = default;
    /// Matches each ring instance to a member by name, ignoring dskit's eight-digit random suffix,
    /// or else to the first member at its address. `state` is the application state of `view`. Only
    /// dskit state has rings.
    RingMembership(const poller::MemberView& view, const apps::UserState& state);

    bool empty() const { return m_tags.empty(); }
    /// Returns the member's ring tags. Empty if it is in no ring.
    const apps::Tags& memberTags(std::string_view member) const;

private:
    std::map<std::string, apps::Tags, std::less<>> m_tags;
};

/// Fills the role and datacenter of `role` from a member's ring tags.
void applyRingTags(const apps::Tags& tags, apps::MemberRole& role);

}  // namespace swimscope::diagnosis
