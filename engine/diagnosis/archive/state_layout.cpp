// The saved form and the invariants of the analyzer's trackers.
#include "engine/diagnosis/archive/state_layout.h"

#include <algorithm>
#include <functional>

#include "engine/diagnosis/findings/finding_tracker.h"
#include "engine/diagnosis/limits.h"

namespace swimscope::diagnosis {

namespace {

bool haveSameRows(const MemberStatuses& members, const ViewMatrix& matrix) {
    bool isSame = members.size() == matrix.members().size();
    for (std::size_t row = 0; isSame && row < members.size(); ++row) {
        isSame = members[row].name() == matrix.members()[row];
    }
    return isSame;
}

}  // namespace

void transfer(Archive& archive, ReachabilityTracker& tracker) {
    auto& [members, byName, localAddresses, lastNames, lastResponseAt, missed, outages] = tracker;
    archive(members, localAddresses, lastNames, lastResponseAt, missed, outages);
    if (archive.require(members.size() <= kMaxTracked)) {
        for (auto& [name, reach] : members) {
            byName.emplace(name, &reach);
        }
    }
}

void transfer(Archive& archive, ProtocolCheckTracker& tracker) {
    auto& [entries] = tracker;
    archive(entries);
}

void transfer(Archive& archive, ProbeTimingTracker& tracker) {
    auto& [timings, recoveredAt] = tracker;
    archive(timings, recoveredAt);
    for (const auto& [name, timing] : timings) {
        archive.require(timing.probeCounts.size() <= kMaxRateSamples);
    }
}

void transfer(Archive& archive, PathTracker& tracker) {
    auto& [records, rtts, probeTimeouts] = tracker;
    archive(records, rtts, probeTimeouts);
    archive.require(rtts.size() <= kRttHistory && probeTimeouts.size() <= kRttHistory);
    for (const auto& [name, record] : records) {
        archive.require(record.series.size() <= kSeriesHistory &&
                        record.stalls.size() <= kSeriesHistory);
    }
}

void transfer(Archive& archive, SerfStatusTracker& tracker) {
    auto& [lists, agents, members, responseNumber] = tracker;
    archive(lists, agents, members, responseNumber);
    // Each agent refers to its lists by their position.
    std::vector<decltype(lists.begin())> byIndex;
    std::map<const SerfStatusTracker::Lists*, std::size_t> indexes;
    for (auto entry = lists.begin(); entry != lists.end(); ++entry) {
        indexes.emplace(&entry->first, byIndex.size());
        byIndex.push_back(entry);
        if (archive.isLoading()) {
            entry->second = 0;
        }
    }
    for (auto& [name, agent] : agents) {
        const auto member = members.find(name);
        std::size_t index = indexes[agent.lists];
        bool isLinked = member != members.end() && member->second.agent;
        archive(index, isLinked);
        if (archive.require(index < byIndex.size() && (!isLinked || member != members.end()))) {
            agent.lists = &byIndex[index]->first;
            ++byIndex[index]->second;
            if (isLinked) {
                member->second.agent = &agent;
            }
        }
    }
}

void transfer(Archive& archive, RingTracker& tracker) {
    auto& [rings, instanceCount, copies, tags, updatedAt, released] = tracker;
    archive(rings, copies, tags, updatedAt, released);
    if (archive.hasLoaded()) {
        for (const auto& [key, ring] : rings) {
            instanceCount += ring.instances.size();
        }
        archive.require(instanceCount <= kMaxStateRecords);
    }
}

void transfer(Archive& archive, AppStateTracker& tracker) {
    auto& [serf, rings, replicas, infos, versions, differsSince] = tracker;
    archive(serf, rings, replicas, infos, versions, differsSince);
}

void transfer(Archive& archive, SuspicionTracker& tracker) {
    auto& [targets, mutuallySuspectedNodes, changed] = tracker;
    archive(targets, mutuallySuspectedNodes, changed);
    archive.require(targets.size() <= kMaxSuspectedNodes);
}

void transfer(Archive& archive, AddressHistory& history) {
    auto& [periods, announcements, reverseProbes] = history;
    archive(periods, announcements, reverseProbes);
    for (const auto& [address, atAddress] : periods) {
        archive.require(!atAddress.empty() && atAddress.size() <= kMaxAddressPeriods);
    }
}

void transfer(Archive& archive, LinkTracker& tracker) {
    auto& [links] = tracker;
    archive(links);
    archive.require(links.size() <= kMaxLinks);
    for (const auto& [names, link] : links) {
        archive.require(names.first <= names.second);
    }
}

void transfer(Archive& archive, PollCadence& cadence) {
    auto& [hasCompletedRound, isCoveringSkipped, skippedCount, interval, lastRoundTime,
           currentRoundTime, staleBefore, lastResumeTime] = cadence;
    archive(hasCompletedRound, isCoveringSkipped, skippedCount, interval, lastRoundTime,
            currentRoundTime, staleBefore, lastResumeTime);
}

void transfer(Archive& archive, MemberTracker& tracker, const ViewMatrix& matrix) {
    // `hasOtherEvidence` and `changes` are used only during an evaluation.
    auto& [members, tracking, restored, evaluationCache, matrixRevision, nontrivialRows,
           memberIndex, hasOtherEvidence, settings, changes, expired, hasBaseline] = tracker;
    archive(members, tracking, restored, evaluationCache, matrixRevision, nontrivialRows, settings,
            expired, hasBaseline);
    if (!archive.require(tracking.size() == members.size())) {
        return;
    }
    for (std::size_t row = 1; row < members.size(); ++row) {
        archive.require(members[row - 1].name() < members[row].name());
    }
    for (const std::size_t row : nontrivialRows) {
        archive.require(row < members.size());
    }
    // The tracker aligns its rows with the matrix only if the revision has changed.
    archive.require(matrixRevision < matrix.revision() ||
                    (matrixRevision == matrix.revision() && haveSameRows(members, matrix)));
    memberIndex.emplace(members);
}

void transfer(Archive& archive, Facts& facts) {
    auto& [words] = facts;
    archive(words);
}

void transfer(Archive& archive, FindingTracker& tracker) {
    auto& [findings, pending, observedSince, outage, widespreadAt, events] = tracker;
    archive(findings, pending, observedSince, outage, widespreadAt, events);
    archive.require(tracker.checkInvariants());
}

void transfer(Archive& archive, ClusterStatus& status) {
    archive.transferFields(status);
    // Analyzer::evaluate() can return this status to the front ends without recomputing it.
    if (!archive.require(status.findings.size() <= kMaxFindings)) {
        return;
    }
    VerdictCounts counts;
    for (const MemberStatus& member : status.members) {
        counts.add(member.nodeVerdict());
    }
    archive.require(haveSameRows(status.members, status.matrix) && counts == status.counts);
    const auto isObserver = [&status](const std::string& name) {
        return status.matrix.findObserver(name).has_value();
    };
    for (const std::vector<std::string>& group : status.partitions) {
        archive.require(!group.empty() && std::ranges::all_of(group, isObserver));
    }
}

void transfer(Archive& archive, ObservationStore& store) {
    archive.transferNumber(0, kStateRevision);
    auto& [matrix, reachability, protocolChecks, timings, paths, appStates, gossipLags,
           earlierCrashes, suspicions, names, links, separation, cadence, tracker, disabledRules,
           self, nameConflict, inboundUdpBlocked, unansweredProbes, firstResponseAt, probingSince,
           isPaused, wallInstant, wallTime, expectedNodeCount, successors, formerAddresses, pods] =
        store;
    archive(matrix, reachability, protocolChecks, timings, paths, appStates, gossipLags,
            earlierCrashes, suspicions, names, links, separation, cadence, disabledRules, self,
            nameConflict, inboundUdpBlocked, unansweredProbes, firstResponseAt, probingSince,
            isPaused, wallInstant, wallTime, expectedNodeCount, successors, formerAddresses, pods);
    transfer(archive, tracker, matrix);
    // Differences of instants are added to the wall-clock time.
    using WallTime = base::WallTime;
    archive.require(wallTime >= WallTime() &&
                    wallTime <= WallTime(std::chrono::seconds(UINT32_MAX)));
}

}  // namespace swimscope::diagnosis
