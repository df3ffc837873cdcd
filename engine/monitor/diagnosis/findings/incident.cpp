#include "engine/monitor/diagnosis/findings/incident.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "engine/monitor/diagnosis/findings/incident_heading.h"
#include "engine/monitor/diagnosis/findings/refinement.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/rules/registry.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

using FindingGroup = std::vector<const Finding*>;

void sortByStart(FindingGroup& findings) {
    std::ranges::sort(findings, {}, [](const Finding* finding) {
        return std::tie(finding->since, finding->subject, finding->id);
    });
}

/// Groups the findings of one cause that began together. `findings` are in order of their starts.
std::vector<FindingGroup> groupByStart(const FindingGroup& findings) {
    std::vector<FindingGroup> groups;
    std::map<std::string_view, std::size_t> latest;
    for (const Finding* finding : findings) {
        const auto [entry, isFirst] = latest.try_emplace(finding->code());
        if (isFirst || groups[entry->second].front()->since < finding->since - kGroupingWindow) {
            entry->second = groups.size();
            groups.emplace_back();
        }
        groups[entry->second].push_back(finding);
    }
    return groups;
}

/// Returns true if `later` repeats `earlier`, which has the same cause and subject.
bool isRepetition(const Finding& earlier, const Finding& later) {
    if (earlier.until.value_or(later.since) < later.since - kIncidentGap) {
        return false;
    }
    if (earlier.nodes.empty() || later.nodes.empty()) {
        return true;
    }
    // Findings about different groups of nodes can share a subject, so the nodes must overlap too.
    const std::set<std::string_view> nodes(earlier.nodes.begin(), earlier.nodes.end());
    return std::ranges::any_of(later.nodes,
                               [&nodes](const std::string& node) { return nodes.contains(node); });
}

/// Joins the groups that repeat one cause for one subject.
std::vector<FindingGroup> joinRepetitions(std::vector<FindingGroup> groups) {
    std::vector<FindingGroup> joined;
    std::map<std::pair<std::string_view, std::string_view>, std::size_t> latest;
    for (FindingGroup& group : groups) {
        const Finding& first = *group.front();
        if (std::ranges::count(group, first.subject, &Finding::subject) < std::ssize(group)) {
            joined.push_back(std::move(group));
            continue;
        }
        const auto [entry, isFirst] = latest.try_emplace({first.code(), first.subject});
        if (isFirst || !isRepetition(*joined[entry->second].back(), first)) {
            entry->second = joined.size();
            joined.emplace_back();
        }
        std::ranges::copy(group, std::back_inserter(joined[entry->second]));
    }
    return joined;
}

/// Joins the groups of one subject in which one cause continues another.
std::vector<FindingGroup> joinContinuations(std::vector<FindingGroup> groups) {
    FindingGroup findings;
    std::map<const Finding*, std::size_t> groupOf;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        const auto isOnlyAboutNode = [&node = groups[i].front()->subject](const Finding* each) {
            return each->subject == node && each->nodes.size() == 1 && each->nodes[0] == node;
        };
        if (!isSeparation(groups[i].front()->cause) &&
            !std::ranges::all_of(groups[i], isOnlyAboutNode)) {
            continue;
        }
        for (const Finding* finding : groups[i]) {
            findings.push_back(finding);
            groupOf[finding] = i;
        }
    }
    sortByStart(findings);
    std::map<std::string_view, std::map<CauseCode, const Finding*>> latestBySubject;
    for (const Finding* finding : findings) {
        std::map<CauseCode, const Finding*>& latest = latestBySubject[finding->subject];
        for (const auto& [cause, earlier] : latest) {
            const std::size_t target = groupOf[earlier];
            const std::size_t source = groupOf[finding];
            if (cause == finding->cause || source == target ||
                !isContinuation(*earlier, *finding)) {
                continue;
            }
            for (const Finding* moved : std::exchange(groups[source], {})) {
                groups[target].push_back(moved);
                groupOf[moved] = target;
            }
        }
        latest[finding->cause] = finding;
    }
    std::erase_if(groups, [](const FindingGroup& group) { return group.empty(); });
    return groups;
}

bool isActiveJointFailure(const Finding* finding) {
    return finding->cause == CauseCode::Suspected && finding->subject.empty() &&
           finding->state == FindingState::Active;
}

/// Returns true if `joint` lists the nodes of all active findings in `group`, so that its title
/// hides none of them.
bool isVerifiedPart(const FindingGroup& group, const Finding& joint) {
    if (group.front()->cause != CauseCode::Dead) {
        return false;
    }
    const std::set<std::string_view> listed(joint.nodes.begin(), joint.nodes.end());
    bool hasListed = false;
    bool hasOthers = false;
    for (const Finding* finding : group) {
        if (finding->state != FindingState::Active) {
            continue;
        }
        for (const std::string& node : finding->nodes) {
            if (listed.contains(node)) {
                hasListed = true;
            } else {
                hasOthers = true;
            }
        }
    }
    const bool isTruncated = joint.nodes.size() >= kMaxFindingNodes;
    return hasListed && (!hasOthers || isTruncated);
}

/// Moves the verified parts of a joint failure into its group.
std::vector<FindingGroup> joinVerifiedParts(std::vector<FindingGroup> groups) {
    for (FindingGroup& whole : groups) {
        const auto found = std::ranges::find_if(whole, isActiveJointFailure);
        if (found == whole.end()) {
            continue;
        }
        const Finding& joint = **found;
        for (FindingGroup& part : groups) {
            if (&part != &whole && !part.empty() && isVerifiedPart(part, joint)) {
                std::ranges::copy(std::exchange(part, {}), std::back_inserter(whole));
            }
        }
    }
    std::erase_if(groups, [](const FindingGroup& group) { return group.empty(); });
    return groups;
}

/// Failed polls can become a suspicion, then a joint failure, and then a cause. The limit also ends
/// a cycle in a damaged history.
constexpr int kMaxExplanationSteps = 3;

/// The explained symptoms by the ID of their cause.
using SymptomsByCause = std::map<std::string_view, FindingGroup>;

/// Removes from `findings` the symptoms whose causes are among them.
SymptomsByCause takeExplainedSymptoms(FindingGroup& findings) {
    std::map<std::string_view, const Finding*> byId;
    for (const Finding* finding : findings) {
        if (!finding->id.empty()) {
            byId.emplace(finding->id, finding);
        }
    }
    const auto findExplanation = [&byId](const Finding* finding) -> const Finding* {
        const auto found = byId.find(finding->explainedBy);
        return found == byId.end() ? nullptr : found->second;
    };
    SymptomsByCause symptoms;
    FindingGroup remaining;
    for (const Finding* finding : findings) {
        const Finding* cause = findExplanation(finding);
        for (int step = 1; step < kMaxExplanationSteps && cause && findExplanation(cause); ++step) {
            cause = findExplanation(cause);
        }
        if (cause && !findExplanation(cause)) {
            symptoms[cause->id].push_back(finding);
        } else {
            remaining.push_back(finding);
        }
    }
    findings = std::move(remaining);
    return symptoms;
}

/// Returns true if `finding` only restates the loss of nodes during `outage`.
bool isConsequenceOf(const Finding& finding, const Finding& outage) {
    const CauseCode cause = finding.cause;
    if (!isConsequence(cause) || findRule(cause).kind != RuleKind::IndependentCause) {
        return false;
    }
    // A finding that outlasts the outage needs an incident that is still active.
    if (outage.state == FindingState::Resolved && finding.state != FindingState::Resolved) {
        return false;
    }
    if (outage.until && (!finding.until || *finding.until > *outage.until + kGroupingWindow)) {
        return false;
    }
    if (finding.since < outage.since - kGroupingWindow || finding.severity > outage.severity) {
        return false;
    }
    const auto isCulprit = [&outage](const std::string& node) {
        return std::ranges::count(outage.nodes, node) > 0;
    };
    if (cause == CauseCode::TooFewNodes) {
        return !outage.nodes.empty();
    }
    return !finding.nodes.empty() && std::ranges::all_of(finding.nodes, isCulprit);
}

/// Moves the consequences of each outage from `findings` to the symptoms of that outage.
void takeConsequences(FindingGroup& findings, SymptomsByCause& symptoms) {
    FindingGroup outages = findings;
    std::erase_if(outages, [](const Finding* each) { return !isOutage(each->cause); });
    FindingGroup remaining;
    for (const Finding* finding : findings) {
        const auto outage = std::ranges::find_if(
            outages, [finding](const Finding* each) { return isConsequenceOf(*finding, *each); });
        if (outage == outages.end()) {
            remaining.push_back(finding);
        } else {
            symptoms[(*outage)->id].push_back(finding);
        }
    }
    findings = std::move(remaining);
}

/// Selects among causes that continue each other. While any is active, the newest one describes the
/// present. Afterward, a measured fault explains the others, or else the longest one stands for
/// all.
CauseCode selectLeadingCause(const FindingGroup& causes) {
    FindingGroup active = causes;
    std::erase_if(active, [](const Finding* each) { return each->state != FindingState::Active; });
    if (!active.empty()) {
        const auto rank = [](const Finding* each) {
            return std::pair(!isSymptom(each->cause), each->firedAt);
        };
        return std::ranges::max(active, {}, rank)->cause;
    }
    // The times of a history are untrusted, so a sum of durations could overflow.
    std::map<CauseCode, double> seconds;
    for (const Finding* finding : causes) {
        seconds[finding->cause] +=
            base::toSeconds(finding->until.value_or(finding->since).time_since_epoch()) -
            base::toSeconds(finding->since.time_since_epoch());
    }
    const auto rank = [](const auto& entry) {
        return std::tuple(!isSymptom(entry.first), isMeasuredFault(entry.first), entry.second);
    };
    return std::ranges::max_element(seconds, {}, rank)->first;
}

Incident summarizeIncident(const FindingGroup& causes, SymptomsByCause& symptoms) {
    FindingGroup findings = causes;
    for (const Finding* cause : causes) {
        if (const auto explained = symptoms.extract(cause->id)) {
            std::ranges::copy(explained.mapped(), std::back_inserter(findings));
        }
    }
    sortByStart(findings);

    Incident incident;
    // A consequence can become an incident of its own again, so it does not provide the ID.
    const bool isOutageIncident = isOutage(causes.front()->cause);
    incident.id = std::ranges::min(isOutageIncident ? causes : findings, {}, &Finding::firedAt)->id;
    const CauseCode leadingCause = selectLeadingCause(causes);
    incident.lead = std::ranges::max(causes, {}, [leadingCause](const Finding* finding) {
        const bool isActive = finding->state == FindingState::Active;
        return std::tuple(isActive, isActive && !finding->isAcknowledged, finding->severity,
                          finding->nodes.size(), finding->cause == leadingCause);
    });
    incident.nodes = incident.lead->nodes;
    std::set<std::string_view> named(incident.lead->nodes.begin(), incident.lead->nodes.end());
    for (const Finding* finding : causes) {
        if (finding->state != incident.lead->state) {
            continue;
        }
        incident.severity = std::max(incident.severity, finding->severity);
        for (const std::string& node : finding->nodes) {
            if (named.insert(node).second) {
                incident.nodes.push_back(node);
            }
        }
    }
    if (!incident.isActive()) {
        incident.severity = std::ranges::max(findings, {}, &Finding::severity)->severity;
    }
    incident.findings = std::move(findings);
    return incident;
}

}  // namespace

std::vector<Incident> groupIncidents(std::vector<const Finding*> findings) {
    SymptomsByCause symptoms = takeExplainedSymptoms(findings);
    sortByStart(findings);
    takeConsequences(findings, symptoms);
    FindingGroup crashLoops = findings;
    std::erase_if(crashLoops,
                  [](const Finding* each) { return each->cause != CauseCode::CrashLoop; });
    std::vector<Incident> incidents;
    const std::vector<FindingGroup> groups =
        joinVerifiedParts(joinContinuations(joinRepetitions(groupByStart(findings))));
    for (const FindingGroup& causes : groups) {
        Incident& incident = incidents.emplace_back(summarizeIncident(causes, symptoms));
        incident.heading = formatHeading(incident, crashLoops);
        incident.advice = selectAdvice(incident);
    }
    std::ranges::stable_sort(incidents, std::greater(), [](const Incident& incident) {
        const Finding& lead = *incident.lead;
        return std::tuple(incident.isActive(), incident.severity, isOutage(lead.cause),
                          !isSymptom(lead.cause), !isConsequence(lead.cause), lead.since);
    });
    return incidents;
}

std::vector<Incident> listIncidents(const ClusterStatus& status) {
    std::vector<const Finding*> findings;
    findings.reserve(status.findings.size() + status.resolvedFindings.size());
    for (const Finding& finding : status.findings) {
        findings.push_back(&finding);
    }
    for (const base::Shared<Finding>& finding : status.resolvedFindings) {
        findings.push_back(&*finding);
    }
    return groupIncidents(std::move(findings));
}

const Incident* findIncident(const std::vector<Incident>& incidents, std::string_view findingId) {
    for (const Incident& incident : incidents) {
        if (std::ranges::count(incident.findings, findingId, &Finding::id) > 0) {
            return &incident;
        }
    }
    return nullptr;
}

}  // namespace swimscope::diagnosis
