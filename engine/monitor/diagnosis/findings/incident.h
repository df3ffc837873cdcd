#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/diagnosis/status/finding.h"

namespace swimscope::diagnosis {

/// Findings of one fault, with the symptoms that they have explained. An incident is computed when
/// needed and is never stored. It has no start, duration or evidence of its own. It is
/// valid for as long as its findings are.
struct Incident {
    /// The ID of the finding that fired first.
    std::string id;
    /// In order of their starts. Never empty.
    std::vector<const Finding*> findings;
    /// The finding to show first, which is never an explained symptom. The criteria are, in order:
    /// active, not acknowledged, severe, with many nodes, with the best explanation, and early.
    const Finding* lead = nullptr;
    /// The highest severity of the active findings, or of all findings if none is active.
    Severity severity = Severity::Info;
    /// The nodes at fault in the same findings, except for explained symptoms, without duplicates.
    /// Those of `lead` come first.
    std::vector<std::string> nodes;
    /// The title of `lead`, or a summary such as "40 nodes down: all of rack=r010" or "web-1
    /// stopped responding at least 5 times".
    base::Phrase heading;
    /// The advice of `lead`, or that for the group if `heading` is the group title of a rule.
    base::Phrase advice;

    bool isActive() const { return lead->state == FindingState::Active; }
    bool isAlarm() const { return isActive() && severity != Severity::Info; }
    /// Returns true if all active findings are acknowledged.
    bool isAcknowledged() const { return isActive() && lead->isAcknowledged; }
};

/// Groups findings for display.
///  1. A symptom belongs to the incident of its Finding::explainedBy.
///  2. Findings of one cause and several subjects form an incident if they began within
///     kGroupingWindow (15 s) of the first.
///  3. The remaining findings of one cause and subject form an incident if they are at most
///     kIncidentGap (5 min) apart, unless both list nodes and have none in common.
///  4. An active symptom of a joint failure belongs to the incident of the dead nodes that it
///     lists, because the polling budget verifies a large group in parts.
///  5. A consequence, such as a lost server or too few nodes, belongs to the incident of the outage
///     within which it lies, give or take kGroupingWindow. It never leads or provides the ID.
///  6. Groups about the same single node, and partitions with and without a bridge, form one
///     incident if one cause continues the other; see isContinuation().
///
/// A later finding therefore moves a resolved cause under another one only by rules 5 and 6.
///
/// `since` and `until` must be on one clock. A finding without `until` has no end. The result has
/// the active incidents first, then the more severe ones, outages, confirmed causes, and the newer
/// ones. The function is pure and thread-safe, and takes O(n log n) time for n node references.
std::vector<Incident> groupIncidents(std::vector<const Finding*> findings);

/// Returns the active and the recently resolved incidents of `status`, which must outlive them.
std::vector<Incident> listIncidents(const ClusterStatus& status);

/// Returns the incident that has the finding with this ID, or null.
const Incident* findIncident(const std::vector<Incident>& incidents, std::string_view findingId);

}  // namespace swimscope::diagnosis
