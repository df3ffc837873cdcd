#include "engine/diagnosis/rules/application/server_split.h"

#include <algorithm>

namespace swimscope::diagnosis {

ServerSplit::ServerSplit(const RuleContext& context, const Pool& pool, const ServerSet& set)
    : m_context(context), m_pool(pool), m_set(set) {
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
    for (const auto& [group, servers] : m_groups) {
        const Phrase nodes =
            formatList(m_context.snapshot.responderNames(m_context.partitions.groups()[group]));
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
