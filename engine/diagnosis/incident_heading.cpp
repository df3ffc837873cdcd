#include "engine/diagnosis/incident_heading.h"

#include <algorithm>
#include <set>

#include "engine/diagnosis/node_traits.h"
#include "engine/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {

namespace {

/// A recording rounds times to milliseconds.
constexpr base::Duration kRoundingError = std::chrono::milliseconds(2);

/// Returns true for a resolved symptom that the causes of its own period do not account for, such
/// as the outage of a whole rack.
bool isSeparateSymptom(const Finding& symptom, const Incident& incident) {
    if (!isSymptom(symptom.cause) || symptom.state != FindingState::Resolved) {
        return false;
    }
    std::size_t explainedCount = 0;
    for (const Finding* other : incident.findings) {
        const bool overlaps = other->since - kPollRoundTime <= symptom.until &&
                              other->until.value_or(symptom.since) >= symptom.since;
        if (overlaps && !isSymptom(other->cause) && !isConsequence(other->cause)) {
            explainedCount += other->nodes.size();
        }
    }
    return explainedCount < symptom.nodes.size();
}

// Each describe function returns an empty phrase if the incident does not have its form.

/// Describes the lead's condition on several nodes, including those that are not verified yet.
Phrase describeSharedCause(const Incident& incident) {
    const Finding& lead = *incident.lead;
    if (lead.nodes.size() != 1) {
        return {};
    }
    std::set<std::string> nodes;
    std::vector<NodeTrait> traits;
    for (const Finding* finding : incident.findings) {
        const bool isLikeLead = finding->cause == lead.cause && finding->state == lead.state &&
                                finding->nodes.size() == 1;
        if (isLikeLead && nodes.insert(finding->nodes.front()).second) {
            traits.insert(traits.end(), finding->traits.begin(), finding->traits.end());
        }
    }
    for (const Finding* finding : incident.findings) {
        const bool isUnverified = finding->cause == CauseCode::Suspected && finding->isAlarm();
        if (lead.cause == CauseCode::Dead && isUnverified && finding->nodes.size() > nodes.size()) {
            return finding->text;
        }
    }
    const std::size_t extraCount = nodes.size() - 1;
    if (extraCount == 0) {
        return {};
    }
    if (const auto& title = findRule(lead.cause).groupTitle) {
        return phrase(*title, nodes.size(), formatNodeGroup({nodes.begin(), nodes.end()}, traits));
    }
    return plural(extraCount, "{0} (and {1} more node)", "{0} (and {1} more nodes)", lead.text,
                  extraCount);
}

Phrase nameCondition(const Finding& finding) {
    if (finding.cause == CauseCode::Dead) {
        return phrase("down");
    }
    if (finding.cause == CauseCode::KeyMismatch) {
        return phrase("key mismatch");
    }
    const Phrase& name = findRule(finding.cause).candidate.name;
    return name.empty() ? base::verbatim(finding.code()) : name;
}

/// Describes two successive causes on one node, one of which is the lead's.
Phrase describeSuccession(const Incident& incident) {
    const Finding& lead = *incident.lead;
    if (lead.nodes.size() != 1 || isSymptom(lead.cause)) {
        return {};
    }
    const auto format = [](const Finding& first, const Finding& second) {
        return phrase("{0}: {1}, then {2}", first.nodes.front(), nameCondition(first),
                      nameCondition(second));
    };
    Phrase heading;
    for (const Finding* other : incident.findings) {
        if (other->nodes != lead.nodes || other->cause == lead.cause || isSymptom(other->cause)) {
            continue;
        }
        if (other->until && *other->until <= lead.since + kRoundingError) {
            heading = format(*other, lead);
        } else if (lead.until && *lead.until <= other->since + kRoundingError) {
            return format(lead, *other);
        }
    }
    return heading;
}

/// Returns the median duration if all periods were observed completely and are similar.
std::optional<base::Duration> findTypicalDuration(const std::vector<const Finding*>& findings) {
    std::vector<base::Duration> durations;
    for (const Finding* finding : findings) {
        if (!finding->until || !finding->isStartObserved() || !finding->isEndObserved()) {
            return std::nullopt;
        }
        durations.push_back(*finding->until - finding->since);
    }
    std::ranges::sort(durations);
    if (durations.back() / 2 >= durations.front()) {
        return std::nullopt;
    }
    const std::size_t count = durations.size();
    return std::chrono::round<std::chrono::seconds>(durations[(count - 1) / 2] / 2 +
                                                    durations[count / 2] / 2);
}

/// Describes a repetition of the lead's condition.
Phrase describeRepetition(const Incident& incident) {
    const Finding& lead = *incident.lead;
    // Symptoms and sampled evidence can lapse while the fault continues.
    if (isSymptom(lead.cause) || findRule(lead.cause).detection != Detection::Prompt) {
        return {};
    }
    const bool isNodeDown = lead.cause == CauseCode::Dead && lead.nodes.size() == 1;
    std::vector<const Finding*> periods;
    for (const Finding* finding : incident.findings) {
        const bool isSame = finding->cause == lead.cause && finding->nodes == lead.nodes;
        if (isSame && (isNodeDown || finding->text == lead.text)) {
            periods.push_back(finding);
        } else if (finding->cause == CauseCode::CrashLoop ||
                   isSeparateSymptom(*finding, incident)) {
            // Further periods have another code, so the count would be too low.
            return {};
        }
    }
    if (periods.size() < 2) {
        return {};
    }
    Phrase heading = isNodeDown ? phrase("{0} down {1} times", lead.nodes.front(), periods.size())
                                : phrase("{0}, {1} times", lead.text, periods.size());
    if (const std::optional<base::Duration> duration = findTypicalDuration(periods)) {
        return phrase("{0}, about {1} each", heading, formatDuration(*duration));
    }
    return heading;
}

Phrase describeLead(const Incident& incident) {
    for (const auto describe : {describeSharedCause, describeSuccession, describeRepetition}) {
        if (Phrase heading = describe(incident); !heading.empty()) {
            return heading;
        }
    }
    return incident.lead->text;
}

}  // namespace

Phrase formatHeading(const Incident& incident) {
    const Finding& lead = *incident.lead;
    const auto isOtherFault = [&](const Finding* other) {
        if (other->cause == lead.cause || other->nodes == lead.nodes ||
            other->state != lead.state) {
            return false;
        }
        if (isSymptom(other->cause)) {
            return !isSymptom(lead.cause) && isSeparateSymptom(*other, incident);
        }
        return !isConsequence(other->cause);
    };
    if (std::ranges::any_of(incident.findings, isOtherFault)) {
        return phrase("{0}, among other faults", describeLead(incident));
    }
    return describeLead(incident);
}

}  // namespace swimscope::diagnosis
