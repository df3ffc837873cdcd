#include "engine/diagnosis/evidence/leadership.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "engine/app_protocols/tags.h"
#include "engine/diagnosis/evidence/evidence.h"
#include "engine/diagnosis/limits.h"

namespace swimscope::diagnosis {

namespace {

/// The longest heartbeat timeout at Consul's default `raft_multiplier` of 5.
constexpr std::chrono::seconds kRaftHeartbeatTimeout{10};
constexpr std::chrono::seconds kLeaderlessTime{15};
constexpr std::chrono::seconds kUnansweredOutageTime{60};

/// An answer with node names in place of the addresses that gossip knows.
struct SiteAnswer {
    /// The server that has answered. Empty for a client and for the user's URL.
    std::string server;
    std::string leader;
    std::set<std::string> peers;
    base::Instant receivedAt;
};

/// The addresses of the servers of one site, including the non-voters.
class ServerDirectory {
public:
    ServerDirectory(const ClusterSnapshot& snapshot, const Pool& pool, const ServerSet& set) {
        for (const std::size_t member : snapshot.memberIndex().servers) {
            const MemberStatus& server = snapshot.status(member);
            const app_protocols::MemberRole& role = *server.role();
            const bool isInSite =
                role.product == pool.summary.application && role.site() == set.site;
            if (isInSite &&
                pool.product->isInServerPool(server.name(), role) == pool.hasOnlyServers) {
                add(server, *pool.product->traits().servers, set.isAlive(server.name()));
            }
        }
    }

    /// Implements rule 1.
    bool isAboutSite(const RaftQueried& result, bool isOnlySite) const {
        if (result.isFromUrl() && isOnlySite) {
            return true;
        }
        if (!result.isFromUrl() && !result.isFromLoopback) {
            return m_liveApis.contains(result.agent);
        }
        return std::ranges::any_of(result.peers,
                                   [this](const auto& peer) { return m_names.contains(peer); });
    }

    SiteAnswer translate(const RaftAnswers::Answer& answer) const {
        SiteAnswer named{{}, findName(answer.result.leader), {}, answer.receivedAt};
        if (m_liveApis.count(answer.result.agent) == 1) {
            named.server = m_liveApis.find(answer.result.agent)->second;
        }
        for (const std::string& peer : answer.result.peers) {
            named.peers.insert(findName(peer));
        }
        return named;
    }

private:
    void add(const MemberStatus& server, const ServerTraits& traits, bool isAlive) {
        const base::IpAddress ip = server.address().ip.unmapped();
        if (isAlive) {
            m_liveApis.emplace(base::Endpoint{ip, traits.httpPort}, server.name());
        }
        app_protocols::Tags tags = app_protocols::decodeTagMap(server.identity()->meta());
        const auto port = base::parsePort(tags[std::string(traits.rpcPortTag)]);
        const auto rpcIp = base::IpAddress::parse(tags[std::string(traits.rpcAddressTag)]);
        for (const base::IpAddress& candidate : {ip, rpcIp.value_or(ip)}) {
            std::string& name = m_names[base::Endpoint{candidate, port.value_or(0)}.toString()];
            // A new server may have the address of a failed one.
            if (name.empty() || isAlive) {
                name = server.name();
            }
        }
    }

    std::string findName(const std::string& address) const {
        const auto found = m_names.find(address);
        return found == m_names.end() ? address : found->second;
    }

    /// Node names by Raft address, and by the address of the HTTP API.
    std::map<std::string, std::string> m_names;
    std::multimap<base::Endpoint, std::string> m_liveApis;
};

std::vector<SiteAnswer> collectSiteAnswers(const Observations& observed, const Pool& pool,
                                           const ServerSet& set, bool isOnlySite) {
    std::vector<SiteAnswer> answers;
    if (observed.store.raft.byAgent.empty()) {
        return answers;
    }
    const ServerDirectory directory(observed.snapshot, pool, set);
    for (const auto& [agent, answer] : observed.store.raft.byAgent) {
        if (answer.isCurrent(observed.snapshot.now()) &&
            directory.isAboutSite(answer.result, isOnlySite)) {
            answers.push_back(directory.translate(answer));
        }
    }
    return answers;
}

/// Applies rules 2 to 6 to one site.
class LeadershipAssessment {
public:
    LeadershipAssessment(const Observations& observed, const Pool& pool, ServerSet& set)
        : m_snapshot(observed.snapshot),
          m_querying(observed.store.raft.querying),
          m_pool(pool),
          m_set(set),
          m_history(set.history) {}

    /// Returns nullopt if there is no answer.
    std::optional<RaftSummary> run(std::vector<SiteAnswer> answers) {
        const bool isFirstAssessment = !m_history.lastElection;
        trackAnnouncements();
        trackDepartures();
        std::optional<RaftSummary> summary;
        if (answers.empty()) {
            handleSilence();
        } else {
            m_history.unansweredSince.reset();
            summary = handleAnswers(std::move(answers));
        }
        correctQuorum();
        restoreVotes();
        // Without a leader, a leave does not change the Raft configuration.
        if (!m_history.quorumLostAt || isFirstAssessment) {
            trackRemovals();
        }
        trackQuorumLoss();
        return summary;
    }

private:
    using Quorum = ServerSet::Quorum;

    void trackAnnouncements() {
        const std::optional<std::uint64_t> known = m_history.lastElection;
        m_history.lastElection = std::max(m_pool.lastElection, known.value_or(0));
        const std::string& leader = m_pool.summary.announcedLeader;
        if (!known || m_pool.lastElection <= *known) {
            return;
        }
        m_set.newLeader = leader;
        if (m_set.isAlive(leader)) {
            m_history.announcedAt = m_snapshot.now();
            m_history.isLeaderConfirmed = true;
            setLeader(leader);
        }
    }

    void trackDepartures() {
        const auto isAlive = [this](const std::string& name) { return m_set.isAlive(name); };
        if (!std::ranges::all_of(m_history.alive, isAlive)) {
            m_history.departedAt = m_snapshot.now();
            m_history.isLeaderConfirmed = false;
        }
        m_history.alive = m_set.alive;
        m_history.alive.resize(std::min(m_set.alive.size(), kMaxRaftPeers));
    }

    void setLeader(const std::string& leader) {
        // Announcements also show reelections, so they are the only source of changes if they work.
        const bool isAnnounced =
            m_pool.lastElection > 0 && m_pool.lastElection == m_history.lastElection;
        if (!isAnnounced && m_history.leader && *m_history.leader != leader) {
            m_set.newLeader = leader;
        }
        m_history.leader = leader;
        endLeaderlessPeriod();
    }

    void endLeaderlessPeriod() {
        m_history.leaderlessSince.reset();
        m_history.isLeaderless = false;
    }

    bool isAfterDeparture(const SiteAnswer& answer) const {
        return answer.receivedAt >= m_history.departedAt + kRaftHeartbeatTimeout;
    }

    bool isOutdated(const SiteAnswer& answer) const {
        if (answer.receivedAt < m_history.announcedAt &&
            answer.leader != m_pool.summary.announcedLeader) {
            return true;
        }
        if (answer.leader.empty() || isAfterDeparture(answer)) {
            return false;
        }
        return m_set.quorum != Quorum::Present || std::ranges::count(m_set.lost, answer.leader) > 0;
    }

    void handleSilence() {
        const base::Instant now = m_snapshot.now();
        m_history.unansweredSince = m_history.unansweredSince.value_or(now);
        if (!m_history.isLeaderless || now >= *m_history.unansweredSince + kUnansweredOutageTime) {
            endLeaderlessPeriod();
        }
    }

    RaftSummary handleAnswers(std::vector<SiteAnswer> answers) {
        std::set<std::string> peers;
        for (const SiteAnswer& answer : answers) {
            peers.insert(answer.peers.begin(), answer.peers.end());
        }
        RaftSummary summary{.site = m_set.site, .peers = {peers.begin(), peers.end()}};
        summary.peers.resize(std::min(peers.size(), kMaxRaftPeers));
        std::erase_if(answers, [this](const SiteAnswer& answer) { return isOutdated(answer); });
        if (answers.empty()) {
            // An announcement can be newer than all answers.
            if (m_history.isLeaderConfirmed) {
                summary.leader = m_history.leader.value_or("");
            }
            summary.isPending = summary.leader.empty();
            return summary;
        }
        const SiteAnswer& best = selectAnswer(answers);
        if (best.leader.empty()) {
            collectLeaderlessEvidence(answers, summary.peers);
            trackLeaderlessPeriod(best.receivedAt);
            summary.isPending = !hasLasted(best.receivedAt) && !m_set.lacksQuorum();
            return summary;
        }
        setLeader(best.leader);
        if (isAfterDeparture(best)) {
            m_history.isLeaderConfirmed = true;
        }
        summary.leader = best.leader;
        summary.peers.assign(best.peers.begin(), best.peers.end());
        m_set.api = {.leader = summary.leader, .peers = summary.peers};
        return summary;
    }

    const SiteAnswer& selectAnswer(const std::vector<SiteAnswer>& answers) const {
        return *std::ranges::max_element(answers, {}, [this](const SiteAnswer& answer) {
            const bool isFromLeader = !answer.leader.empty() && answer.leader == answer.server;
            // Two servers that each lead a Raft cluster must not alternate.
            const bool isFromKnownLeader = isFromLeader && answer.leader == m_history.leader;
            return std::tuple(!answer.leader.empty(), isFromLeader, isFromKnownLeader,
                              answer.receivedAt);
        });
    }

    void collectLeaderlessEvidence(const std::vector<SiteAnswer>& answers,
                                   const std::vector<std::string>& peers) {
        RaftEvidence api{.peers = peers};
        for (const SiteAnswer& answer : answers) {
            if (!answer.server.empty()) {
                api.leaderlessServers.push_back(answer.server);
            }
            if (answer.peers != answers.front().peers) {
                api.hasDifferingPeers = true;
            }
        }
        for (const std::string& peer : peers) {
            const MemberStatus* member = findStatus(m_snapshot, peer);
            // Servers can have other addresses in the WAN pool than in Raft.
            const bool mayBeAlive = member ? member->role()->isNonVoter : m_pool.isWan;
            if (!m_set.isAlive(peer) && !mayBeAlive) {
                api.missingPeers.push_back(peer);
            }
        }
        m_set.api = std::move(api);
    }

    bool hasLasted(base::Instant lastAnswer) const {
        const base::Instant since =
            std::min(*m_history.leaderlessSince, m_history.quorumLostAt.value_or(lastAnswer));
        return lastAnswer >= since + kLeaderlessTime;
    }

    void trackLeaderlessPeriod(base::Instant lastAnswer) {
        m_history.isLeaderConfirmed = false;
        m_history.leaderlessSince = m_history.leaderlessSince.value_or(lastAnswer);
        const RaftEvidence& api = *m_set.api;
        const bool isMajorityView = 2 * api.leaderlessServers.size() > m_set.alive.size();
        const bool lacksPeers =
            !api.peers.empty() && 2 * api.missingPeers.size() >= api.peers.size();
        const bool gossipAgrees =
            m_set.lacksQuorum() || m_set.quorum == Quorum::Uncertain || lacksPeers;
        if (hasLasted(lastAnswer) && (isMajorityView || gossipAgrees)) {
            m_history.isLeaderless = true;
        }
    }

    void correctQuorum() {
        if (m_set.alive.empty()) {
            return;
        }
        if (m_history.isLeaderConfirmed) {
            m_set.quorum = Quorum::Present;
            m_set.hasFailedMajority = false;
            m_set.possibleVoters.clear();
            // The live servers are a majority, so Raft has removed any further voters.
            m_set.voterCount = std::min(m_set.voterCount, 2 * m_set.alive.size() - 1);
        } else if (m_history.isLeaderless && !m_set.lacksQuorum()) {
            m_set.quorum = Quorum::Leaderless;
        }
    }

    /// Returns true if a server that still counts as alive shows the first signs of a failure.
    bool isFailureImminent() const {
        return std::ranges::any_of(m_set.alive, [this](const std::string& name) {
            const MemberStatus& server = *findStatus(m_snapshot, name);
            const std::optional<Absence>& absence = server.history()->currentAbsence;
            return server.verdict() == Verdict::Suspect || (absence && absence->refused);
        });
    }

    void restoreVotes() {
        if (m_set.quorum == Quorum::Present && !isFailureImminent()) {
            std::erase_if(m_history.removedServers, [this](const std::string& name) {
                return m_set.isAlive(name) || !findStatus(m_snapshot, name);
            });
        }
    }

    void trackRemovals() {
        std::set<std::string>& removed = m_history.removedServers;
        for (const std::string& name : listMissingServers(m_set)) {
            const bool hasLeft = findStatus(m_snapshot, name)->verdict() == Verdict::Left;
            if (hasLeft && removed.size() < kMaxRaftPeers) {
                removed.insert(name);
            }
        }
    }

    void trackQuorumLoss() {
        if (m_set.quorum == Quorum::Present && !m_querying.isStarting) {
            m_history.quorumLostAt.reset();
        } else if (m_set.lacksQuorum() && !m_history.quorumLostAt) {
            m_history.quorumLostAt = m_snapshot.now();
            m_history.leader = "";
        }
    }

    const ClusterSnapshot& m_snapshot;
    const RaftQueryingChanged& m_querying;
    const Pool& m_pool;
    ServerSet& m_set;
    SiteHistory& m_history;
};

}  // namespace

void assessLeadership(const Observations& observed, std::vector<Pool>& pools) {
    std::size_t siteCount = 0;
    for (const Pool& pool : pools) {
        siteCount += pool.serverSets.size();
    }
    for (Pool& pool : pools) {
        const std::size_t count = std::min(pool.serverSets.size(), kMaxRaftSites);
        for (ServerSet& set : std::span(pool.serverSets).first(count)) {
            LeadershipAssessment assessment(observed, pool, set);
            const std::optional<RaftSummary> summary =
                assessment.run(collectSiteAnswers(observed, pool, set, siteCount == 1));
            if (summary) {
                pool.summary.raft.push_back(*summary);
            }
        }
    }
}

}  // namespace swimscope::diagnosis
