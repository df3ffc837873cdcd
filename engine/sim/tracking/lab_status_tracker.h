#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/apps/event.h"
#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/suspicion_record.h"
#include "engine/swim/event.h"

namespace swimscope::sim {

/// Builds the ClusterStatus of a lab from the member list of the viewpoint, which is the node from
/// which the user views the lab. A lab is not polled, so the status has members and counts, but no
/// member views, findings or headline. A reaped member keeps its last state, up to
/// kMaxReapedMembers of them. To switch to another viewpoint, create a new tracker.
class LabStatusTracker {
public:
    /// Applies a complete member list. Members that the list omits are marked as reaped at `now`.
    void applyMemberList(base::Instant now, const std::vector<swim::Member>& members);
    /// Applies an event that the node named `viewpoint` emitted. If the event changed which nodes
    /// suspect a member, returns that member with the updated list.
    std::optional<diagnosis::SuspectedNode> handleEvent(base::Instant now,
                                                        std::string_view viewpoint,
                                                        const swim::Event& event);
    void setSerfStatus(const apps::StatusChanged& change);

    /// Returns the status, or null if nothing has changed since the last call. The first call
    /// always returns a status. Linear in the number of members.
    diagnosis::ClusterStatusRef takeStatus(base::Instant now);

private:
    struct Entry {
        diagnosis::MemberStatus status;
        std::vector<diagnosis::SuspicionRecord> suspicions;
    };

    /// Creates or updates the member's entry. `since` is used only if the state has changed.
    Entry& updateMember(const swim::Member& member, base::Instant since);
    void markReaped(base::Instant now, std::string_view name);
    void setStatus(Entry& entry, wire::IdentityRef identity, diagnosis::NodeEvaluation evaluation);

    std::map<std::string, Entry, std::less<>> m_members;
    /// Names in the order in which they were reaped. A member may have returned since.
    std::deque<std::string> m_reaped;
    bool m_changed = true;
};

}  // namespace swimscope::sim
