#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "engine/products/product_api.h"

namespace swimscope::products {

/// Time in which a complete set of servers elects a leader: twice the longest election timeout at
/// Consul's default `raft_multiplier` of 5.
inline constexpr base::Duration kElectionTime = std::chrono::seconds(20);

/// An HTTP API that has answered.
struct RaftSource {
    /// See RaftQueried::agent.
    base::Endpoint agent;
    /// The IP address of the agent behind the API. Empty if unknown.
    base::IpAddress host;
};

/// What the HTTP API of one server reports about that server.
struct OwnAnswer {
    std::string server;
    /// Empty if the server has no leader.
    std::string leader;
    /// False if the server has never received a Raft configuration.
    bool hasPeers = false;
    base::Instant receivedAt{};
};

/// What the HTTP API reports about one site. Servers are named as in RaftSummary.
struct RaftReport {
    /// Empty if no answer names a leader.
    std::string leader = {};
    /// Sorted, and including the non-voters. Without a leader, the peers of all answers.
    std::vector<std::string> peers = {};
    /// The entries of `peers` that gossip does not show as responding.
    std::vector<std::string> silentPeers = {};
    /// The answers of the responding servers. Those of a client or a URL are not among them.
    std::vector<OwnAnswer> ownAnswers = {};
    base::Instant receivedAt{};
    std::vector<RaftSource> sources = {};

    bool lacksPeers() const { return !peers.empty() && 2 * silentPeers.size() >= peers.size(); }
    /// Returns null if the API of `server` has no current answer.
    const OwnAnswer* findOwnAnswer(std::string_view server) const;
    std::vector<std::string> listLeaderlessServers() const;
};

/// A responding server that has no leader while its site has one.
struct DetachedServer {
    std::string name;
    base::Instant since{};
    /// True once its answers have lasted longer than an election explains.
    bool isConfirmed = false;
};

/// The servers of one Consul datacenter or Nomad region, without those that are tagged as
/// non-voters. Gossip does not show which servers vote in Raft, and no field states it.
struct Site {
    std::string name;
    /// The subject of findings. Differs from `name` if unrelated clusters share that name.
    std::string key;
    /// The entry of Evidence::pools, which is valid for one evaluation.
    Pool* pool = nullptr;

    std::vector<std::string> responding;
    /// The most entries of `responding` that one server can reach, including itself.
    std::vector<std::string> largestGroup;
    /// The servers that do not respond and have not left.
    std::vector<std::string> failed;
    /// `failed`, and the servers that have left and need a replacement.
    std::vector<std::string> lost;
    /// Failed or left nodes that may be missing servers. Serf lists them without tags.
    std::vector<std::string> untagged;
    /// The running servers that have not joined the pool.
    std::vector<std::string> unjoined;
    /// True if only clients were polled, and their views are no evidence about the servers.
    bool isUnobserved = false;

    /// The most common `expect` tag, or 0 if no server has one.
    std::size_t expect = 0;
    /// The responding servers that have the `bootstrap` tag.
    std::vector<std::string> bootstrapping;
    /// True if several responding servers have the `bootstrap` tag or their `expect` tags differ.
    bool hasBootstrapConflict = false;
    /// True if no leader has ever announced itself, although the servers have had the time.
    bool hasNeverElected = false;
    /// The Lamport time of the last leader announcement, or 0.
    std::uint64_t lastElection = 0;

    // SiteTracker sets the remaining fields.
    std::optional<RaftReport> api;
    /// The value of the leader series.
    RaftSummary raft;
    /// The last leader that the HTTP API named in this session, or empty.
    std::string lastLeader;
    /// The entries of `lost` that were the leader when they failed.
    std::vector<std::string> failedLeaders;
    /// Without an answer: the failed query of an API that is expected to answer.
    std::optional<RaftQueried> failedQuery;
    /// Since when an API that had answered has been failing, although its agent responds.
    std::optional<base::Instant> silentSince;
    /// Undecided means that the HTTP API reports no leader, but an election may be running.
    /// Unconfirmed means that this has lasted, but too few servers have answered.
    enum class Outage : std::uint8_t {
        None,
        Undecided,
        Unconfirmed,
        Confirmed
    } outage = Outage::None;
    base::Instant outageSince{};
    /// True if a server has just returned during the outage, so that an election is expected.
    bool isRecovering = false;
    /// True if the servers that this host does not reach could form a majority behind a partition.
    bool mayHaveLeaderElsewhere = false;
    std::vector<DetachedServer> detached;
    /// The responding servers that the leader has not listed as peers for a minute.
    std::vector<std::string> outsideRaft;

    const ProductTraits& traits() const { return pool->product->traits(); }
    bool isResponding(std::string_view server) const {
        return std::ranges::count(responding, server) > 0;
    }
    /// Returns the number of servers that have not left, or `expect` if that is larger.
    std::size_t size() const { return std::max(expect, responding.size() + failed.size()); }
    bool hasMajority() const { return 2 * largestGroup.size() > size(); }
    /// Returns true if the HTTP API names a leader, which may have failed since.
    bool isLeaderNamed() const { return api && !api->leader.empty(); }
    bool hasLeader() const { return !raft.leader.empty(); }
    /// Returns the servers or Raft addresses whose return can restore the quorum.
    std::vector<std::string> listSilentServers() const;
    /// Returns the evidence lines about the servers.
    std::vector<Phrase> describeServers() const;
    /// Returns the evidence lines about the effect of the loss of `server`.
    std::vector<Phrase> describeLoss(const std::string& server) const;
};

/// Returns the running node that has the ID and the address of the lost server `name`, or null.
/// Such a server was renamed or moved to another site, so a restart cannot bring it back.
const MemberStatus* findRenamedServer(const ClusterSnapshot& snapshot, std::string_view name);
Phrase adviseOnRenamedServer(const Site& site, const MemberStatus& renamed,
                             std::string_view oldName);

/// Calls `total` expected only if it equals `expect`, the value of bootstrap_expect.
Phrase formatServerCount(std::size_t responding, std::size_t total, std::size_t expect);

/// Returns at most kMaxRaftSites sites, and adds their servers to the summaries of the pools. A
/// site that is visible in both a LAN and a WAN pool belongs to the LAN pool. The sites of LAN
/// pools come first, each kind by descending number of responding servers.
std::vector<Site> findSites(const Observations& observed, Evidence& evidence);

/// Combines the current answers of the HTTP API about `site`, or returns nullopt if there are none.
///
/// An answer from a server's address belongs to the site of that server. An answer from loopback
/// needs a peer that gossip knows, because another cluster's agent may listen there. So does an
/// answer from the user's URL, unless there is only one site. One answer that names a leader
/// outweighs all that name none, because a server that is cut off has no leader.
std::optional<RaftReport> readRaftReport(const Observations& observed, const Site& site,
                                         bool isOnlySite);

/// An agent that is probably configured for the wrong datacenter or region.
struct ForeignAgent {
    std::string node;
    std::string site;
    /// The site of most servers.
    std::string expectedSite;
    /// The product of those servers. Never null.
    const Product* product = nullptr;
};
/// Returns the foreign agents, and removes the sites that consist of them.
std::vector<ForeignAgent> extractForeignAgents(const Observations& observed,
                                               std::vector<Site>& sites);

}  // namespace swimscope::products
