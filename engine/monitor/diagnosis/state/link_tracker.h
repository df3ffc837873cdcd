#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "engine/monitor/diagnosis/state/cluster_snapshot.h"
#include "engine/monitor/diagnosis/thresholds.h"
#include "engine/monitor/poller/event.h"

namespace swimscope::diagnosis {

/// Numbers of directed links between live nodes.
struct LinkCoverage {
    /// Links with a conclusive result that is at most kLinkRetention old.
    std::size_t tested = 0;
    std::size_t possible = 0;
};

/// The results of the indirect probes from one node to another.
struct LinkResults {
    /// Number of consecutive failures, and the times of the first and the last of them.
    std::uint32_t failures = 0;
    base::Instant firstFailure{};
    base::Instant lastFailure = base::Instant::min();
    base::Instant lastSuccess = base::Instant::min();
    /// Whether packets arrive in this direction. Set only while the probes fail.
    std::optional<bool> oneWayDelivered;
    /// See poller::LinkProbed::isOneWayTestPending.
    bool isOneWayTestPending = false;

    base::Instant lastResult() const { return std::max(lastFailure, lastSuccess); }
    bool hasResult() const { return lastResult() > base::Instant::min(); }
};

/// The probe results for an unordered pair of nodes.
struct PeerLink {
    /// Probes from the node with the lower name, and probes to that node.
    LinkResults forward;
    LinkResults back;
    /// When a probe last succeeded after several failures, and after a single failure.
    base::Instant repairedAt = base::Instant::min();
    base::Instant briefLossAt = base::Instant::min();

    std::uint32_t failures() const { return forward.failures + back.failures; }
    base::Instant firstFailure() const;
    /// Returns the direction that fails while the other one is known to work, or null.
    const LinkResults* findOnlyFailedDirection() const;
    base::Instant lastFailure() const { return std::max(forward.lastFailure, back.lastFailure); }
    base::Instant lastSuccess() const { return std::max(forward.lastSuccess, back.lastSuccess); }
};

/// Stores the conclusive results of indirect probes, for at most kMaxLinks pairs of nodes.
class LinkTracker {
public:
    /// By the two node names in ascending order.
    using Links = std::map<std::pair<std::string, std::string>, PeerLink>;

    void handleLinkProbe(base::Instant now, const poller::LinkProbed& probe);
    /// Removes the links that have had no result for kLinkRetention.
    void prune(base::Instant now);

    const Links& all() const { return m_links; }
    /// Returns the link between two nodes in either order, or null if it has no result.
    const PeerLink* find(const std::string& a, const std::string& b) const;
    /// Returns when a probe to or from the node last failed, or Instant::min().
    base::Instant findLastFailure(std::string_view node) const;
    /// Returns the coverage of a cluster that has `possible` directed links.
    LinkCoverage coverage(std::size_t possible) const;

private:
    Links m_links;
};

}  // namespace swimscope::diagnosis
