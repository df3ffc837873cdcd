#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/phrase.h"
#include "engine/diagnosis/conclusions.h"
#include "engine/diagnosis/evidence/recheck.h"
#include "engine/diagnosis/pool_summary.h"

namespace swimscope::diagnosis {

class Product;
struct Observations;

/// The current answers of the HTTP API about one site. Servers are named as in RaftSummary.
struct RaftEvidence {
    std::string leader = {};
    std::vector<std::string> peers = {};

    // The remaining fields are set only if there is no leader.
    std::vector<std::string> leaderlessServers = {};
    /// The peers that gossip does not list as alive.
    std::vector<std::string> missingPeers = {};
    bool hasDifferingPeers = false;
};

/// The voting servers of one Consul datacenter or Nomad region, which form one Raft cluster. Gossip
/// does not carry the Raft configuration, so the voters are inferred from tags and Serf statuses.
struct ServerSet {
    enum class Quorum : std::uint8_t {
        Present,
        /// Servers left for an unknown reason, or all servers of a remote site are unreachable.
        Uncertain,
        Lost,
        /// Consul has never announced a leader, and the servers have had time to elect one.
        NeverElected,
        /// Enough servers may be alive, but the HTTP API reports no leader.
        Leaderless,
        /// The pool has only clients, and their views are no evidence about the servers.
        Unknown,
    };

    /// The datacenter or region.
    std::string site;
    /// Identifies the set in findings.
    std::string key;
    /// Names of the servers that are alive or suspect.
    std::vector<std::string> alive;
    /// The entries of `alive` that have no vote until a leader adds them to Raft.
    std::vector<std::string> awaitingVote;
    /// Names of the servers that failed and were not replaced, and of those that left gracefully
    /// while they are still needed to meet `expect`.
    std::vector<std::string> lost;
    /// The entries of `lost` whose graceful leave was observed. Raft no longer counts them.
    std::vector<std::string> left;
    /// Names of the servers that had left before monitoring began, if they are so many that there
    /// is no quorum unless Raft has removed them. A forced leave does not remove a voter.
    std::vector<std::string> possibleVoters;
    /// Nodes that may be the remaining missing servers. Serf lists them without tags.
    std::vector<std::string> untagged;
    /// Names of the running servers of this site that have not joined the pool.
    std::vector<std::string> unjoined;
    /// The most common `expect` tag, or 0 if no server has one.
    std::size_t expect = 0;
    /// `expect`, or the number of servers seen if that is higher.
    std::size_t expectedCount = 0;
    /// Number of servers that Raft probably counts, including the failed ones.
    std::size_t voterCount = 0;
    /// Names of the live servers that have the `bootstrap` tag.
    std::vector<std::string> bootstrapping;
    /// True if several live servers have the `bootstrap` tag or their `expect` tags differ.
    bool hasBootstrapConflict = false;
    /// True if half of the original servers have failed, so that newer ones may not be voters.
    bool hasFailedMajority = false;
    Quorum quorum = Quorum::Present;
    /// Unset if there is no current answer.
    std::optional<RaftEvidence> api;
    /// The server that has become the leader in this evaluation, or empty.
    std::string newLeader;
    /// A copy of the entry in Conclusions::sites, which assessLeadership() advances.
    std::string historyKey;
    SiteHistory history;

    std::size_t majority() const { return voterCount / 2 + 1; }
    bool isAlive(std::string_view server) const;
    /// Returns true if the quorum is Lost, NeverElected or Leaderless.
    bool lacksQuorum() const;
};

/// The nodes that gossip with each other, or would without a partition. Consul's LAN and WAN pools
/// and unrelated clusters are separate pools.
struct Pool {
    PoolSummary summary;
    /// Distinguishes the pool from unrelated clusters, which can have sites of the same name.
    std::size_t clusterIndex = 0;
    /// Never null.
    const Product* product = nullptr;
    /// Indexes of the responders in the ClusterSnapshot.
    std::vector<std::size_t> responders;
    /// Number of nodes that are not known to be dead or to have left.
    std::size_t liveCount = 0;
    /// True for Consul's WAN pool and for Nomad, where a name is a server name and its site.
    bool hasOnlyServers = false;
    /// True if the pool has only servers, and each of those is also in the pool of its site.
    bool isWan = false;
    /// True if the event clocks show that no Consul leader has ever announced itself.
    bool hasNeverElected = false;
    /// The Lamport time of the last leader announcement, or 0.
    std::uint64_t lastElection = 0;
    /// A set that is visible in both a LAN and a WAN pool belongs to the LAN pool. Empty until all
    /// nodes have been polled.
    std::vector<ServerSet> serverSets;
    bool areServersCounted = false;
};

/// Returns the pools of the responding nodes, largest first. The servers among `stoppedNodes`
/// count as lost even while their peers list them as alive. A pending election adds a recheck.
std::vector<Pool> findPools(const Observations& observed,
                            const std::vector<std::string>& stoppedNodes,
                            RecheckRequests& rechecks);

/// Returns the lost servers. The untagged nodes count only if there is no other candidate.
std::vector<std::string> listMissingServers(const ServerSet& set);

/// Returns the evidence lines about the servers and the announced leader.
std::vector<base::Phrase> describeServers(const Pool& pool, const ServerSet& set);

/// An agent that is probably configured for the wrong Consul datacenter or Nomad region.
struct ForeignAgent {
    std::string node;
    std::string site;
    /// The site of most servers.
    std::string expectedSite;
    /// The product of those servers. Never null.
    const Product* product = nullptr;
};
/// Returns the foreign agents and removes their server sets from `pools`.
std::vector<ForeignAgent> extractForeignAgents(const Observations& observed,
                                               std::vector<Pool>& pools);

}  // namespace swimscope::diagnosis
