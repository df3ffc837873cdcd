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
    addQuorumAdvice(m_pool,
                    phrase("Check the network between the groups. Do not run force-leave, because "
                           "the servers are running."),
                    finding.affected(m_set.alive));
}

void addQuorumAdvice(const Pool& pool, const Phrase& advice, FindingBuilder& finding) {
    finding.evidence(phrase("The quorum is inferred from gossip; Raft was not checked"))
        .advice(phrase("{0} To confirm, run: {1}", advice,
                       pool.product->traits().servers->raftPeersCommand));
}

}  // namespace swimscope::diagnosis
