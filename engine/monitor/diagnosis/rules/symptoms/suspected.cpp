#include <algorithm>
#include <iterator>
#include <map>

#include "engine/monitor/diagnosis/evidence/node_traits.h"
#include "engine/monitor/diagnosis/rules/rule.h"
#include "engine/monitor/diagnosis/state/propagation.h"

namespace swimscope::diagnosis {

namespace {

using SymptomsByNode = std::map<std::string_view, std::vector<const Symptom*>>;

/// Sets the title and advice of a node that its peers report as down and that does not respond.
void describeUnverifiedFailure(const MemberStatus& status, FindingBuilder& finding) {
    const std::string_view name = status.name();
    finding.sinceVerdict(status)
        .text(phrase("Node reported dead: {0} (not verified)", name))
        .advice(phrase("Check whether {0} is running. Swimscope has not reached its host, so the "
                       "node may be down or cut off from its peers.",
                       name));
}

void describeSymptom(const Symptom& symptom, bool isRunning, FindingBuilder& finding) {
    const std::string& name = symptom.node;
    switch (symptom.kind) {
        case Fact::PortClosed:
        case Fact::Restarted:
            finding
                .text(symptom.kind == Fact::Restarted
                          ? phrase("Node keeps restarting: {0}", name)
                          : phrase("Node stopped: {0} (crash, restart or leave)", name))
                .advice(phrase("Check the logs of {0} unless the exit was planned.", name));
            break;
        case Fact::Renamed:
            finding.text(phrase("Another node responds at the address of {0}", name))
                .advice(
                    phrase("Check the advertise addresses of {0} and of the node that responds in "
                           "its place. The address was reassigned or is advertised by mistake.",
                           name));
            break;
        case Fact::AddressMismatch:
            finding.text(phrase("Unexpected advertise address: {0}", name))
                .advice(phrase("Check the advertise address of {0}.", name));
            break;
        case Fact::Missing:
            finding.text(phrase("Node missing from member lists: {0}", name))
                .advice(phrase("Check the logs of {0} and its peers for failing push/pull syncs, "
                               "or for an allowlist that rejects its address.",
                               name));
            break;
        case Fact::FetchFailed:
        case Fact::PingLoss:
        case Fact::LateAcks:
        case Fact::NoAck:
            finding.text(phrase("Missing responses from {0}", name))
                .advice(phrase("Check the network between this host and {0}.", name));
            break;
        default:
            if (symptom.kind == Fact::LinkDown) {
                finding.text(phrase("Probes between {0} and its peers fail", name));
            } else if (symptom.kind == Fact::ReportedDead) {
                finding.text(phrase("Node marked down by peers: {0}", name));
            } else {
                finding.text(phrase("Node suspected: {0}", name));
            }
            finding.advice(isRunning
                               ? phrase("Check the load on {0} and the network path to its peers. "
                                        "The node is running and responds to Swimscope.",
                                        name)
                               : phrase("Check that {0} is running and not overloaded.", name));
    }
}

/// Reports each observer whose member list lacks several live nodes, and removes those symptoms.
void reportIncompleteMemberLists(SymptomsByNode& byNode, Reporter& out) {
    std::map<std::string_view, std::vector<std::string>> missing;
    for (const auto& [name, symptoms] : byNode) {
        if (symptoms.size() == 1 && symptoms[0]->kind == Fact::Missing &&
            !symptoms[0]->other.empty()) {
            missing[symptoms[0]->other].emplace_back(name);
        }
    }
    for (const auto& [observer, names] : missing) {
        if (names.size() < 2) {
            continue;
        }
        FindingBuilder& finding = out.add(observer).culprit(observer).affected(names);
        finding
            .text(phrase("Incomplete member list: {0} does not list {1}", observer,
                         formatList(names)))
            .advice(phrase("Rejoin {0} to the cluster, and check its log for failing push/pull "
                           "syncs. Other nodes report the missing nodes as alive.",
                           observer));
        for (const std::string& name : names) {
            const Symptom& symptom = *byNode.extract(name).mapped().front();
            finding.evidence(symptom.text).setStartTimeIfEarlier(symptom.since);
        }
    }
}

/// Reports each node that is the only one to suspect several peers, and removes those symptoms.
void reportLoneSuspecters(const ClusterSnapshot& snapshot, SymptomsByNode& byNode, Reporter& out) {
    std::map<std::string_view, std::vector<std::string>> targets;
    for (const auto& [name, symptoms] : byNode) {
        const auto member = snapshot.matrix().findMember(name);
        const bool isOnlySuspected =
            symptoms.size() == 1 && symptoms[0]->kind == Fact::ReportedSuspect;
        const bool hasOneSuspecter = member && snapshot.matrix().tally(*member).suspect == 1;
        if (isOnlySuspected && hasOneSuspecter && !symptoms[0]->other.empty()) {
            targets[symptoms[0]->other].emplace_back(name);
        }
    }
    for (const auto& [suspecter, names] : targets) {
        if (names.size() < kMinFalseSuspicionTargets || byNode.contains(suspecter)) {
            continue;
        }
        FindingBuilder& finding = out.add(suspecter).culprit(suspecter).affected(names);
        finding.text(phrase("Several running nodes are suspected by {0}", suspecter))
            .evidence(phrase("Suspected nodes: {0}", formatList(names, 12)))
            .advice(phrase("Check the load on {0} and its connection to its peers.", suspecter));
        for (const std::string& name : names) {
            finding.setStartTimeIfEarlier(byNode.extract(name).mapped().front()->since);
        }
    }
}

/// Returns the servers that failed together with `peer`, and that autopilot then forced to leave.
std::vector<std::string> listRemovedServers(const RuleContext& context, const MemberStatus& peer) {
    const base::Instant time = peer.history()->failedAt.value_or(peer.verdictSince());
    std::vector<std::string> names;
    for (const NodeEvidence* server : context.evidence.nodesWith({Fact::RemovedServer})) {
        const std::optional<base::Instant>& failedAt = server->status.history()->failedAt;
        if (failedAt && std::chrono::abs(*failedAt - time) <= kGroupingWindow) {
            names.emplace_back(server->name());
        }
    }
    return names;
}

/// Returns the nodes that failed together with `peer`, and whose hosts have refused a connection.
std::vector<std::string> listExitedPeers(const RuleContext& context, const MemberStatus& peer) {
    using enum Fact;
    auto nodes =
        context.evidence.nodesWith({VerdictDead, ProcessExited}, {HasSuccessor, IsVisitor});
    std::erase_if(nodes, [&peer](const NodeEvidence* node) {
        return std::chrono::abs(node->status.verdictSince() - peer.verdictSince()) >
               kGroupingWindow;
    });
    return listNames(nodes);
}

/// Reports the nodes that failed together as one finding, and removes their symptoms.
void reportJointFailure(const RuleContext& context, SymptomsByNode& byNode, Reporter& out) {
    auto nodes =
        context.evidence.nodesWith({Fact::FailedTogether}, {Fact::Answers, Fact::AddressContested});
    std::erase_if(nodes, [&](const NodeEvidence* node) { return !byNode.contains(node->name()); });
    if (nodes.size() < 2) {
        return;
    }
    FindingBuilder& finding = out.add("");
    std::vector<std::string> names = listNames(nodes);
    std::ranges::copy(listRemovedServers(context, nodes.front()->status),
                      std::back_inserter(names));
    // The polling budget verifies a large group in parts, which are still one failure.
    std::vector<std::string> exited;
    if (std::ranges::none_of(nodes, [](const NodeEvidence* node) { return node->reach; })) {
        exited = listExitedPeers(context, nodes.front()->status);
    }
    names.insert(names.end(), exited.begin(), exited.end());
    std::ranges::sort(names);
    finding.culprits(names);
    const Phrase group = formatNodeGroup(names, TraitIndex(context).list(names));
    // Nodes that were already down at the first observation may have failed hours apart.
    const auto dated = std::ranges::count_if(
        nodes, [](const NodeEvidence* node) { return !node->status.isStartTimeEstimated(); });
    finding.advice(phrase(
        "Check from another host whether {0} are running, because a partition looks the same from "
        "here. If they are, check routing and firewalls between them and the rest of the cluster.",
        formatList(names)));
    const auto hasResponded = [](const NodeEvidence* node) {
        return node->status.lastResponseTime().has_value();
    };
    if (context.snapshot.responderCount() == 1 && std::ranges::none_of(nodes, hasResponded)) {
        const std::string& source = context.snapshot.responderName(0);
        finding.text(phrase("{0} cannot reach its peers (only one member view)", source))
            .advice(
                phrase("Check the network of {0}, which may be isolated. To check the other nodes, "
                       "connect from a host that reaches them.",
                       source));
    } else if (!exited.empty()) {
        finding.text(phrase("{0} nodes reported down (partly verified): {1}", names.size(), group));
    } else if (dated >= 2) {
        finding.text(phrase("Outage or partition of {0} nodes: {1}", names.size(), group));
    } else {
        finding.text(phrase("{0} nodes reported down (not verified): {1}", names.size(), group));
    }
    finding.evidence(phrase("Affected nodes: {0}", formatList(names, 12)))
        .evidence(phrase("Swimscope has not reached the hosts of {0}, so they may still be running",
                         formatList(listNames(nodes))));
    const NodeEvidence* first = std::ranges::min(
        nodes, {}, [](const NodeEvidence* node) { return node->status.verdictSince(); });
    finding.sinceVerdict(first->status);
    for (const NodeEvidence* node : nodes) {
        byNode.erase(node->name());
    }
}

/// Returns true if the symptom is a suspect or dead entry that a few peers keep because they missed
/// the refutation. The next push/pull corrects their entries.
bool isRefutedReport(const ClusterSnapshot& snapshot, const Symptom& symptom) {
    const auto member = snapshot.matrix().findMember(symptom.node);
    const bool isPeerReport = Facts{Fact::ReportedSuspect, Fact::ReportedDead}.has(symptom.kind);
    if (!isPeerReport || !member || !snapshot.isResponding(*member)) {
        return false;
    }
    const ObserversByState sides = snapshot.observersByState(*member);
    const auto findNewest = [&](const std::vector<std::size_t>& peers) {
        std::uint32_t newest = 0;
        for (const std::size_t peer : peers) {
            newest = std::max(newest, snapshot.row(*member, peer)->incarnation);
        }
        return newest;
    };
    const auto& reporters = symptom.kind == Fact::ReportedDead ? sides.dead : sides.suspect;
    return !reporters.empty() && reporters.size() < sides.alive.size() &&
           findNewest(reporters) < findNewest(sides.alive);
}

/// Returns true if the node has restarted and rejoined, and a few peers may have missed that
/// gossip.
bool awaitsPushPullAfterRestart(const ClusterSnapshot& snapshot, std::string_view name) {
    const auto member = snapshot.matrix().findMember(name);
    if (!member || !snapshot.isResponding(*member)) {
        return false;
    }
    const std::vector<Absence>& absences = snapshot.status(*member).history()->absences;
    const Tally tally = snapshot.matrix().tally(*member);
    const bool hasRestarted = !absences.empty() && absences.back().refused;
    const bool isAliveForMajority = 2 * tally.alive > tally.total();
    return hasRestarted && isAliveForMajority &&
           snapshot.now() < absences.back().until + estimateAntiEntropyTime(snapshot.memberCount());
}

/// The symptoms that make a better title than a suspicion or a failed poll.
constexpr Facts kSpecificSymptoms{Fact::PortClosed, Fact::Restarted, Fact::Renamed,
                                  Fact::AddressMismatch};

/// Reports every remaining symptom. It is the last rule, so no symptom is left without a finding.
void reportSuspectedNodes(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    SymptomsByNode byNode;
    for (const Symptom* symptom : context.unexplained) {
        byNode[symptom->node].push_back(symptom);
    }
    reportIncompleteMemberLists(byNode, out);
    reportLoneSuspecters(snapshot, byNode, out);
    reportJointFailure(context, byNode, out);
    const bool isRecovering = context.evidence.cluster.has(Fact::RecentlyDiverged) &&
                              !context.evidence.connectivity.isSeparated;
    const auto isPeerReport = [](const Symptom* symptom) {
        return symptom->kind == Fact::ReportedSuspect || symptom->kind == Fact::ReportedDead;
    };
    for (const auto& [name, symptoms] : byNode) {
        FindingBuilder& finding = out.add(name).culprit(name);
        const Facts facts = context.factsOf(name);
        if (facts.has(Fact::VerdictDead) &&
            !facts.hasAny({Fact::Answers, Fact::AddressContested})) {
            describeUnverifiedFailure(*findStatus(snapshot, name), finding);
            continue;
        }
        const Symptom* main = symptoms.front();
        base::Instant since = main->since;
        for (const Symptom* symptom : symptoms) {
            since = std::min(since, symptom->since);
            if (kSpecificSymptoms.has(symptom->kind)) {
                main = symptom;
            }
            if (!symptom->other.empty()) {
                finding.affected(symptom->other);
            }
        }
        // A response that predates the symptom does not show that the node is running.
        describeSymptom(
            *main,
            facts.has(Fact::Answers) && findStatus(snapshot, name)->lastResponseTime() > since,
            finding);
        // The node may still refute the suspicion or complete a restart.
        const bool mayRecover =
            !snapshot.isOneShot() &&
            !facts.hasAny({Fact::VerdictDead, Fact::GroupsCutOff, Fact::AddressMismatch});
        if (mayRecover) {
            const base::Duration graceTime =
                facts.has(Fact::PortClosed) ? kExitGraceTime : kRefuteTime;
            if (snapshot.now() < since + graceTime ||
                (symptoms.size() == 1 && isRefutedReport(snapshot, *main))) {
                finding.markTentative();
            }
        }
        const bool awaitsContact = findStatus(snapshot, name) &&
                                   findStatus(snapshot, name)->verdict() == Verdict::Unknown &&
                                   context.store.isAwaitingFirstContacts(snapshot.now());
        if (awaitsContact || (std::ranges::all_of(symptoms, isPeerReport) &&
                              awaitsPushPullAfterRestart(snapshot, name))) {
            finding.markTentative();
        }
        // After a partition, suspicions continue to spread and dead entries remain until a
        // refutation arrives.
        const bool isRunning = facts.has(Fact::Answers) && !facts.has(Fact::VerdictDead);
        if (isRecovering && isRunning && std::ranges::all_of(symptoms, isPeerReport)) {
            finding.markTentative();
        }
    }
}

}  // namespace

Rule makeSuspectedRule() {
    using enum Fact;
    return {
        .code = "suspected",
        .severity = Severity::Warning,
        .kind = RuleKind::Symptom,
        .explains = kNoContactSymptoms |
                    Facts{PingLoss, LateAcks, RepeatedRefutes, Restarted, Renamed, AddressMismatch},
        .cluster = {.report = reportSuspectedNodes},
        .groupTitle = base::Template<2>("{0} nodes suspected or marked down: {1}"),
        .groupAdvice = base::Template<1>(
            "Check that {0} are running, and then the hosts and the network that they share."),
        .probes = {Probe::Poll},
        .detection = Detection::Prompt,
        .fireTime = kSymptomFireTime,
        .clearTime = kPollRoundTime,
        .overloadSign = OverloadSign::WithOtherCauses,
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
