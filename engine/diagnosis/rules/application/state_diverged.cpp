#include <algorithm>
#include <map>
#include <set>

#include "engine/base/format.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// All agents and clocks form one finding, because an agent that misses gossip misses every kind,
/// and passes the gap on to the agents that join through it.
void reportLaggingClocks(const RuleContext& context, Reporter& out) {
    constexpr base::Template<1> kTitles[] = {base::Template<1>("Missed joins and leaves: {0}"),
                                             base::Template<1>("Missed user events: {0}"),
                                             base::Template<1>("Missed queries: {0}")};
    constexpr base::Template<3> kLags[] = {
        base::Template<3>("The member clock of {0} is {1} behind {2}"),
        base::Template<3>("The event clock of {0} is {1} behind {2}"),
        base::Template<3>("The query clock of {0} is {1} behind {2}")};
    std::vector<std::string> agents;
    std::vector<Phrase> evidence;
    std::size_t firstClock = std::size(kTitles);
    const ClusterSnapshot& snapshot = context.snapshot;
    const SerfStatusTracker& serf = context.store.appStates.serf();
    for (const auto& [name, agent] : serf.agents()) {
        for (std::size_t i = 0; i < agent.lags.size(); ++i) {
            const auto& lag = agent.lags[i];
            const auto* peer = lag ? serf.findAgent(lag->peer) : nullptr;
            if (!peer || peer->clocks[i] < lag->target || !isRunningPeer(snapshot, name) ||
                !isRunningPeer(snapshot, lag->peer)) {
                continue;
            }
            const bool isPeerCurrent =
                out.awaitPoll(snapshot, lag->peer, peer->polledAt, lag->since);
            if (out.awaitPoll(snapshot, name, agent.polledAt,
                              lag->since + snapshot.gossipPropagationTime()) &&
                isPeerCurrent) {
                if (agents.empty() || agents.back() != name) {
                    agents.push_back(name);
                }
                evidence.push_back(
                    phrase(kLags[i], name, lag->target - agent.clocks[i], lag->peer));
                firstClock = std::min(firstClock, i);
            }
        }
    }
    if (firstClock == std::size(kTitles)) {
        return;
    }
    FindingBuilder& finding = out.add("clocks");
    finding.text(phrase(kTitles[firstClock], formatList(agents)))
        .evidence(evidence)
        .advice(phrase("Check that {0} is receiving gossip. Without gossip, the agent is "
                       "updated only by occasional push/pull syncs.",
                       agents.front()));
    for (const std::string& name : agents) {
        finding.culprit(name);
    }
}

/// The replicas that have one version of a record. `record` is null if they lack the record.
struct RecordVersion {
    const ReplicaRecord* record = nullptr;
    std::vector<std::string> replicas;
    /// When the first replica reported this version, or the last replica without it began to sync.
    base::Instant since{};
};

/// Returns the versions of a record if the replicas differ although the newest version has had time
/// to spread. The first entry lists the replicas that lack the record.
std::vector<RecordVersion> findDivergedVersions(const RuleContext& context, const std::string& id,
                                                const std::string& organization, Reporter& out) {
    std::vector<RecordVersion> versions(1);
    const auto& replicas = context.store.appStates.replicas();
    for (const auto& [name, replica] : replicas) {
        if (!replica.organizations.contains(organization) ||
            !isRunningPeer(context.snapshot, name)) {
            continue;
        }
        const auto found = replica.records.find(id);
        const ReplicaRecord* record = found == replica.records.end() ? nullptr : &found->second;
        const auto known = std::find_if(versions.begin(), versions.end(), [&](const auto& version) {
            return record && version.record ? record->hasSameContent(*version.record)
                                            : record == version.record;
        });
        RecordVersion& version =
            known == versions.end()
                ? versions.emplace_back(RecordVersion{record, {}, record->since})
                : *known;
        version.replicas.push_back(name);
        version.since = record ? std::min(version.since, record->since)
                               : std::max(version.since, replica.syncingSince);
    }
    if (versions.size() < (versions[0].replicas.empty() ? 3 : 2)) {
        return {};
    }
    const base::Instant changedAt =
        std::ranges::max_element(versions, {}, &RecordVersion::since)->since;
    bool isConfirmed = true;
    for (const RecordVersion& version : versions) {
        for (const std::string& name : version.replicas) {
            isConfirmed &= out.awaitPoll(context.snapshot, name, replicas.at(name).polledAt,
                                         changedAt + kRecordPropagationTime);
        }
    }
    return isConfirmed ? versions : std::vector<RecordVersion>();
}

Phrase formatRecordState(const ReplicaRecord* record, std::optional<base::WallTime> now) {
    if (!record || !record->endsAt) {
        return record ? phrase("present") : phrase("missing");
    }
    return now > record->endsAt
               ? phrase("expired at {0}", base::formatTime(*record->endsAt, base::TimeStyle::Utc))
               : phrase("active until {0}",
                        base::formatTime(*record->endsAt, base::TimeStyle::Utc));
}

/// Reports the silences or the notifications that differ. All of them form one finding, which
/// therefore stays active while individual records replicate.
void reportDivergedRecords(const RuleContext& context, bool isSilence,
                           const std::vector<std::vector<RecordVersion>>& diverged, Reporter& out) {
    std::map<std::string, std::size_t> missingCounts;
    for (const auto& versions : diverged) {
        for (const std::string& name : versions[0].replicas) {
            ++missingCounts[name];
        }
    }
    FindingBuilder& finding = out.add(isSilence ? "silences" : "notifications");
    if (missingCounts.size() == 1) {
        const std::string& name = missingCounts.begin()->first;
        finding.text(isSilence
                         ? phrase("Replica state diverged: silences missing on {0}", name)
                         : phrase("Replica state diverged: notifications missing on {0}", name));
    } else {
        finding.text(isSilence ? phrase("Replica state diverged: silences differ")
                               : phrase("Replica state diverged: notifications differ"));
    }
    for (const auto& [name, count] : missingCounts) {
        finding.node(name).evidence(phrase("Missing on {0} at {1}: {2}", name,
                                           findStatus(context.snapshot, name)->address().toString(),
                                           count));
    }
    const auto now = context.store.findWallTime(context.snapshot.now());
    for (const auto& versions : diverged) {
        finding.evidence(versions[1].record->description);
        // The counts already describe the records that are only missing.
        if (versions.size() == 2 && diverged.size() > 1) {
            continue;
        }
        for (const RecordVersion& version : versions) {
            if (!version.replicas.empty()) {
                finding.nodes(version.replicas)
                    .evidence(phrase("{0}: {1}", formatList(version.replicas, 16),
                                     formatRecordState(version.record, now)));
            }
        }
    }
    finding.advice(isSilence
                       ? phrase("Check that the replicas can reach each other over both TCP and "
                                "UDP. Large silences and push/pull syncs use TCP. The next "
                                "successful sync repairs the silences.")
                       : phrase("Check that the replica is receiving gossip. Expect duplicate "
                                "notifications until it does."));
}

void reportDivergedReplicas(const RuleContext& context, Reporter& out) {
    const auto now = context.store.findWallTime(context.snapshot.now());
    std::map<std::string, const ReplicaRecord*> records;
    for (const auto& entry : context.store.appStates.replicas()) {
        for (const auto& [id, record] : entry.second.records) {
            if (records.size() < kMaxStateRecords &&
                !(record.expiresAt && record.expiresAt <= now)) {
                records.emplace(id, &record);
            }
        }
    }
    std::map<bool, std::vector<std::vector<RecordVersion>>> byKind;
    for (const auto& [id, record] : records) {
        if (auto versions = findDivergedVersions(context, id, record->organization, out);
            !versions.empty()) {
            byKind[record->isSilence].push_back(std::move(versions));
        }
    }
    for (const auto& [isSilence, diverged] : byKind) {
        reportDivergedRecords(context, isSilence, diverged, out);
    }
}

void reportOutdatedRings(const RuleContext& context, Reporter& out) {
    const RingTracker& tracker = context.store.appStates.rings();
    for (const std::string& node : tracker.listUndecidedCopies()) {
        context.snapshot.requestRecheck(tracker.updatedAt() + kHeartbeatSlack);
        out.request(Probe::Poll, node);
    }
    std::map<std::string, std::set<std::string>> instancesByCopy;
    for (const RingStatus& ring : context.evidence.rings) {
        for (const RingRow& row : ring.rows) {
            for (const std::string& node : row.outdatedCopies) {
                instancesByCopy[node].insert(row.entry.id);
            }
        }
    }
    if (instancesByCopy.empty()) {
        return;
    }
    FindingBuilder& finding = out.add("rings");
    std::vector<std::string> nodes;
    for (const auto& [node, ids] : instancesByCopy) {
        finding.culprit(nodes.emplace_back(node))
            .evidence(phrase("{0} lacks the recent heartbeats of {1}", node,
                             formatList(std::vector(ids.begin(), ids.end()))));
    }
    finding.text(phrase("Outdated copy of the ring: {0}", formatList(nodes, 2)))
        .advice(phrase("Check the logs of these nodes for dropped gossip, and the gossip port "
                       "between them and the instances. Do not remove the instances, because their "
                       "heartbeats are current."));
}

void reportDivergedState(const RuleContext& context, Reporter& out) {
    if (!context.evidence.cluster.has(Fact::PoolPartitioned)) {
        reportLaggingClocks(context, out);
    }
    if (!context.partitions.isPartitioned() &&
        context.evidence.nodesWith({Fact::CutOffFromPeers}).empty()) {
        reportOutdatedRings(context, out);
    }
    reportDivergedReplicas(context, out);
}

}  // namespace

Rule makeStateDivergedRule() {
    return {
        .code = "state-diverged",
        .severity = Severity::Warning,
        .cluster = {.excludedBy = {Fact::GroupsDisjoint}, .report = reportDivergedState},
        .probes = {Probe::Poll},
    };
}

}  // namespace swimscope::diagnosis
