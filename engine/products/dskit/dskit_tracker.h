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
    /// Returns true if writes go through Kafka, so the ingester ring does not decide about them.
    bool hasPartitionRing() const;

private:
    RingTracker m_tracker;
    std::vector<RingStatus> m_rings;
    /// The keys of the rings that could not be decoded, and when a response last had each.
    std::map<std::string, base::Instant> m_undecodedRings;
    /// When a state was last decoded to its end. If none is, a ring may be missing.
    std::optional<base::Instant> m_completeAt;
    bool m_isAlwaysTruncated = false;
};

}  // namespace swimscope::products
