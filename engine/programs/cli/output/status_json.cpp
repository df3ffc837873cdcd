#include "engine/programs/cli/output/status_json.h"

#include "engine/common/base/format.h"
#include "engine/monitor/diagnosis/findings/incident.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/programs/cli/output/json_line.h"

namespace swimscope::cli {

namespace {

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

JsonLine verdictJson(const diagnosis::ClusterStatus& status, const diagnosis::MemberStatus& member,
                     const WallAnchor& now) {
    const diagnosis::NodeVerdict& verdict = member.nodeVerdict();
    const char* const state = diagnosis::verdictName(verdict.verdict);
    JsonLine json = beginLine("verdict", now.wall);
    json.add("node", member.name())
        .add("address", member.address().ip.empty() ? "" : member.address().toString())
        .add("verdict", diagnosis::memberStateName(verdict.state()))
        .add("state", state)
        .add("unread", verdict.indirect)
        .addTime("since", now.toWallTime(member.verdictSince()))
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
    json.addIfNotEmpty("product", member.role()->product);
    json.addIfNotEmpty("role", member.role()->role);
    json.addIfNotEmpty("version", member.role()->version);
    json.addIfNotEmpty("datacenter", member.role()->datacenter);
    json.addIfNotEmpty("segment", member.role()->segment);
    return json;
}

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
            lines += verdictJson(status, member, now).finish();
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

JsonLine findingJson(const diagnosis::Finding& finding, const std::string& incidentId,
                     const WallAnchor& now) {
    JsonLine json = beginLine("finding", now.wall);
    json.add("id", finding.id)
        .add("incident", incidentId)
        .add("state", diagnosis::findingStateName(finding.state))
        .add("cause", finding.code())
        .add("severity", diagnosis::severityName(finding.severity))
        .add("subject", finding.subject)
        .add("text", finding.text.english())
        .add("evidence", base::english(finding.evidence))
        .addObjects("candidates", candidatesJson(finding.candidates))
        .add("advice", finding.advice.english())
        .add("nodes", finding.nodes)
        .addTime("since", now.toWallTime(finding.since))
        .add("sinceBefore", !finding.isStartObserved())
        .add("ageMs", base::toMilliseconds(now.instant - finding.since));
    const auto earliest =
        diagnosis::findEarliestStart(now.toWallTime(finding.since), finding.startMargin);
    if (earliest && !finding.isStartObserved()) {
        json.addTime("sinceEarliest", *earliest);
    }
    if (finding.isAcknowledged) {
        json.add("acknowledged", true);
    }
    if (!finding.until) {
        return json;
    }
    json.addTime("until", now.toWallTime(*finding.until))
        .add("untilAfter", !finding.isEndObserved());
    if (finding.isNoLongerChecked()) {
        json.add("noLongerChecked", true);
    } else if (!finding.isEndObserved()) {
        const base::WallTime latest =
            diagnosis::findLatestEnd(now.toWallTime(*finding.until), finding.endMargin);
        json.addTime("untilLatest", latest);
    }
    return json;
}

void addStatusFields(JsonLine& json, const diagnosis::ClusterStatus& status) {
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
                .add("leaderless", raft.isLeaderless)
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
    json.add("status", diagnosis::healthName(status.headline.health))
        .add("healthy", status.headline.isHealthy())
        .add("text", status.headline.text.english())
        .add("skipped", std::uint64_t{status.skippedNodeCount})
        .addObjects("incidents", activeIncidentsJson(status))
        .addObjects("checks", checks)
        .addObjects("pools", pools);
}

JsonLine statusJson(const diagnosis::ClusterStatus& status, base::WallTime time) {
    JsonLine json = beginLine("status", time);
    addStatusFields(json, status);
    return json;
}

}  // namespace swimscope::cli
