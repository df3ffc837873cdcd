#include <algorithm>
#include <map>
#include <set>
#include <span>

#include "engine/monitor/diagnosis/evidence/evidence.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

void addContactFacts(const ClusterSnapshot& snapshot, const Facts& cluster, NodeEvidence& node) {
    const Reachability* reach = node.reach;
    if (!reach || !reach->isFetchFailing()) {
        node.facts.add(Fact::Answers, snapshot.isResponding(node.member));
        return;
    }
    const auto ack = std::max(reach->udpAckAt(), reach->tcpAckAt());
    const bool isRefused = node.facts.has(Fact::Refused);
    const auto hasAckedWithin = [&](base::Duration window) {
        return ack >= reach->failedSince() && reach->failure()->lastAt < *ack + window;
    };
    const bool acceptsConnections =
        !isRefused && (reach->isHostReachable() || node.facts.has(Fact::RespondsOtherwise));
    const bool answers = hasAckedWithin(kResponseValidity) || acceptsConnections;
    const bool isVerifiedAddress =
        reach->respondsAsAdvertised() && reach->address() == node.status.address();
    // A refusal at any other address may come from a port forward or an unrelated host.
    const bool isOwnHost =
        !reach->fetchedAt() || reach->address() == reach->fetchedFrom() || isVerifiedAddress;
    node.facts.add(Fact::Answers, answers);
    const bool hasReleasedPort = isRefused || reach->failsWith(poller::FetchError::OtherNode);
    node.facts.add(Fact::ProcessExited, !answers && hasReleasedPort && isOwnHost);
    // Heavy packet loss and long queues also make connections time out.
    const bool isDegraded =
        hasAckedWithin(kCongestedSilenceTime) ||
        ((node.facts | cluster).hasAny({Fact::PingLoss, Fact::LateAcks, Fact::AllPathsLossy}) &&
         !node.facts.has(Fact::PathSilent));
    // Lost pings confirm a single timeout only if the path has worked before, including UDP.
    const bool hasPathWorked = reach->lastResponseTime() && !reach->tcpOnlySince();
    const bool isConfirmed = hasPathWorked || node.facts.has(Fact::PollsKeepFailing) ||
                             node.status.verdict() == Verdict::Left;
    const bool isLocalOutage =
        snapshot.reachability().wasLocalOutage(*reach->failedSince(), reach->failure()->lastAt);
    const bool isUnreachable = !answers && node.facts.has(Fact::NoRoute);
    const bool mayBeNetworkFault =
        isDegraded || isLocalOutage ||
        (node.facts | cluster)
            .hasAny({Fact::FailedTogether, Fact::HostLinksFail, Fact::HostLinksUntested});
    node.facts.add(Fact::HostSilent, isUnreachable && isConfirmed && !mayBeNetworkFault);
}

/// A bad path from this host also silences TCP, so UDP or the peers must confirm the silence.
bool isProcessSilent(const Facts& facts) {
    using enum Fact;
    return facts.hasAll({PollsKeepFailing, Unresponsive, NoRecentAck}) &&
           facts.hasAny({PathSilent, ReportedSuspect, ReportedDead, Reaped, VerdictDead}) &&
           !facts.hasAny(kSilenceExclusions);
}

/// Returns true if the peers confirm that a node whose port has closed is down. Without that, a
/// firewall may be rejecting only this host.
bool isExitConfirmed(const ClusterSnapshot& snapshot, const NodeEvidence& node) {
    const base::Instant exit = *node.reach->failedSince();
    const bool isOverdue = snapshot.isOneShot() || snapshot.now() >= exit + kExitGraceTime;
    const ObserversByState sides = snapshot.observersByState(node.member);
    if (sides.total() == 0) {
        return isOverdue && node.reach->respondsAsAdvertised();
    }
    // A member view from before the exit is expected to show the node alive.
    const auto alive = std::ranges::count_if(sides.alive, [&](std::size_t responder) {
        return snapshot.isOneShot() || snapshot.view(responder).requestedAt > exit;
    });
    const auto dead = std::ssize(sides.dead);
    const auto suspect = std::ssize(sides.suspect);
    const bool hasLeft = !sides.left.empty() || node.status.serfStatus() == SerfStatus::Left;
    const bool isDownForMajority = dead > alive + suspect || (isOverdue && dead + suspect > alive);
    return isDownForMajority && !hasLeft;
}

bool isFailureConfirmed(const ClusterSnapshot& snapshot, const NodeEvidence& node) {
    const Verdict verdict = node.status.verdict();
    if (verdict == Verdict::Dead) {
        return true;
    }
    return verdict != Verdict::Left && node.facts.has(Fact::ProcessExited) &&
           isExitConfirmed(snapshot, node);
}

/// An absence is a restart only if the port was closed, which proves that the process exited.
void addRestartFacts(base::Instant now, Evidence& evidence) {
    for (auto& [member, node] : evidence.nodes) {
        const MemberHistory& history = *node.status.history();
        if (node.facts.hasAny({Fact::IsVisitor, Fact::SharedAddress, Fact::HasSuccessor})) {
            continue;
        }
        const auto isRestart = [now](const Absence& absence) {
            return absence.refused && now < absence.until + kRestartWindow;
        };
        if (history.absences.empty() || !isRestart(history.absences.back())) {
            continue;
        }
        const Absence& last = history.absences.back();
        // A leave before a quick restart can go unobserved, so only the exits in a row count.
        const auto lastLeave =
            std::find_if(history.absences.rbegin(), history.absences.rend(),
                         [](const Absence& absence) { return absence.graceful; });
        const std::span<const Absence> exits(lastLeave.base(), history.absences.end());
        const auto crashes = static_cast<std::size_t>(std::ranges::count_if(exits, isRestart));
        const bool isOngoing = history.currentAbsence || now < last.until + kMaxRestartPause;
        if (crashes >= kCrashLoopExits && node.status.verdict() != Verdict::Left && isOngoing) {
            evidence.symptoms.push_back(
                {Fact::Restarted,
                 std::string(node.name()),
                 {},
                 phrase("The port of {0} closed and reopened {1} times", node.name(), crashes),
                 std::ranges::find_if(exits, isRestart)->from});
        } else if (!history.currentAbsence) {
            node.facts.add(Fact::Rejoining, now < last.until + kRejoinTime);
        }
    }
}

/// Adds a symptom for each of several short-lived names at one address.
void addRenamedRestartSymptoms(base::Instant now, Evidence& evidence) {
    std::map<base::Endpoint, std::vector<const NodeEvidence*>> byAddress;
    for (const NodeEvidence* node : evidence.nodesWith({Fact::HasSuccessor})) {
        const MemberStatus& status = node->status;
        // memberlist reaps a dead node within a minute, so a listed one has exited recently.
        const bool isExitTimeKnown =
            status.joinedAt() || !status.isStartTimeEstimated() || status.incarnation() > 0;
        if (isExitTimeKnown && now < status.verdictSince() + kRestartWindow) {
            byAddress[status.address()].push_back(node);
        }
    }
    for (const auto& [address, nodes] : byAddress) {
        if (nodes.size() < kCrashLoopExits) {
            continue;
        }
        for (const NodeEvidence* node : nodes) {
            evidence.symptoms.push_back({Fact::Restarted,
                                         std::string(node->name()),
                                         {},
                                         phrase("{0} exited, and a new name appeared at {1}",
                                                node->name(), address.toString()),
                                         node->status.verdictSince()});
        }
    }
}

/// A dead node stays replaced, even after the join time of its successor is no longer known.
void addKnownSuccessors(const Observations& observed, Evidence& evidence) {
    for (auto& [member, node] : evidence.nodes) {
        const auto known = observed.previous.successors.find(node.name());
        const Verdict verdict = node.status.verdict();
        const bool mayBeDead = verdict == Verdict::Dead || verdict == Verdict::Unknown;
        if (known != observed.previous.successors.end() && !node.facts.has(Fact::HasSuccessor) &&
            mayBeDead) {
            node.facts.add(Fact::HasSuccessor);
            node.successor = known->second;
        }
    }
}

/// Returns when the oldest running node joined, or nullopt if it predates monitoring.
std::optional<base::Instant> findOldestJoin(const ClusterSnapshot& snapshot) {
    std::optional<base::Instant> oldest;
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        const MemberStatus& status = snapshot.status(member);
        if (!isRunningPeer(snapshot, status.name())) {
            continue;
        }
        if (!status.joinedAt()) {
            return std::nullopt;
        }
        oldest = std::min(oldest.value_or(base::Instant::max()), *status.joinedAt());
    }
    return oldest;
}

/// Returns the time around which a successor of the node would have joined, if there is one.
std::optional<base::Instant> findHandoverTime(const NodeEvidence& node,
                                              std::optional<base::Instant> oldestJoin) {
    const auto& absence = node.status.history()->currentAbsence;
    if (!absence || node.facts.hasAny({Fact::Answers, Fact::IsVisitor})) {
        return std::nullopt;
    }
    // A whole cluster can start again under new names, after a pause of any length.
    const bool predatesAllNodes =
        node.reach && node.reach->fetchedAt() && node.reach->fetchedAt() < oldestJoin;
    if (predatesAllNodes && node.status.serfStatus() != SerfStatus::Failed) {
        return oldestJoin;
    }
    const bool wasAlreadyDead =
        node.facts.has(Fact::VerdictDead) && node.status.isStartTimeEstimated();
    return wasAlreadyDead ? std::nullopt : std::optional(absence->from);
}

/// Pairs nodes that went down with nodes of the same role that joined at other addresses at about
/// the same time.
void addSuccessorFacts(const Observations& observed, Evidence& evidence) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    std::multimap<base::Instant, NodeEvidence*> departed;
    std::set<std::string_view> successors;
    const std::optional<base::Instant> oldestJoin = findOldestJoin(snapshot);
    for (auto& [member, node] : evidence.nodes) {
        if (node.facts.has(Fact::HasSuccessor)) {
            successors.insert(node.successor);
        } else if (const auto handover = findHandoverTime(node, oldestJoin)) {
            departed.emplace(*handover, &node);
        }
    }
    if (departed.empty() || !snapshot.memberIndex().hasNewMembers) {
        return;
    }
    std::multimap<base::Instant, const MemberStatus*> joined;
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        const MemberStatus& status = snapshot.status(member);
        const bool isNewPeer = status.joinedAt() && status.wasEverListed() && !status.isVisitor();
        if (isNewPeer && !successors.contains(status.name())) {
            joined.emplace(*status.joinedAt(), &status);
        }
    }
    std::vector<std::pair<NodeEvidence*, std::string_view>> pairs;
    for (const auto& [since, node] : departed) {
        const MemberStatus& old = node->status;
        const auto end = joined.upper_bound(since + kReplacementDelay);
        const auto match = std::find_if(
            joined.lower_bound(since - kReplacementLeadTime), end, [&old](const auto& entry) {
                return entry.first >
                           old.joinedAt().value_or(base::Instant::min()) + kJointJoinWindow &&
                       entry.second->role()->role == old.role()->role;
            });
        if (match != end) {
            pairs.emplace_back(node, match->second->name());
            joined.erase(match);
        }
    }
    const auto earlier = std::ranges::count_if(successors, [&snapshot](std::string_view name) {
        const MemberStatus* status = findStatus(snapshot, name);
        return status && status->joinedAt() > snapshot.now() - kRestartWindow;
    });
    // With a new name at each start, one pair suffices.
    const bool isRollout = observed.product().traits().hasRandomNames ||
                           pairs.size() + static_cast<std::size_t>(earlier) >= kMinReplacements;
    if (!isRollout) {
        return;
    }
    for (const auto& [node, successor] : pairs) {
        node->facts.add(Fact::HasSuccessor);
        node->successor = successor;
    }
}

}  // namespace

void collectLifecycleEvidence(const Observations& observed, Evidence& evidence) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    const bool hasBaseline = snapshot.isOneShot() || snapshot.hasCompletedRound();
    for (auto& [member, node] : evidence.nodes) {
        const Verdict verdict = node.status.verdict();
        node.facts.add(Fact::VerdictDead, verdict == Verdict::Dead);
        node.facts.add(Fact::IsVisitor, node.status.isVisitor());
        addContactFacts(snapshot, evidence.cluster, node);
        node.facts.add(Fact::ProcessSilent, isProcessSilent(node.facts));
        node.facts.add(Fact::FailureConfirmed, hasBaseline && isFailureConfirmed(snapshot, node));
    }
    // An InstanceRegistry counts the exits by instance ID, which survives a new address.
    if (!observed.store.appStates.instances()) {
        addRenamedRestartSymptoms(snapshot.now(), evidence);
    }
    addKnownSuccessors(observed, evidence);
    addSuccessorFacts(observed, evidence);
    addRestartFacts(snapshot.now(), evidence);
}

}  // namespace swimscope::diagnosis
