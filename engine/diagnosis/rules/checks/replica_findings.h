#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/apps/user_state.h"
#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/state/cluster_snapshot.h"
#include "engine/poller/member_view.h"

namespace swimscope::diagnosis {

/// Silences and notifications that the replicas of an Alertmanager do not hold alike: missing at
/// one, expired or otherwise different there. Grafana has an Alertmanager for each organisation,
/// and only those of one organisation share anything.
///
/// News takes its time, so a difference counts only when every replica was asked twice after the
/// newest form of a record was seen, and held the same both times.
class ReplicaFindings {
public:
    void handleView(const poller::MemberView& view, const apps::AlertmanagerState& state);
    /// What the wall shows at an instant; without it nothing is taken for expired.
    void syncWallClock(base::Instant instant, std::chrono::system_clock::time_point time);

    void find(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;

private:
    using WallTime = std::chrono::system_clock::time_point;

    /// A silence or a notification, as far as replicas must agree on it.
    struct Record {
        /// For a person.
        base::Phrase description;
        /// Equal for equal records.
        std::string content;
        std::string organization;
        std::optional<WallTime> endsAt;
        std::optional<WallTime> expiresAt;
        /// The replica's first view that had it in this form.
        base::Instant since{};
    };
    using Records = std::map<std::string, Record>;
    /// One kind of records of a replica, in its last view and the one before.
    struct Store {
        Records current;
        Records previous;
        void replace(Records records, base::Instant answeredAt);
        /// The form in both views, "" for a record that it lacks; nothing while the two differ.
        std::optional<std::string> stableContent(const std::string& id) const;
    };
    struct Replica {
        std::size_t views = 0;
        /// Whose records it holds; "" are those of Alertmanager, which has no organisations.
        std::set<std::string> organizations;
        base::Instant polledAt{};
        base::Instant previousPollAt{};
        Store silences;
        Store notifications;
    };
    /// How the replicas hold one record: in forms, "" for those that lack it.
    struct RecordVariants {
        std::string id;
        std::map<std::string, std::vector<std::string>> reporters;
        /// A form that is not "".
        const Record* record = nullptr;
    };
    struct Kind {
        Store Replica::*store;
        CauseCode finding;
        /// So many, at whom.
        base::Template<2> missing;
        base::Template<0> advice;
    };

    void findDisjointReplicas(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;
    void findRecords(const ClusterSnapshot& snapshot, const Kind& kind,
                     std::vector<Finding>& out) const;
    std::string findOrganization(const Kind& kind, const std::string& id) const;
    bool differs(const ClusterSnapshot& snapshot, const Kind& kind, const std::string& id) const;
    std::optional<RecordVariants> collectVariants(const ClusterSnapshot& snapshot, const Kind& kind,
                                                  const std::string& id) const;
    void reportRecord(const ClusterSnapshot& snapshot, const Kind& kind,
                      const RecordVariants& variants, std::vector<Finding>& out) const;
    base::Phrase formatVariant(const ClusterSnapshot& snapshot, const Kind& kind,
                               const RecordVariants& variants,
                               const std::vector<std::string>& reporters) const;
    std::optional<WallTime> toWallTime(base::Instant instant) const;

    std::map<std::string, Replica, std::less<>> m_replicas;
    std::optional<std::pair<base::Instant, WallTime>> m_wall;
};

}  // namespace swimscope::diagnosis
