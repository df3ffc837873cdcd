#pragma once

#include "engine/products/dskit/ring_tracker.h"

namespace swimscope::products {

/// Connects the merged hash rings to the diagnosis. A node keeps one row per process: an instance
/// has a row for as long as it is in a ring, and the row of its previous process is removed once no
/// member list has it.
class DskitTracker final : public ProductTracker, public InstanceRegistry {
public:
    void handleView(const poller::MemberView& view) override;
    InstanceRegistry* instanceRegistry() override;
    std::optional<app_protocols::MemberRole> refineRole(
        std::string_view node, const app_protocols::MemberRole& role) const override;
    void collectEvidence(const Observations& observed, Evidence& evidence) const override;
    void report(CauseCode rule, const RuleContext& context, Reporter& out) const override;
    void summarize(const ClusterStatus& status, const ObservationStore& store,
                   ProductSummary& summary) const override;

    RowChanges updateInstances(base::Instant now, const ObservationStore& store,
                               const Conclusions& previous) override;
    const app_protocols::Tags& nodeTags(std::string_view node) const override;
    bool isRestartAfterCrash(const MemberStatus& former,
                             const std::string& successor) const override;
    bool isInstance(const poller::MemberView& view) const override;
    std::set<std::string_view> listNodesFromOtherClusters() const override;
    bool describeGroups(const std::vector<std::vector<std::string>>& groups,
                        FindingBuilder& finding) const override;

    const RingTracker& tracker() const { return m_tracker; }
    /// Returns the rings as of the current evaluation, the ingester ring first.
    std::span<const RingStatus> rings() const;
    /// Returns the partition rings as of the current evaluation.
    std::span<const PartitionRing> partitionRings() const;
    /// Returns true if gossip has any partition ring, even one that could not be decoded.
    bool hasPartitionRing() const;
    /// Returns true for an ingester ring whose instances own no partitions. Owners read from Kafka.
    bool receivesWrites(const RingStatus& ring) const;
    /// Returns true if the ring keys, or else the agent's configuration, belong only to Loki. Each
    /// product has its own replication policy, and only that of Loki has been tested.
    bool isLoki(const ConfiguredAgent& agent) const;

private:
    struct UndecodedRing {
        bool isPartitionRing = false;
        /// When a response last had the ring.
        base::Instant listedAt{};
    };

    bool hasUndecodedPartitionRing() const;

    RingTracker m_tracker;
    std::vector<RingStatus> m_rings;
    /// The rings that could not be decoded, by key.
    std::map<std::string, UndecodedRing> m_undecodedRings;
    /// When a state was last decoded to its end. If none is, a ring may be missing.
    std::optional<base::Instant> m_completeAt;
    bool m_isAlwaysTruncated = false;
};

}  // namespace swimscope::products
