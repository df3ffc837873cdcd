#include <algorithm>
#include <array>
#include <set>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/causes/causes.h"
#include "engine/diagnosis/rules/finding_tracker.h"
#include "engine/diagnosis/state/flapping.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// Nodes that die within this window may have a common cause.
constexpr base::Duration kCommonCauseWindow = 60s;
/// Minimum number of peers that a node must stop reporting as alive before it counts as isolated.
constexpr std::size_t kMinLostPeers = 2;

class StateCounter {
public:
    void add(std::optional<wire::NodeState> reported) {
        ++m_counts[reported ? 1 + static_cast<std::size_t>(*reported) : 0];
    }
    Phrase format() const {
        std::vector<Phrase> parts;
        const auto part = [&parts](std::size_t count, const Phrase& description) {
            if (count > 0) {
                parts.push_back(phrase("{0} ({1})", description, count));
            }
        };
        part(count(wire::NodeState::Dead) + count(wire::NodeState::Unknown), phrase("dead"));
        part(count(wire::NodeState::Suspect), phrase("suspect"));
        part(count(wire::NodeState::Left), phrase("left"));
        part(m_counts[0], phrase("not listed"));
        part(count(wire::NodeState::Alive), phrase("still alive"));
        return formatList(std::move(parts));
    }

private:
    std::size_t count(wire::NodeState state) const {
        return m_counts[1 + static_cast<std::size_t>(state)];
    }

    /// Index 0 counts unlisted nodes. The other entries are indexed by reported state plus one.
    std::array<std::size_t, 2 + static_cast<std::size_t>(wire::NodeState::Unknown)> m_counts{};
};

/// Formats the states that one group reports for the nodes of all other groups.
Phrase formatGroupView(const RuleContext& context, std::size_t group) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const Partitions& partitions = context.partitions;
    std::vector<std::optional<std::size_t>> peers;
    for (std::size_t other = 0; other < snapshot.responderCount(); ++other) {
        if (partitions.groupIndex(other) != group) {
            peers.push_back(snapshot.matrix().findMember(snapshot.responderName(other)));
        }
    }
    StateCounter counter;
    for (const std::size_t responder : partitions.groups()[group]) {
        const ViewMatrix::ColumnReader reader = snapshot.columnReader(responder);
        for (const auto& other : peers) {
            counter.add(other ? reader.state(*other) : std::nullopt);
        }
    }
    const auto& members = partitions.groups()[group];
    return plural(members.size(), "{0} reports the nodes outside its group as {1}",
                  "{0} report the nodes outside their group as {1}",
                  formatList(snapshot.responderNames(members), 8), counter.format());
}

FindingBuilder makePartitionFinding(CauseCode cause, const std::string& subject) {
    FindingBuilder finding(cause, Severity::Critical, subject);
    finding.advice(phrase(
        "Check the network between the groups. If they belong in one cluster but do not merge once "
        "the network is fixed, join one node from each group to another group. Do not merge "
        "clusters that are meant to be separate, such as Consul's LAN and WAN pools."));
    return finding;
}

using Groups = std::vector<std::vector<std::size_t>>;

/// Returns the partition groups, largest first. Omits groups that consist only of Swimscope nodes.
Groups findPeerGroups(const RuleContext& context) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const auto isPeer = [&](std::size_t responder) {
        return !isSwimscopeNode(snapshot, snapshot.responderName(responder));
    };
    Groups groups;
    for (const auto& group : context.partitions.groups()) {
        if (std::any_of(group.begin(), group.end(), isPeer)) {
            groups.push_back(group);
        }
    }
    return groups;
}

/// Returns true if `member` responds to polls, but its peers have reported it as not alive for
/// longer than a refutation takes. The delay keeps a brief suspicion or a recent restart from being
/// diagnosed as isolation.
bool isPersistentlyDisputed(const ClusterSnapshot& snapshot, std::size_t member) {
    const auto& since = snapshot.status(member).history()->disputedSince;
    return since && (snapshot.isOneShot() || snapshot.now() > *since + kRefuteTime);
}

/// Returns true if the node uses a different key or another node responds at its advertised
/// address. Other rules report these faults, and they explain why peers suspect the node.
bool hasKeyOrAddressFault(const RuleContext& context, std::size_t member) {
    const MemberStatus& status = context.snapshot.status(member);
    const std::string_view there = status.wasEverListed()
                                       ? context.store.names.lastResponderName(status.address())
                                       : status.name();
    return context.snapshot.usesMinorityKey(status.name()) ||
           (!there.empty() && there != status.name());
}

/// Reports groups that do not list each other's nodes at all, and so are separate clusters.
void reportSeparateClusters(const ClusterSnapshot& snapshot, const Groups& groups,
                            Hypotheses& out) {
    FindingBuilder finding(CauseCode::Partition, Severity::Info, "cluster");
    finding.text(phrase("Separate clusters: {0} groups with no nodes in common", groups.size()))
        .advice(phrase("Connect to each cluster separately."));
    for (const auto& group : groups) {
        finding.evidence(formatList(snapshot.responderNames(group), 12))
            .nodes(snapshot.responderNames(group));
    }
    out.addConfirmed(finding.build());
}

/// Reports a partition proven by member lists from several groups. Returns false if the groups have
/// another explanation.
bool detectConfirmedPartition(const RuleContext& context, Hypotheses& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const Groups groups = findPeerGroups(context);
    if (groups.size() < 2) {
        return false;
    }
    if (context.partitions.areSeparateClusters()) {
        reportSeparateClusters(snapshot, groups, out);
        return true;
    }
    const bool isSingleNode = groups.size() == 2 && groups[1].size() == 1 && groups[0].size() > 1;
    const std::string isolatedName =
        isSingleNode ? snapshot.responderName(groups[1][0]) : std::string();
    const auto member = snapshot.matrix().findMember(isolatedName);
    if (isSingleNode && (!member || isFlapping(snapshot.status(*member), snapshot.now()) ||
                         !isPersistentlyDisputed(snapshot, *member))) {
        return false;
    }
    if (std::all_of(groups[1].begin(), groups[1].end(), [&](std::size_t responder) {
            const auto row = snapshot.matrix().findMember(snapshot.responderName(responder));
            return row && hasKeyOrAddressFault(context, *row);
        })) {
        return false;
    }
    FindingBuilder finding = isSingleNode ? makePartitionFinding(CauseCode::Isolated, isolatedName)
                                          : makePartitionFinding(CauseCode::Partition, "cluster");
    std::vector<std::vector<std::string>> named;
    for (const auto& group : groups) {
        named.push_back(snapshot.responderNames(group));
    }
    finding.text(isSingleNode
                     ? phrase("Node isolated: {0} (cut off from {1})", isolatedName,
                              counted(groups[0].size(), "{0} other node", "{0} other nodes"))
                     : formatPartition(named));
    if (isSingleNode) {
        finding.evidence(phrase(
            "{0} and its peers all respond to Swimscope but do not report each other as alive",
            isolatedName));
    }
    for (auto group = named.rbegin(); group != named.rend(); ++group) {
        finding.nodes(*group);
    }
    for (const std::size_t row : snapshot.nontrivialRows()) {
        if (isPossiblyPartitioned(context, row)) {
            finding.node(snapshot.memberName(row));
        }
    }
    for (const auto& group : groups) {
        finding.evidence(formatGroupView(context, context.partitions.groupIndex(group.front())));
    }
    out.addConfirmed(finding.build());
    return true;
}

/// Returns true if the symptoms are consistent with only this node being isolated. An isolated node
/// suspects its peers but cannot gossip those suspicions. If other nodes also suspect those peers,
/// there is a different cause.
bool isOnlyIsolatedNode(const RuleContext& context, const std::string& isolatedName) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const auto selfIndex = snapshot.findResponder(isolatedName);
    const auto isOther = [&](std::size_t responder) { return responder != selfIndex; };
    std::size_t suspectedCount = 0;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const MemberStatus& status = snapshot.status(member);
        if (status.name() == isolatedName || status.isSwimscopeNode() ||
            !snapshot.isResponding(member)) {
            continue;
        }
        const ObserversByState sides = snapshot.observersByState(member);
        suspectedCount +=
            selfIndex && snapshot.reportedState(member, *selfIndex) != wire::NodeState::Alive ? 1
                                                                                              : 0;
        if (context.store.suspicions.firstSuspecter(snapshot, member) != isolatedName &&
            (std::any_of(sides.suspect.begin(), sides.suspect.end(), isOther) ||
             std::any_of(sides.dead.begin(), sides.dead.end(), isOther))) {
            return false;
        }
    }
    return !selfIndex || suspectedCount >= std::min(kMinLostPeers, snapshot.responderCount() - 1);
}

/// Reports responding nodes that most peers mark suspect or dead. One such node is isolated.
/// Several indicate a partition that the member lists do not fully show yet.
void detectIsolatedNodes(const RuleContext& context, Hypotheses& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    std::vector<std::string> names;
    Tally of;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const MemberStatus& status = snapshot.status(member);
        const Tally tally = snapshot.matrix().tally(member);
        if (isPersistentlyDisputed(snapshot, member) && !status.isSwimscopeNode() &&
            tally.total() > 1 && !isFlapping(snapshot.status(member), snapshot.now()) &&
            !hasKeyOrAddressFault(context, member)) {
            names.emplace_back(status.name());
            of = tally;
        }
    }
    if (names.size() == 1 && !isOnlyIsolatedNode(context, names.front())) {
        return;
    }
    if (names.size() == 1) {
        const std::string& name = names.front();
        FindingBuilder finding(CauseCode::Isolated, Severity::Critical, name);
        finding
            .text(phrase("Node isolated: {0} (not reported as alive by {1} of {2} nodes)", name,
                         of.total() - of.alive, of.total()))
            .evidence(phrase("{0} is running and responds to Swimscope", name))
            .advice(phrase("Check the network between {0} and its peers, starting with UDP. Do not "
                           "remove the node, because it is still running.",
                           name))
            .culprit(name);
        out.addCandidate(finding.build());
    } else if (!names.empty()) {
        FindingBuilder finding = makePartitionFinding(CauseCode::Partition, "cluster");
        finding
            .text(phrase("Network partition forming: most nodes suspect {0}", formatList(names, 6)))
            .evidence(phrase("The suspected nodes still respond to Swimscope"))
            .nodes(names);
        out.addCandidate(finding.build());
    }
}

/// Returns true if the node's host refuses the connection or accepts it without responding. Either
/// way, the host is reachable.
bool isHostUp(const Reachability* reach) {
    return reach && reach->isFetchFailing() &&
           (reach->failureKind == poller::FetchError::Refused ||
            reach->failureKind == poller::FetchError::Unresponsive);
}

/// Reports a partition seen from one side only: several nodes died together and none of their hosts
/// is reachable.
void detectOneSidedPartition(const RuleContext& context, Hypotheses& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    std::vector<std::string> departed;
    std::set<base::Endpoint> addresses;
    std::size_t withoutAddress = 0;
    bool allPolled = true;
    base::Instant first = base::Instant::max();
    base::Instant last = base::Instant::min();
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const MemberStatus& status = snapshot.status(member);
        if (status.verdict() != Verdict::Dead || status.isSwimscopeNode()) {
            continue;
        }
        // The time of death is unknown for nodes that were reaped before monitoring began.
        const bool reapedBeforeStart =
            status.isStartTimeEstimated() && snapshot.matrix().tally(member).listedCount() == 0;
        if (reapedBeforeStart || isHostUp(snapshot.reachability().find(status.name()))) {
            continue;
        }
        departed.emplace_back(status.name());
        const Reachability* reach = snapshot.reachability().find(status.name());
        allPolled = allPolled && reach && reach->isFetchFailing();
        // A node that appears only in Serf's member list has no address.
        const bool hasAddress = status.address().ip.isV4() || status.address().ip.isV6();
        hasAddress ? void(addresses.insert(status.address())) : void(++withoutAddress);
        first = std::min(first, status.verdictSince());
        last = std::max(last, status.verdictSince());
    }
    // Require at least two nodes that died at about the same time. Count addresses instead of
    // names, because a node that restarted under new names would otherwise count several times.
    if (addresses.size() + withoutAddress < 2 || last - first > kCommonCauseWindow ||
        snapshot.responderCount() == 0) {
        return;
    }
    FindingBuilder finding = makePartitionFinding(CauseCode::Partition, "cluster");
    finding
        .text(allPolled ? phrase("Partition or outage: {0} became unreachable at the same time",
                                 formatList(departed, 6))
                        : phrase("Partition or outage: {0} were marked dead at the same time",
                                 formatList(departed, 6)))
        .evidence(
            allPolled ? phrase("These nodes are unreachable from their peers and from this host, "
                               "and none of their hosts refused the connection")
            : withoutAddress == 0
                ? phrase(
                      "These nodes have not been polled directly (poll the cluster to check them)")
                : phrase("These nodes were not polled because their addresses are unknown (agents "
                         "may still have their last known addresses)"))
        .advice(phrase("Check whether these nodes are running. If not, restart them. If they are, "
                       "check routing and firewalls between them and the rest of the cluster."))
        .nodes(departed);
    out.addCandidate(finding.build());
}

}  // namespace

bool isPossiblyPartitioned(const RuleContext& context, std::size_t member) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const MemberStatus& status = snapshot.status(member);
    const bool hasAddress = status.address().ip.isV4() || status.address().ip.isV6();
    return context.partitions.isPartitioned() && status.verdict() == Verdict::Dead &&
           !status.isSwimscopeNode() && hasAddress && !snapshot.reachability().find(status.name());
}

void detectPartitions(const RuleContext& context, Hypotheses& out) {
    if (!context.snapshot.isOneShot() && !context.snapshot.hasCompletedRound()) {
        return;
    }
    if (context.partitions.isPartitioned() && detectConfirmedPartition(context, out)) {
        return;
    }
    detectIsolatedNodes(context, out);
    detectOneSidedPartition(context, out);
}

}  // namespace swimscope::diagnosis
