#include "engine/diagnosis/rules/application/server_split.h"

#include <algorithm>

namespace swimscope::diagnosis {

/// Returns true if the two servers are in different groups of the member views, or their link
/// fails.
static bool areServersSeparated(const RuleContext& context, const std::string& a,
                                const std::string& b) {
    const PeerLink* link = context.store.links.find(a, b);
    if (link && link->lastFailure() > link->lastSuccess()) {
        return true;
    }
    const auto first = context.snapshot.findResponder(a);
    const auto second = context.snapshot.findResponder(b);
    return first && second &&
           context.partitions.groupIndex(*first) != context.partitions.groupIndex(*second);
}

/// Returns each server's index into ConnectivityEvidence::groups if the probes show more groups
/// than the member views. Returns an empty map unless the separation of the servers was observed,
/// because untested links also divide the link matrix.
static std::map<std::string, std::size_t> findProbedServerGroups(const RuleContext& context,
                                                                 const ServerSet& set) {
    const NodeGroups& groups = context.evidence.connectivity.groups;
    const bool hasMoreGroups = groups.size() > context.partitions.groups().size();
    // If no link works at all, only UDP may be blocked, which Raft does not use.
    if (!hasMoreGroups || !context.evidence.cluster.has(Fact::GroupsCutOff) ||
        groups.front().size() == 1) {
        return {};
    }
    std::map<std::string, std::size_t> indexes;
    for (const std::string& name : set.alive) {
        const auto group = std::ranges::find_if(
            groups, [&name](const auto& nodes) { return std::ranges::count(nodes, name) > 0; });
        if (group == groups.end()) {
            return {};
        }
        const auto index = static_cast<std::size_t>(group - groups.begin());
        for (const auto& [peer, peerIndex] : indexes) {
            if (peerIndex != index && !areServersSeparated(context, name, peer)) {
                return {};
            }
        }
        indexes.emplace(name, index);
    }
    return indexes;
}

ServerSplit::ServerSplit(const RuleContext& context, const Pool& pool, const ServerSet& set)
    : m_context(context), m_pool(pool), m_set(set) {
    for (const auto& [name, group] : findProbedServerGroups(context, set)) {
        m_groups[group].push_back(name);
    }
    if (!m_groups.empty()) {
        return;
    }
    const ClusterSnapshot& snapshot = context.snapshot;
    std::map<std::size_t, std::size_t> newestViews;
    for (const std::size_t responder : pool.responders) {
        std::size_t& newest =
            newestViews.emplace(context.partitions.groupIndex(responder), responder).first->second;
        if (snapshot.view(responder).requestedAt > snapshot.view(newest).requestedAt) {
            newest = responder;
        }
    }
    for (const std::string& name : set.alive) {
        const std::size_t member = *snapshot.matrix().findMember(name);
        const auto responder = snapshot.findResponder(name);
        const auto group = std::find_if(newestViews.begin(), newestViews.end(), [&](auto entry) {
            return responder
                       ? entry.first == context.partitions.groupIndex(*responder)
                       : snapshot.reportedState(member, entry.second) == wire::NodeState::Alive;
        });
        if (group != newestViews.end()) {
            m_groups[group->first].push_back(name);
        }
    }
}

std::vector<std::string> ServerSplit::majority() const {
    for (const auto& [group, servers] : m_groups) {
        if (servers.size() >= m_set.majority()) {
            return servers;
        }
    }
    return {};
}

void ServerSplit::describe(FindingBuilder& finding) const {
    const bool isProbed = !findProbedServerGroups(m_context, m_set).empty();
    for (const auto& [group, servers] : m_groups) {
        const Phrase nodes = formatList(
            isProbed ? m_context.evidence.connectivity.groups[group]
                     : m_context.snapshot.responderNames(m_context.partitions.groups()[group]));
        if (servers.size() >= m_set.majority()) {
            finding.evidence(phrase("The group of {0} has the majority: {1} of {2} servers", nodes,
                                    servers.size(), m_set.voterCount));
        } else {
            finding.culprits(servers).evidence(
                phrase("The group of {0} has no quorum: {1} of {2} servers", nodes, servers.size(),
                       m_set.voterCount));
        }
    }
    addQuorumAdvice(m_pool, m_set,
                    phrase("Check the network between the groups. Do not run force-leave, because "
                           "the servers are running."),
                    finding.affected(m_set.alive));
}

static std::vector<Phrase> describeRaftAnswers(const ServerSet& set) {
    if (!set.api) {
        return {set.history.isLeaderless
                    ? phrase("The HTTP API reported no leader and then stopped answering")
                    : phrase("The quorum is inferred from gossip; Raft was not checked")};
    }
    const RaftEvidence& api = *set.api;
    if (!api.leader.empty()) {
        return {phrase("Leader according to the HTTP API: {0}", api.leader)};
    }
    std::vector<Phrase> lines;
    lines.push_back(api.leaderlessServers.empty() ? phrase("The HTTP API reports no leader")
                                                  : phrase("The HTTP API reports no leader on {0}",
                                                           formatList(api.leaderlessServers)));
    lines.push_back(
        api.peers.empty()
            ? phrase("Raft has no peers, so it has not been bootstrapped")
            : formatLabeledNames(phrase("Raft peers, including any non-voters"), api.peers));
    if (api.hasDifferingPeers) {
        lines.push_back(phrase(
            "The servers list different Raft peers, so any of them may be needed for a quorum"));
    }
    if (!api.missingPeers.empty()) {
        lines.push_back(formatLabeledNames(phrase("Raft peers that gossip does not list as alive"),
                                           api.missingPeers));
    }
    return lines;
}

void addQuorumAdvice(const Pool& pool, const ServerSet& set, const Phrase& advice,
                     FindingBuilder& finding) {
    finding.evidence(describeRaftAnswers(set))
        .advice(phrase("{0} To confirm, run: {1}", advice,
                       pool.product->traits().servers->raftPeersCommand));
}

}  // namespace swimscope::diagnosis
