#pragma once

#include <map>
#include <string>
#include <string_view>

#include "engine/apps/event.h"
#include "engine/apps/member_role.h"
#include "engine/apps/user_state.h"
#include "engine/poller/member_view.h"

namespace swimscope::diagnosis {

/// Where the members of Loki, Mimir, Tempo and Cortex stand in the rings by which they share work:
/// by name, and in the words of tags. "collectors/ring" is "ACTIVE", and "zone" its zone.
class RingMembership {
public:
    RingMembership() = default;
    /// An instance is the member of its name, to which dskit may have added eight random digits, or
    /// else the first one at its address. `state` came with the view; none but dskit's has rings.
    RingMembership(const poller::MemberView& view, const apps::UserState& state);

    bool empty() const { return m_tags.empty(); }
    /// Empty for whoever stands in no ring.
    const apps::Tags& tagsFor(std::string_view member) const;

private:
    std::map<std::string, apps::Tags, std::less<>> m_tags;
};

/// Enters a member's places where other products say what a member is.
void applyRingTags(const apps::Tags& tags, apps::MemberRole& role);

}  // namespace swimscope::diagnosis
