#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/monitor/diagnosis/evidence/evidence.h"

namespace swimscope::diagnosis {

/// How far a node is from normal operation, regardless of the cause.
enum class NodeCondition : std::uint8_t {
    Gone,      ///< The node left, was replaced or reaped, or is not a member.
    Settled,   ///< The node responds, and all current member lists have it as alive.
    Disputed,  ///< The node responds, but some member list does not have it as alive.
    Silent,    ///< The node does not respond to this host.
    Down,      ///< The node does not respond, and its peers or its host confirm the failure.
};

/// What FindingTracker reads about the nodes in one evaluation.
class NodeConditions {
public:
    /// Both arguments must outlive the object.
    NodeConditions(const Observations& observed, const Evidence& evidence)
        : m_observed(observed), m_snapshot(observed.snapshot), m_evidence(evidence) {}

    NodeCondition of(std::string_view node) const;
    /// Returns the number of nodes that have neither left nor been replaced.
    std::size_t nodeCount() const;
    std::size_t downCount() const;
    /// See Finding::isAcknowledged.
    bool isAcknowledged(const Finding& finding) const;
    /// Returns true if the node does not respond, but was running until `since`.
    bool wasSeenToFail(std::string_view node, base::Instant since) const;
    /// Returns true if the node is a member that cannot show a recovery, because it does not
    /// respond. The member lists decide for a node that this host has not reached after `since`.
    bool isUnobservable(std::string_view node, base::Instant since) const;
    /// Returns true if the node accepts connections but responds to nothing.
    bool isHung(std::string_view node) const;
    const Observations& observations() const { return m_observed; }
    const Evidence& evidence() const { return m_evidence; }
    /// See FindingEvent::trace.
    std::vector<std::string> trace(const std::string& node) const;

private:
    const Observations& m_observed;
    const ClusterSnapshot& m_snapshot;
    const Evidence& m_evidence;
};

}  // namespace swimscope::diagnosis
