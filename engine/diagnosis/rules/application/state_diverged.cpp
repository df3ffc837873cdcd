#include <algorithm>
#include <map>

#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportLaggingClocks(const RuleContext& context, Reporter& out) {
    constexpr base::Template<3> kTitles[] = {
        base::Template<3>("Missed joins and leaves: {0} (member clock is {1} behind {2})"),
        base::Template<3>("Missed user events: {0} (event clock is {1} behind {2})"),
        base::Template<3>("Missed queries: {0} (query clock is {1} behind {2})")};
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
                out.add(name + "|" + std::to_string(i))
                    .culprit(name)
                    .text(phrase(kTitles[i], name, lag->target - agent.clocks[i], lag->peer))
                    .evidence(phrase(
                        "The agent's Lamport clock is at {0} and was behind in the last two polls",
                        agent.clocks[i]))
                    .advice(
                        phrase("Check that {0} is receiving gossip. Without gossip, the agent is "
                               "updated only by occasional push/pull syncs.",
                               name));
            }
        }
    }
}

/// The replicas that have one version of a record. `record` is null if they lack the record.
struct RecordVersion {
    const ReplicaRecord* record = nullptr;
    std::vector<std::string> replicas;
};

/// Returns the versions of a record if the replicas differ although the newest version has had time
/// to spread. The first entry lists the replicas that lack the record.
std::vector<RecordVersion> findDivergedVersions(const RuleContext& context, const std::string& id,
                                                const std::string& organization, Reporter& out) {
    std::vector<RecordVersion> versions(1);
    const auto& replicas = context.store.appStates.replicas();
    base::Instant changedAt{};
    for (const auto& [name, replica] : replicas) {
        if (!replica.organizations.contains(organization) ||
            !isRunningPeer(context.snapshot, name)) {
            continue;
        }
        const auto found = replica.records.find(id);
        const ReplicaRecord* record = found == replica.records.end() ? nullptr : &found->second;
        changedAt = std::max(changedAt, record ? record->since : replica.syncingSince);
        const auto known = std::find_if(versions.begin(), versions.end(), [&](const auto& version) {
            return record && version.record ? record->hasSameContent(*version.record)
                                            : record == version.record;
        });
        (known == versions.end() ? versions.emplace_back(RecordVersion{record, {}}) : *known)
            .replicas.push_back(name);
    }
    if (versions.size() < (versions[0].replicas.empty() ? 3 : 2)) {
        return {};
    }
    bool isConfirmed = true;
    for (const RecordVersion& version : versions) {
        for (const std::string& name : version.replicas) {
            isConfirmed &= out.awaitPoll(context.snapshot, name, replicas.at(name).polledAt,
                                         changedAt + kRecordPropagationTime);
        }
    }
    return isConfirmed ? versions : std::vector<RecordVersion>();
}

Phrase formatRecordState(const ReplicaRecord* record, std::optional<apps::WallTime> now) {
    if (!record || !record->endsAt) {
        return record ? phrase("present") : phrase("missing");
    }
    return now > record->endsAt ? phrase("expired at {0}", formatUtcTime(*record->endsAt))
                                : phrase("active until {0}", formatUtcTime(*record->endsAt));
}

Phrase formatReplicaAdvice(bool isSilence) {
    return isSilence ? phrase(
                           "Check that the replicas receive gossip over UDP and that their "
                           "push/pull syncs "
                           "succeed. The next successful sync repairs the silences.")
                     : phrase(
                           "Check that the replica is receiving gossip. Expect duplicate "
                           "notifications until it does.");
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
    // Group the records by the replicas that lack them, so a lagging replica yields one finding.
    std::map<std::pair<bool, std::vector<std::string>>,
             std::map<std::string, std::vector<RecordVersion>>>
        groups;
    for (const auto& [id, record] : records) {
        if (auto versions = findDivergedVersions(context, id, record->organization, out);
            !versions.empty()) {
            groups[{record->isSilence, versions[0].replicas}][id] = versions;
        }
    }
    for (const auto& [key, diverged] : groups) {
        const auto& [isSilence, lacking] = key;
        if (!lacking.empty() && diverged.size() >= kMinGroupedRecords) {
            FindingBuilder& finding = out.add((isSilence ? "silences at " : "notifications at ") +
                                              formatList(lacking, 64).english());
            finding.nodes(lacking)
                .advice(formatReplicaAdvice(isSilence))
                .text(isSilence ? phrase("Replica state diverged: {0} silences missing on {1}",
                                         diverged.size(), formatList(lacking))
                                : phrase("Replica state diverged: {0} notifications missing on {1}",
                                         diverged.size(), formatList(lacking)));
            for (const auto& entry : diverged) {
                finding.evidence(records[entry.first]->description);
            }
            continue;
        }
        for (const auto& [id, versions] : diverged) {
            FindingBuilder& finding = out.add(id).advice(formatReplicaAdvice(isSilence));
            finding.text(phrase("Replica state diverged: {0}", records[id]->description));
            for (const auto& [record, replicas] : versions) {
                if (!replicas.empty()) {
                    finding.nodes(replicas).evidence(phrase("{0}: {1}", formatList(replicas, 16),
                                                            formatRecordState(record, now)));
                }
            }
        }
    }
}

void reportDivergedState(const RuleContext& context, Reporter& out) {
    if (!context.evidence.cluster.has(Fact::PoolPartitioned)) {
        reportLaggingClocks(context, out);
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
        .holdTime = kDivergedStateHoldTime,
    };
}

}  // namespace swimscope::diagnosis
