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
    /// Matches each hash ring instance to a member by name, or else to the first member at the
    /// instance's address. The name comparison ignores the eight-digit random suffix that Grafana's
    /// dskit library appends to node names. `state` is the application state of `view`. It has
    /// rings only for dskit products such as Loki.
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
