#include "engine/cli/output/status_json.h"

#include "engine/base/format.h"
#include "engine/cli/output/json_line.h"
#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/incident.h"

namespace swimscope::cli {

namespace {

/// Adds the field only if the value is not empty.
void addIfNotEmpty(JsonLine& json, std::string_view key, const std::string& value) {
    if (!value.empty()) {
        json.add(key, value);
    }
}

std::string verdictJson(const diagnosis::ClusterStatus& status,
                        const diagnosis::MemberStatus& member, const WallAnchor& now) {
    const diagnosis::NodeVerdict& verdict = member.nodeVerdict();
    const char* const state = diagnosis::verdictName(verdict.verdict);
    JsonLine json = beginLine("verdict", now.wall);
    json.add("node", member.name())
        .add("address", member.address().ip.empty() ? "" : member.address().toString())
        .add("verdict", diagnosis::memberStateName(verdict.state()))
        .add("state", state)
        .add("unread", verdict.indirect)
        .add("since", base::formatTime(now.toWallTime(member.verdictSince()), base::TimeStyle::Iso))
        .add("sinceBefore", member.isStartTimeEstimated())
        .add("agree", member.agreeingObserverCount())
        .add("of", member.observerCount())
        .add("accusers", member.suspectedBy());
    if (member.lossRate()) {
        json.add("lossRate", *member.lossRate());
    }
    if (member.wasRemoved()) {
        json.add("removed", true);
    }
    if (member.isOnlyInHistory()) {
        json.add("onlyInHistory", true);
    }
    if (member.isAcknowledged()) {
        json.add("acknowledged", true);
    }
    if (const auto pod = status.podNames.find(member.name()); pod != status.podNames.end()) {
        json.add("pod", pod->second);
    }
    addIfNotEmpty(json, "product", member.role()->product);
    addIfNotEmpty(json, "role", member.role()->role);
    addIfNotEmpty(json, "version", member.role()->version);
    addIfNotEmpty(json, "datacenter", member.role()->datacenter);
    addIfNotEmpty(json, "segment", member.role()->segment);
    return json.finish();
}

std::vector<JsonLine> activeIncidentsJson(const diagnosis::ClusterStatus& status) {
    std::vector<JsonLine> objects;
    for (const diagnosis::Incident& incident : diagnosis::listIncidents(status)) {
        if (!incident.isActive()) {
            continue;
        }
        std::vector<std::string> ids;
        for (const diagnosis::Finding* finding : incident.findings) {
            ids.push_back(finding->id);
        }
        objects.emplace_back()
            .add("id", incident.id)
            .add("severity", diagnosis::severityName(incident.severity))
            .add("heading", incident.heading.english())
            .add("nodes", incident.nodes)
            .add("lead", incident.lead->id)
            .add("cause", incident.lead->code())
            .add("findings", ids);
    }
    return objects;
}

}  // namespace

std::string verdictsJson(const diagnosis::ClusterStatus& status, const WallAnchor& now,
                         const diagnosis::MemberStatuses& previous) {
    std::string lines;
    // Both lists are sorted by name.
    auto before = previous.begin();
    for (const diagnosis::MemberStatus& member : status.members) {
        while (before != previous.end() && before->name() < member.name()) {
            ++before;
        }
        if (before == previous.end() || *before != member) {
            lines += verdictJson(status, member, now);
        }
    }
    return lines;
}

std::vector<JsonLine> candidatesJson(const std::vector<diagnosis::Candidate>& candidates) {
    std::vector<JsonLine> objects;
    for (const diagnosis::Candidate& candidate : candidates) {
        objects.emplace_back()
            .add("cause", diagnosis::causeName(candidate.cause))
            .add("check", candidate.check.english());
    }
    return objects;
}

std::string findingJson(const diagnosis::Finding& finding, const std::string& incidentId,
                        const WallAnchor& now) {
    const char* const cause = finding.code();
    JsonLine json = beginLine("finding", now.wall);
    json.add("id", finding.id)
        .add("incident", incidentId)
        .add("state", diagnosis::findingStateName(finding.state))
        .add("cause", cause)
        .add("severity", diagnosis::severityName(finding.severity))
        .add("subject", finding.subject)
        .add("text", finding.text.english())
        .add("evidence", base::english(finding.evidence))
        .addObjects("candidates", candidatesJson(finding.candidates))
        .add("advice", finding.advice.english())
        .add("nodes", finding.nodes)
        .add("since", base::formatTime(now.toWallTime(finding.since), base::TimeStyle::Iso))
        .add("sinceBefore", !finding.isStartObserved())
        .add("ageMs", base::toMilliseconds(now.instant - finding.since));
    const auto earliest =
        diagnosis::findEarliestStart(now.toWallTime(finding.since), finding.startMargin);
    if (earliest && !finding.isStartObserved()) {
        json.add("sinceEarliest", base::formatTime(*earliest, base::TimeStyle::Iso));
    }
    if (finding.isAcknowledged) {
        json.add("acknowledged", true);
    }
    if (!finding.until) {
        return json.finish();
    }
    const std::string until =
        base::formatTime(now.toWallTime(*finding.until), base::TimeStyle::Iso);
    JsonLine resolved = beginLine("findingResolved", now.wall);
    resolved.add("id", finding.id)
        .add("incident", incidentId)
        .add("cause", cause)
        .add("subject", finding.subject)
        .add("text", finding.text.english())
        .add("until", until);
    json.add("until", until).add("untilAfter", !finding.isEndObserved());
    if (finding.isNoLongerChecked()) {
        json.add("noLongerChecked", true);
        resolved.add("noLongerChecked", true);
    } else if (!finding.isEndObserved()) {
        const base::WallTime latest =
            diagnosis::findLatestEnd(now.toWallTime(*finding.until), finding.endMargin);
        json.add("untilLatest", base::formatTime(latest, base::TimeStyle::Iso));
    }
    return json.finish() + resolved.finish();
}

std::string statusJson(const diagnosis::ClusterStatus& status, const WallAnchor& now) {
    std::vector<JsonLine> checks;
    for (const diagnosis::Check& check : status.checks) {
        checks.emplace_back()
            .add("name", diagnosis::checkName(check))
            .add("state", diagnosis::checkStateName(check.state))
            .add("text", check.text.english());
    }
    std::vector<JsonLine> pools;
    for (const diagnosis::PoolSummary& pool : status.pools) {
        std::vector<JsonLine> sites;
        for (const diagnosis::RaftSummary& raft : pool.raft) {
            sites.emplace_back()
                .add("datacenter", raft.site)
                .add("leader", raft.leader)
                .add("peers", raft.peers);
        }
        pools.emplace_back()
            .add("application", pool.application)
            .add("pool", pool.pool)
            .add("datacenters", pool.datacenters)
            .add("nodeCount", std::uint64_t{pool.nodeCount})
            .add("aliveServers", std::uint64_t{pool.aliveServers})
            .add("expectedServers", std::uint64_t{pool.expectedServers})
            .add("announcedLeader", pool.announcedLeader)
            .add("elections", std::uint64_t{pool.elections})
            .addObjects("raft", sites);
    }
    return beginLine("status", now.wall)
        .add("status", diagnosis::healthName(status.headline.health))
        .add("healthy", status.headline.isHealthy())
        .add("text", status.headline.text.english())
        .add("skipped", std::uint64_t{status.skippedNodeCount})
        .addObjects("incidents", activeIncidentsJson(status))
        .addObjects("checks", checks)
        .addObjects("pools", pools)
        .finish();
}

std::string changeJson(const diagnosis::Change& change, const WallAnchor& now) {
    if (!change.newcomers.empty()) {
        std::string lines;
        for (const wire::IdentityRef& newcomer : change.newcomers) {
            lines += changeJson(diagnosis::makeJoinChange(*newcomer, change.at), now);
        }
        return lines;
    }
    JsonLine json = beginLine("change", now.wall);
    json.add("kind", diagnosis::changeName(change.kind))
        .add("occurredAt", base::formatTime(now.toWallTime(change.at), base::TimeStyle::Iso))
        .add("severity", diagnosis::severityName(change.severity));
    addIfNotEmpty(json, "node", change.node);
    return json.add("text", change.text.english()).finish();
}

}  // namespace swimscope::cli
