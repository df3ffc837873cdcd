#include <map>
#include <set>
#include <tuple>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/node/app_protocols/tags.h"
#include "engine/products/raft/site.h"

namespace swimscope::products {

namespace {

/// The addresses of the servers of one site, including the non-voters.
class ServerDirectory {
public:
    ServerDirectory(const ClusterSnapshot& snapshot, const Site& site) {
        const Pool& pool = *site.pool;
        for (const std::size_t member : snapshot.memberIndex().servers) {
            const MemberStatus& server = snapshot.status(member);
            const app_protocols::MemberRole& role = *server.role();
            if (role.product == pool.summary.application && role.site() == site.name &&
                pool.product->isInServerPool(server.name(), role) == pool.hasOnlyServers) {
                add(server, *site.traits().servers, site.isResponding(server.name()));
            }
        }
    }

    bool isAboutSite(const RaftQueried& result, bool isOnlySite) const {
        if (result.isFromUrl() && isOnlySite) {
            return true;
        }
        if (!result.isFromUrl() && !result.isFromLoopback) {
            return m_liveApis.contains(result.agent.ip);
        }
        return std::ranges::any_of(result.peers,
                                   [this](const auto& peer) { return m_names.contains(peer); });
    }

    /// Returns the name of the server at a Raft address, or else the address.
    std::string findName(const std::string& address) const {
        const auto found = m_names.find(address);
        return found == m_names.end() ? address : found->second;
    }

    /// Returns the server that has answered. Empty for a client and for the user's URL.
    std::string findSender(const RaftQueried& result) const {
        return m_liveApis.count(result.agent.ip) == 1 ? m_liveApis.find(result.agent.ip)->second
                                                      : "";
    }

private:
    void add(const MemberStatus& server, const ServerTraits& traits, bool isResponding) {
        const base::IpAddress ip = server.address().ip.unmapped();
        if (isResponding) {
            m_liveApis.emplace(ip, server.name());
        }
        app_protocols::Tags tags = app_protocols::decodeTagMap(server.identity()->meta());
        const auto port = base::parsePort(tags[std::string(traits.rpcPortTag)]);
        const auto rpcIp = base::IpAddress::parse(tags[std::string(traits.rpcAddressTag)]);
        for (const base::IpAddress& candidate : {ip, rpcIp.value_or(ip)}) {
            std::string& name = m_names[base::Endpoint{candidate, port.value_or(0)}.toString()];
            // A new server may have the address of a failed one.
            if (name.empty() || isResponding) {
                name = server.name();
            }
        }
    }

    /// Node names by Raft address, and by the IP address of the HTTP API, whose port can vary.
    std::map<std::string, std::string> m_names;
    std::multimap<base::IpAddress, std::string> m_liveApis;
};

bool isSilentRaftPeer(const ClusterSnapshot& snapshot, const Site& site, const std::string& peer) {
    const MemberStatus* member = findStatus(snapshot, peer);
    // Servers can have other addresses in the WAN pool than in Raft.
    if (!member) {
        return !site.pool->isWan;
    }
    return !member->role()->isNonVoter && !site.isResponding(peer);
}

}  // namespace

const OwnAnswer* RaftReport::findOwnAnswer(std::string_view server) const {
    const auto found = std::ranges::find(ownAnswers, server, &OwnAnswer::server);
    return found == ownAnswers.end() ? nullptr : &*found;
}

std::vector<std::string> RaftReport::listLeaderlessServers() const {
    std::vector<std::string> servers;
    for (const OwnAnswer& answer : ownAnswers) {
        if (answer.leader.empty()) {
            servers.push_back(answer.server);
        }
    }
    return servers;
}

std::optional<RaftReport> readRaftReport(const Observations& observed, const Site& site,
                                         bool isOnlySite) {
    if (observed.store.raft.byAgent.empty()) {
        return std::nullopt;
    }
    const ServerDirectory directory(observed.snapshot, site);
    std::vector<const RaftAnswers::Answer*> answers;
    for (const auto& [agent, answer] : observed.store.raft.byAgent) {
        if (answer.isCurrent(observed.snapshot.now()) &&
            directory.isAboutSite(answer.result, isOnlySite)) {
            answers.push_back(&answer);
        }
    }
    if (answers.empty()) {
        return std::nullopt;
    }
    const auto* best = std::ranges::max(answers, {}, [&](const auto* answer) {
        const std::string leader = directory.findName(answer->result.leader);
        const bool isFromLeader = !leader.empty() && leader == directory.findSender(answer->result);
        // Leaders rank by name, so that those of two separate Raft clusters do not alternate.
        return std::tuple(!leader.empty(), site.isResponding(leader), isFromLeader ? leader : "",
                          answer->receivedAt);
    });
    RaftReport report{.leader = directory.findName(best->result.leader),
                      .receivedAt = best->receivedAt};
    for (const RaftAnswers::Answer* answer : answers) {
        const RaftQueried& result = answer->result;
        const base::Endpoint& host = result.isFromUrl() ? result.urlHost : result.agent;
        report.sources.push_back({result.agent, host.ip.unmapped()});
        if (const std::string sender = directory.findSender(result); !sender.empty()) {
            report.ownAnswers.push_back({.server = sender,
                                         .leader = directory.findName(result.leader),
                                         .hasPeers = !result.peers.empty(),
                                         .receivedAt = answer->receivedAt});
        }
    }
    if (!report.leader.empty()) {
        answers = {best};
    }
    std::set<std::string> peers;
    for (const RaftAnswers::Answer* answer : answers) {
        for (const std::string& peer : answer->result.peers) {
            peers.insert(directory.findName(peer));
        }
    }
    report.peers.assign(peers.begin(), peers.end());
    report.peers.resize(std::min(peers.size(), kMaxRaftPeers));
    for (const std::string& peer : report.peers) {
        if (isSilentRaftPeer(observed.snapshot, site, peer)) {
            report.silentPeers.push_back(peer);
        }
    }
    return report;
}

}  // namespace swimscope::products
