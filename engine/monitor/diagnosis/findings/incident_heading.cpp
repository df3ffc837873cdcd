#include "engine/monitor/diagnosis/findings/incident_heading.h"

#include <algorithm>
#include <set>

#include "engine/monitor/diagnosis/evidence/node_traits.h"
#include "engine/monitor/diagnosis/findings/node_label.h"
#include "engine/monitor/diagnosis/findings/refinement.h"
#include "engine/monitor/diagnosis/rules/registry.h"
#include "engine/monitor/diagnosis/status/finding_subject.h"

namespace swimscope::diagnosis {

namespace {

/// The nodes that have the condition of an incident's lead.
struct AffectedGroup {
    std::size_t size = 0;
    Phrase description;
};

/// A node that is gone while not observed may have left, so no heading counts it as down.
bool isAboutOneFaultyNode(const Finding& finding) {
    return finding.nodes.size() == 1 && finding.subject != kGoneNodesSubject;
}

/// Returns nullopt unless several nodes have their own findings of the lead's cause.
std::optional<AffectedGroup> findAffectedGroup(const Incident& incident) {
    const Finding& lead = *incident.lead;
    if (!isAboutOneFaultyNode(lead)) {
        return std::nullopt;
    }
    std::set<std::string> nodes;
    std::vector<NodeTrait> traits;
    for (const Finding* finding : incident.findings) {
        const bool isLikeLead = finding->cause == lead.cause && finding->state == lead.state &&
                                isAboutOneFaultyNode(*finding);
        if (isLikeLead && nodes.insert(labelCulprit(*finding)).second) {
            traits.insert(traits.end(), finding->traits.begin(), finding->traits.end());
        }
    }
    if (nodes.size() == 1) {
        return std::nullopt;
    }
    return AffectedGroup{nodes.size(), formatNodeGroup({nodes.begin(), nodes.end()}, traits)};
}

// Each describe function returns an empty phrase if the incident does not have its form.

/// Describes the lead's condition on several nodes.
Phrase describeSharedCause(const Incident& incident) {
    const std::optional<AffectedGroup> group = findAffectedGroup(incident);
    if (!group) {
        return {};
    }
    const Finding& lead = *incident.lead;
    if (const auto& title = findRule(lead.cause).groupTitle) {
        return phrase(*title, group->size, group->description);
    }
    const std::size_t extraCount = group->size - 1;
    return plural(extraCount, "{0} (and {1} more node)", "{0} (and {1} more nodes)", lead.text,
                  extraCount);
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

bool isSeparatedByRecovery(const Finding& earlier, const Finding& later) {
    // A hang also ends when the process is killed, which the next poll shows as a death.
    if (earlier.cause == CauseCode::Hung && later.cause == CauseCode::Dead) {
        return false;
    }
    // The times of a history are untrusted, so a sum of durations could overflow.
    const double end = base::toSeconds(earlier.until.value_or(later.since).time_since_epoch()) +
                       base::toSeconds(earlier.endMargin);
    return end <
           base::toSeconds(later.since.time_since_epoch()) - base::toSeconds(later.startMargin);
}

/// Describes a node that was down and, with a recovery in between, also hung. While the incident is
/// active, the lead describes the present.
Phrase describeMixedSilences(const Incident& incident) {
    const Finding& lead = *incident.lead;
    if (incident.isActive() || !isSilence(lead.cause) || !isAboutOneFaultyNode(lead)) {
        return {};
    }
    std::set<CauseCode> causes;
    std::size_t periods = 0;
    const Finding* previous = nullptr;
    for (const Finding* finding : incident.findings) {
        if (!isSilence(finding->cause) || finding->nodes != lead.nodes) {
            continue;
        }
        causes.insert(finding->cause);
        if (previous == nullptr || isSeparatedByRecovery(*previous, *finding)) {
            ++periods;
        }
        if (previous == nullptr || previous->until < finding->until) {
            previous = finding;
        }
    }
    return causes.size() > 1 && periods > 1
               ? phrase("{0} stopped responding at least {1} times", labelCulprit(lead), periods)
               : Phrase();
}

/// Describes a repetition of the lead's condition.
Phrase describeRepetition(const Incident& incident) {
    const Finding& lead = *incident.lead;
    // Symptoms and sampled evidence can lapse while the fault continues.
    if (isSymptom(lead.cause) || findRule(lead.cause).detection != Detection::Prompt) {
        return {};
    }
    const bool isNodeDown = lead.cause == CauseCode::Dead && isAboutOneFaultyNode(lead);
    std::vector<const Finding*> periods;
    for (const Finding* finding : incident.findings) {
        const bool isSame = finding->cause == lead.cause && finding->nodes == lead.nodes;
        if (isSame && (isNodeDown || finding->text == lead.text)) {
            periods.push_back(finding);
        }
    }
    if (periods.size() < 2) {
        return {};
    }
    // One finding can contain several failures, and the node may only have been cut off.
    Phrase heading = isNodeDown ? phrase("{0} stopped responding at least {1} times",
                                         labelCulprit(lead), periods.size())
                                : phrase("{0}, {1} times", lead.text, periods.size());
    if (const std::optional<base::Duration> duration = findTypicalDuration(periods)) {
        return phrase("{0}, about {1} each", heading, formatDuration(*duration));
    }
    return heading;
}

std::size_t countLeadPeriods(const Incident& incident) {
    return static_cast<std::size_t>(
        std::ranges::count_if(incident.findings, [&](const Finding* each) {
            return each->cause == incident.lead->cause && each->subject == incident.lead->subject;
        }));
}

/// Returns true if a period of the lead's cause and subject has other nodes than the lead.
bool hasPeriodOfOtherNodes(const Incident& incident) {
    const Finding& lead = *incident.lead;
    const std::set<std::string_view> leadNodes(lead.nodes.begin(), lead.nodes.end());
    return std::ranges::any_of(incident.findings, [&](const Finding* each) {
        const std::set<std::string_view> nodes(each->nodes.begin(), each->nodes.end());
        return each->cause == lead.cause && each->subject == lead.subject && nodes != leadNodes;
    });
}

/// Returns true if the incident may have only the first exits of a crash loop, which counts all of
/// them.
bool isPartOfCrashLoop(const Incident& incident, const Finding& loop) {
    const base::Instant end = incident.findings.back()->until.value_or(base::Instant::max());
    const bool overlaps = loop.since <= end && incident.findings.front()->since <=
                                                   loop.until.value_or(base::Instant::max());
    return incident.lead->cause == CauseCode::Dead && incident.lead->nodes == loop.nodes &&
           overlaps;
}

}  // namespace

Phrase selectAdvice(const Incident& incident) {
    // Without a group title, the heading names the lead's node.
    const auto& advice = findRule(incident.lead->cause).groupAdvice;
    const std::optional<AffectedGroup> group = findAffectedGroup(incident);
    return advice && group ? phrase(*advice, group->description) : incident.lead->advice;
}

Phrase formatHeading(const Incident& incident, const std::vector<const Finding*>& crashLoops) {
    const std::size_t periods = countLeadPeriods(incident);
    for (const Finding* loop : crashLoops) {
        if (periods > 1 && incident.nodes.size() == 1 && isPartOfCrashLoop(incident, *loop)) {
            return phrase("{0} down at least {1} times", labelCulprit(*incident.lead), periods);
        }
    }
    for (const auto describe : {describeSharedCause, describeMixedSilences, describeRepetition}) {
        if (Phrase heading = describe(incident); !heading.empty()) {
            return heading;
        }
    }
    if (periods == 1 || incident.isActive()) {
        return incident.lead->text;
    }
    // The title alone would present the times of one finding as those of the incident.
    if (hasPeriodOfOtherNodes(incident)) {
        return plural(periods - 1, "{0} (and {1} similar finding)",
                      "{0} (and {1} similar findings)", incident.lead->text, periods - 1);
    }
    return phrase("{0}, reported {1} times", incident.lead->text, periods);
}

}  // namespace swimscope::diagnosis
