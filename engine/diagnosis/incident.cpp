#include "engine/diagnosis/incident.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <tuple>

#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/incident_heading.h"
#include "engine/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {

namespace {

/// Union-find over the indexes of the findings.
class FindingSets {
public:
    explicit FindingSets(std::size_t count) : m_parents(count) {
        std::iota(m_parents.begin(), m_parents.end(), std::size_t{0});
    }
    std::size_t find(std::size_t index) {
        while (m_parents[index] != index) {
            m_parents[index] = m_parents[m_parents[index]];
            index = m_parents[index];
        }
        return index;
    }
    void unite(std::size_t a, std::size_t b) { m_parents[find(a)] = find(b); }

private:
    std::vector<std::size_t> m_parents;
};

std::vector<std::string> listBlamedNodes(const Finding& finding) {
    if (finding.severity == Severity::Info) {
        return {};
    }
    if (finding.nodes.empty()) {
        return {finding.code() + ('\n' + finding.subject)};
    }
    return finding.nodes;
}

/// Applies the two rules to findings that are in order of their starts.
FindingSets linkFindings(const std::vector<const Finding*>& findings) {
    const auto endOf = [&findings](std::size_t index) {
        return findings[index]->until.value_or(base::Instant::max());
    };
    FindingSets sets(findings.size());
    std::map<std::string_view, std::size_t> lastToBegin;
    std::map<std::pair<bool, std::string>, std::size_t> lastToEnd;
    for (std::size_t i = 0; i < findings.size(); ++i) {
        const Finding& finding = *findings[i];
        std::size_t& sameCause = lastToBegin.try_emplace(finding.code(), i).first->second;
        if (findings[sameCause]->since >= finding.since - kGroupingWindow) {
            sets.unite(i, sameCause);
        }
        sameCause = i;

        for (std::string& node : listBlamedNodes(finding)) {
            std::size_t& sameNode =
                lastToEnd.try_emplace({isOutage(finding.cause), std::move(node)}, i).first->second;
            if (endOf(sameNode) >= finding.since - kIncidentGap) {
                sets.unite(i, sameNode);
            }
            if (endOf(i) > endOf(sameNode)) {
                sameNode = i;
            }
        }
    }
    return sets;
}

/// Returns the duration of a resolved finding, or zero for an active one.
base::Duration measureFinding(const Finding* finding) {
    const bool hasEnded = finding->state == FindingState::Resolved && finding->until;
    return hasEnded ? *finding->until - finding->since : base::Duration();
}

/// See Incident::lead.
const Finding* selectLead(const std::vector<const Finding*>& findings) {
    base::Duration longest{};
    for (const Finding* finding : findings) {
        if (!isSymptom(finding->cause)) {
            longest = std::max(longest, measureFinding(finding));
        }
    }
    return std::ranges::min(findings, {}, [longest](const Finding* finding) {
        const bool isActive = finding->state == FindingState::Active;
        const bool isBrief = measureFinding(finding) < longest / 2;
        return std::tuple(!isActive, isActive && finding->isAcknowledged,
                          -static_cast<int>(finding->severity), isBrief,
                          isConsequence(finding->cause), isSymptom(finding->cause), finding->cause,
                          -std::ssize(finding->nodes));
    });
}

Incident summarizeIncident(std::vector<const Finding*> findings) {
    Incident incident;
    incident.id = std::ranges::min(findings, {}, &Finding::firedAt)->id;
    incident.lead = selectLead(findings);
    incident.nodes = incident.lead->nodes;
    std::set<std::string_view> named(incident.lead->nodes.begin(), incident.lead->nodes.end());
    for (const Finding* finding : findings) {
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
    incident.findings = std::move(findings);
    incident.heading = formatHeading(incident);
    return incident;
}

}  // namespace

std::vector<Incident> groupIncidents(std::vector<const Finding*> findings) {
    std::ranges::sort(findings, {}, [](const Finding* finding) {
        return std::tie(finding->since, finding->subject, finding->id);
    });
    FindingSets sets = linkFindings(findings);
    std::map<std::size_t, std::vector<const Finding*>> groups;
    for (std::size_t i = 0; i < findings.size(); ++i) {
        groups[sets.find(i)].push_back(findings[i]);
    }

    std::vector<Incident> incidents;
    incidents.reserve(groups.size());
    for (auto& [root, group] : groups) {
        incidents.push_back(summarizeIncident(std::move(group)));
    }
    std::ranges::stable_sort(incidents, std::greater(), [](const Incident& incident) {
        const Finding& lead = *incident.lead;
        return std::tuple(incident.isActive(), incident.severity, isOutage(lead.cause),
                          !isSymptom(lead.cause), lead.since);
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
