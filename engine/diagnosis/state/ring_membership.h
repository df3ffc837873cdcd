#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "engine/apps/event.h"
#include "engine/apps/member_role.h"
#include "engine/apps/user_state.h"
#include "engine/poller/member_view.h"

namespace swimscope::diagnosis {

class Archive;

/// Maps member names to their entries in the hash rings of Loki, Mimir, Tempo and Cortex. The
/// entries are tags, for example "collectors/ring" with the value "ACTIVE", and "zone".
class RingMembership {
public:
    RingMembership() = default;
    /// `state` is the application state of `view`. It has rings only for dskit products such as
    /// Loki.
    RingMembership(const poller::MemberView& view, const apps::UserState& state);

    /// Adds an instance of the ring `key` to the tags of `member`.
    void add(std::string_view member, const std::string& key, const apps::RingInstance& instance);

    bool empty() const { return m_tags.empty(); }
    /// Returns the member's ring tags. Empty if it is in no ring.
    const apps::Tags& memberTags(std::string_view member) const;

private:
    friend void transfer(Archive&, RingMembership&);

    std::map<std::string, apps::Tags, std::less<>> m_tags;
};

/// Returns the row of `view` for each instance of `ring`, or null if the node is not listed. An
/// instance is matched by name, without the eight-digit random suffix that dskit appends to node
/// names, or else by IP address. Live nodes are preferred. A node that another instance matches by
/// name is not matched by address, because addresses are reused.
std::vector<const poller::ViewRow*> matchRingInstances(const poller::MemberView& view,
                                                       const apps::RingState::Ring& ring);

/// Fills the role and datacenter of `role` from a member's ring tags.
void applyRingTags(const apps::Tags& tags, apps::MemberRole& role);

}  // namespace swimscope::diagnosis
