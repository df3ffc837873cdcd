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

/// Detects silences and notifications that are missing, expired or different on some Alertmanager
/// replicas. Grafana runs one Alertmanager per organization, and only replicas of the same
/// organization share state.
///
/// Replication takes time, so a difference counts only if every replica was polled twice after the
/// newest version of the record appeared and returned the same content both times.
class ReplicaChecker {
public:
    void handleView(const poller::MemberView& view, const apps::AlertmanagerState& state);
    /// Maps `instant` to the wall-clock `time`. Until this is called, no record is treated as
    /// expired.
    void syncWallClock(base::Instant instant, std::chrono::system_clock::time_point time);

    void collectFindings(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;

private:
    using WallTime = std::chrono::system_clock::time_point;

    /// The fields of a silence or notification on which replicas must agree.
    struct Record {
        /// Human-readable description.
        base::Phrase description;
        /// Comparison key, equal for equal records.
        std::string content;
        std::string organization;
        std::optional<WallTime> endsAt;
        std::optional<WallTime> expiresAt;
        /// When the replica first reported the record with this content.
        base::Instant since{};
    };
    using Records = std::map<std::string, Record>;
    /// An Alertmanager replica's silences or notifications, from its latest and previous polls.
    struct RecordStore {
        Records current;
        Records previous;
        void replace(Records records, base::Instant answeredAt);
        /// Returns the record's content if it is equal in the latest and the previous view. Returns
        /// "" if both views lack the record, and nullopt if the views differ.
        std::optional<std::string> stableContent(const std::string& id) const;
    };
    struct Replica {
        std::size_t views = 0;
        /// The Grafana organizations that the replica serves. A standalone Alertmanager has no
        /// organizations and is represented by the empty name.
        std::set<std::string> organizations;
        base::Instant polledAt{};
        base::Instant previousPollAt{};
        RecordStore silences;
        RecordStore notifications;
    };
    /// The replicas grouped by the content that they have for one record. The key "" holds the
    /// replicas that lack it.
    struct RecordVariants {
        std::string id;
        std::map<std::string, std::vector<std::string>> reporters;
        /// The record from any replica that has it.
        const Record* record = nullptr;
    };
    struct RecordKind {
        RecordStore Replica::*store;
        CauseCode finding;
        /// Message template that takes the number of records and the replicas that lack them.
        base::Template<2> missing;
        base::Template<0> advice;
    };

    void detectDisjointReplicas(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;
    void detectDivergedRecords(const ClusterSnapshot& snapshot, const RecordKind& kind,
                               std::vector<Finding>& out) const;
    std::string findRecordOrganization(const RecordKind& kind, const std::string& id) const;
    bool hasRecordDiverged(const ClusterSnapshot& snapshot, const RecordKind& kind,
                           const std::string& id) const;
    std::optional<RecordVariants> collectVariants(const ClusterSnapshot& snapshot,
                                                  const RecordKind& kind,
                                                  const std::string& id) const;
    void reportDivergedRecord(const ClusterSnapshot& snapshot, const RecordKind& kind,
                              const RecordVariants& variants, std::vector<Finding>& out) const;
    base::Phrase formatVariant(const ClusterSnapshot& snapshot, const RecordKind& kind,
                               const RecordVariants& variants,
                               const std::vector<std::string>& reporters) const;
    std::optional<WallTime> toWallTime(base::Instant instant) const;

    std::map<std::string, Replica, std::less<>> m_replicas;
    std::optional<std::pair<base::Instant, WallTime>> m_wall;
};

}  // namespace swimscope::diagnosis
