#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "engine/apps/user_state.h"
#include "engine/base/phrase.h"
#include "engine/poller/member_view.h"

namespace swimscope::diagnosis {

/// The fields of an Alertmanager silence or notification on which replicas must agree.
struct ReplicaRecord {
    base::Phrase description;
    bool isSilence = false;
    std::string organization;
    /// Set only for a silence. The timestamp of a notification is not compared, because it changes
    /// with every notification.
    std::optional<base::WallTime> startsAt;
    std::optional<base::WallTime> endsAt;
    std::optional<base::WallTime> expiresAt;
    /// When the replica first reported the record with this content.
    base::Instant since{};

    bool hasSameContent(const ReplicaRecord& other) const {
        return startsAt == other.startsAt && endsAt == other.endsAt &&
               description == other.description;
    }
};

/// The state of one Alertmanager replica in its latest response.
struct Replica {
    /// The Grafana organizations that the replica serves. Only replicas of the same organization
    /// share state. A standalone Alertmanager has one organization with an empty name.
    std::set<std::string> organizations;
    /// By ID. At most kMaxStateRecords.
    std::map<std::string, ReplicaRecord> records;
    base::Instant polledAt{};
    /// When the replica was first polled or last lost all its records, as it does in a restart.
    base::Instant syncingSince{};

    /// Replaces the state with that of a response.
    void update(const poller::MemberView& view, const apps::AlertmanagerState& state);
};

}  // namespace swimscope::diagnosis
