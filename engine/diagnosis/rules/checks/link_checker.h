#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/rules/finding_tracker.h"
#include "engine/diagnosis/state/cluster_snapshot.h"
#include "engine/diagnosis/state/partitions.h"
#include "engine/poller/event.h"

namespace swimscope::diagnosis {

/// Numbers of directed links between live nodes.
struct LinkCoverage {
    /// Links with the result of an indirect probe.
    std::size_t tested = 0;
    std::size_t possible = 0;
};

/// Detects broken and one-way links from indirect probes. A single failed probe is not enough for a
/// finding. A link is reported only if the failure repeats, the reverse direction also fails, or a
/// one-way test fails. A one-way test checks packet delivery in a single direction.
class LinkChecker {
public:
    void handleLinkProbe(base::Instant now, const poller::LinkProbed& probe);
    LinkCoverage coverage(const ClusterSnapshot& snapshot) const;

    /// Appends the link findings to `out`. Omits failures that a partition explains.
    void collectFindings(const ClusterSnapshot& snapshot, const Partitions& partitions,
                         std::vector<Finding>& out) const;

private:
    struct Link {
        std::uint32_t from = 0;
        std::uint32_t to = 0;
        std::uint32_t failures = 0;
        /// Whether packets from `from` arrive at `to`, tested without the reverse path that an ack
        /// needs. Set only while probes on this link fail.
        std::optional<bool> oneWayDelivered;
        bool hasSucceeded = false;
        base::Instant firstFailure{};
        base::Instant last{};
    };

    std::optional<std::uint32_t> findOrAddId(const std::string& name);
    const Link* findLink(std::uint32_t from, std::uint32_t to) const;
    bool shouldReport(const ClusterSnapshot& snapshot, const Partitions& partitions,
                      const Link& link) const;
    void reportBadLinks(const ClusterSnapshot& snapshot, const std::vector<const Link*>& bad,
                        std::vector<Finding>& out) const;
    std::vector<bool> detectIsolatedNodes(const ClusterSnapshot& snapshot,
                                          const std::vector<const Link*>& bad,
                                          std::vector<Finding>& out) const;
    using Groups = std::vector<std::vector<std::string>>;
    Groups findGroups(const ClusterSnapshot& snapshot, std::optional<std::uint32_t> excluded) const;
    Groups findBridgedGroups(const ClusterSnapshot& snapshot) const;
    /// Reports a partition if the failed links divide the nodes into groups. Returns false if they
    /// do not.
    bool detectPartition(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;
    void reportPacketLoss(const std::string& name, std::size_t partners,
                          std::vector<Finding>& out) const;
    /// Builds the finding for a node that none of `peerCount` peers can reach.
    Finding makeIsolationFinding(const ClusterSnapshot& snapshot, std::uint32_t id,
                                 std::size_t peerCount, base::Instant since) const;
    static bool hasPassedOneWayTest(const Link& link);
    static bool hasFailedOneWayTest(const Link& link);
    static const Link* findOneWayFailure(const Link& a, const Link& b);
    void reportLinkFailure(const ClusterSnapshot& snapshot, const Link& bad,
                           std::vector<Finding>& out) const;
    void reportOneWayLink(const Link& cut, std::vector<Finding>& out) const;
    void reportAsymmetricLink(const Link& bad, std::vector<Finding>& out) const;
    void reportBrokenLink(const Link& bad, const Link* back, std::vector<Finding>& out) const;
    FindingBuilder makeLinkFinding(CauseCode kind, const Link& link,
                                   const std::string& subject) const;
    base::Phrase formatProbeFailure(const Link& link) const;

    std::vector<std::string> m_names;
    std::unordered_map<std::string, std::uint32_t> m_ids;
    std::unordered_map<std::uint64_t, Link> m_links;
    /// Nodes that do not respond to indirect probe requests, so their outgoing links are unknown.
    std::unordered_set<std::uint32_t> m_unresponsiveHelpers;
};

}  // namespace swimscope::diagnosis
