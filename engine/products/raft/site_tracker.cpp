#include "engine/products/raft/site_tracker.h"

#include <set>

#include "engine/monitor/diagnosis/input/raft_timing.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"

namespace swimscope::products {

namespace {

constexpr std::chrono::seconds kLeaderlessTime{15};
constexpr std::chrono::seconds kLeaderlessAnswerLifetime{60};
/// The time for which a server must report no leader, while its site has one, to be out of Raft.
constexpr std::chrono::seconds kDetachedTime{30};
/// A longer pause between two observations leaves the time of an election open. The HTTP API is
/// queried every 10 seconds.
constexpr std::chrono::seconds kMaxElectionDatingGap{15};
/// The interval in which a leader adds new servers. It also covers a graceful leave, which starts
/// with the removal from Raft.
constexpr std::chrono::seconds kRaftReconcileInterval{60};

/// The time for which an answer is current: two and a half query intervals.
constexpr std::chrono::seconds kTermLifetime{25};
constexpr std::size_t kMaxTerms = 16;

/// Returns when a server that does not respond stopped responding.
base::Instant findFailureTime(const ClusterSnapshot& snapshot, const MemberStatus& server) {
    if (const auto& absence = server.history()->currentAbsence) {
        return absence->from;
    }
    if (server.verdict() == Verdict::Alive) {
        return snapshot.now();
    }
    return server.history()->failedAt.value_or(server.verdictSince());
}

base::Instant findLastServerFailure(const ClusterSnapshot& snapshot, const Site& site) {
    base::Instant last = base::Instant::min();
    for (const std::string& name : site.lost) {
        last = std::max(last, findFailureTime(snapshot, *findStatus(snapshot, name)));
    }
    return last;
}

/// Returns the number of servers that report no leader, or 0 if an answer names one.
std::size_t countLeaderlessServers(const Site& site) {
    return site.api && !site.isLeaderNamed() ? site.api->listLeaderlessServers().size() : 0;
}

bool isMajorityLeaderless(const Site& site) {
    return 2 * countLeaderlessServers(site) > site.size();
}

/// Returns true if most servers are out of this host's reach, and may be running.
bool isMajorityUnreached(const ClusterSnapshot& snapshot, const Site& site) {
    std::vector<std::string> silent = site.listSilentServers();
    std::size_t reached = site.responding.size();
    // Gossip suspects the servers behind a partition one by one, so failed polls count too.
    for (const std::string& name : site.responding) {
        const Reachability* reach = snapshot.reachability().find(name);
        if (reach && reach->lastResponseTime() && reach->isUnresponsive()) {
            silent.push_back(name);
            --reached;
        }
    }
    std::erase_if(silent, [&snapshot](const std::string& name) {
        const Reachability* reach = snapshot.reachability().find(name);
        return reach && reach->isConnectionRefused();
    });
    return 2 * reached <= site.size() && 2 * silent.size() > site.size();
}

bool hasServerJustReturned(const ClusterSnapshot& snapshot, const Site& site) {
    constexpr std::chrono::seconds kRecoveryTime{30};
    const base::Instant cutoff = std::max(site.outageSince, snapshot.now() - kRecoveryTime);
    return std::ranges::any_of(site.responding, [&](const std::string& name) {
        const MemberStatus* server = findStatus(snapshot, name);
        return server && !server->isStartTimeEstimated() && server->verdictSince() > cutoff;
    });
}

/// Returns true if the latest answer is from after the failure of the leader, and has no successor.
bool awaitsSuccessor(const ClusterSnapshot& snapshot, const Site& site) {
    if (!site.api || std::ranges::count(site.failedLeaders, site.lastLeader) == 0) {
        return false;
    }
    // A leader that only times out may still lead behind a partition.
    const Reachability* reach = snapshot.reachability().find(site.lastLeader);
    if (!reach || !reach->isHostReachable()) {
        return false;
    }
    const base::Instant failedAt =
        findFailureTime(snapshot, *findStatus(snapshot, site.lastLeader));
    // A leader that is still named after an election's time has lost only its gossip.
    return site.api->receivedAt > failedAt && site.api->receivedAt < failedAt + kElectionTime;
}

/// Returns false if the named server has failed, restarted or stepped down. Its followers name it
/// until their heartbeat timeout.
bool isNamedLeaderCurrent(const ClusterSnapshot& snapshot, const Site& site,
                          base::Instant announcedAt) {
    const RaftReport& api = *site.api;
    const MemberStatus* leader = findStatus(snapshot, api.leader);
    if (!leader) {
        return true;
    }
    const base::Instant electedAt =
        site.pool->summary.announcedLeader == api.leader ? announcedAt : base::Instant::min();
    const std::vector<Absence>& absences = leader->history()->absences;
    const bool hasRestarted = !absences.empty() && absences.back().refused &&
                              absences.back().until > std::max(api.receivedAt, electedAt);
    // An answer to the previous query can precede the election.
    const base::Instant cutoff = api.receivedAt - kRaftQueryInterval / 2;
    const OwnAnswer* own = api.findOwnAnswer(api.leader);
    const bool hasSteppedDown =
        own && own->leader != api.leader && own->receivedAt > std::max(cutoff, electedAt);
    return site.isResponding(api.leader) && !hasRestarted && !hasSteppedDown;
}

/// Returns true if the last announcement of a leader is better evidence than the API's answers.
bool isAnswerSuperseded(base::Instant now, const Site& site, base::Instant announcedAt) {
    if (!site.api || !site.hasMajority() ||
        site.api->leader == site.pool->summary.announcedLeader) {
        return false;
    }
    // A report without a leader combines the answers of one query interval.
    const bool mayHaveOlderAnswers =
        !site.isLeaderNamed() && now < announcedAt + kRaftQueryInterval;
    return site.api->receivedAt < announcedAt || mayHaveOlderAnswers;
}

RaftSummary summarizeLeader(const ClusterSnapshot& snapshot, const Evidence& evidence,
                            const Site& site, base::Instant announcedAt) {
    RaftSummary raft{.site = site.name, .isPending = site.outage == Site::Outage::Undecided};
    if (site.api) {
        raft.peers = site.api->peers;
    }
    const std::string& announced = site.pool->summary.announcedLeader;
    if (isAnswerSuperseded(snapshot.now(), site, announcedAt)) {
        // During a reported outage, only an API response can confirm the announced leader.
        const bool isOutageReported = site.outage != Site::Outage::None && !raft.isPending;
        if (!isOutageReported && site.isResponding(announced)) {
            raft.leader = announced;
            raft.isPending = false;
        }
        return raft;
    }
    if (site.isLeaderNamed() && isNamedLeaderCurrent(snapshot, site, announcedAt)) {
        raft.leader = site.api->leader;
        return raft;
    }
    // Servers also appear to fail while this host loses its access to the cluster.
    if (site.mayHaveLeaderElsewhere ||
        evidence.cluster.hasAny({Fact::NoNodeResponds, Fact::ContactFading})) {
        return raft;
    }
    raft.isLeaderless = site.outage == Site::Outage::Confirmed || isMajorityLeaderless(site) ||
                        awaitsSuccessor(snapshot, site);
    return raft;
}

enum class AgentState : std::uint8_t { Unknown, Down, Responding };

/// Returns the best state of the agents of `site` that have the IP address `host`.
AgentState findAgentState(const ClusterSnapshot& snapshot, const Site& site,
                          const base::IpAddress& host) {
    AgentState state = AgentState::Unknown;
    for (std::size_t member = 0; member < snapshot.memberCount() && !host.empty(); ++member) {
        const MemberStatus& node = snapshot.status(member);
        const bool isSiteAgent = node.role()->isAgent && node.role()->site() == site.name;
        if (!isSiteAgent || node.isVisitor() || node.address().ip.unmapped() != host) {
            continue;
        }
        if (node.verdict() == Verdict::Alive && !node.history()->currentAbsence) {
            return AgentState::Responding;
        }
        state = AgentState::Down;
    }
    return state;
}

/// Returns the failed query of an API that has answered before, unless its agent is down.
const RaftQueried* findFailedSource(const Observations& observed, const Site& site,
                                    const RaftReport& lastReport) {
    for (const RaftSource& source : lastReport.sources) {
        const RaftQueried* query = observed.store.raft.findFailure(source.agent);
        if (!query) {
            continue;
        }
        const AgentState agent = findAgentState(observed.snapshot, site, source.host);
        // A URL can lead to a proxy or a load balancer instead of an agent.
        if (agent == AgentState::Responding ||
            (agent == AgentState::Unknown && query->isFromUrl())) {
            return query;
        }
    }
    return nullptr;
}

/// Returns the failed query of the user's URL, or of an API that accepts connections. A closed or
/// filtered port is normal.
const RaftQueried* findUnexpectedFailure(const Observations& observed, const Site& site) {
    for (const auto& [agent, failure] : observed.store.raft.failures) {
        if (failure.result.isFromUrl()) {
            return &failure.result;
        }
        if (failure.result.isStalled &&
            findAgentState(observed.snapshot, site, agent.ip) == AgentState::Responding) {
            return &failure.result;
        }
    }
    return nullptr;
}

Site::Outage classifyOutage(const Site& site, std::optional<base::Instant> leaderlessSince) {
    using enum Site::Outage;
    if (site.isLeaderNamed() || site.isUnobserved) {
        return None;
    }
    if (!site.hasMajority() || site.hasNeverElected) {
        return Confirmed;
    }
    if (!site.api) {
        return None;
    }
    if (site.api->receivedAt < *leaderlessSince + kLeaderlessTime) {
        return Undecided;
    }
    if (2 * countLeaderlessServers(site) > site.responding.size() || site.api->lacksPeers()) {
        return Confirmed;
    }
    // The minority of a partition has no leader, which shows nothing about the majority.
    return site.largestGroup == site.responding ? Unconfirmed : None;
}

NodeEvidence& findServerEvidence(const ClusterSnapshot& snapshot, const std::string& name,
                                 Evidence& evidence) {
    return evidence.node(snapshot, *snapshot.matrix().findMember(name));
}

/// Requests the tags, the address and a first poll of the servers that only Serf lists.
void requestServerProbes(const Observations& observed, const Site& site, Evidence& evidence) {
    std::set<std::string> names(site.lost.begin(), site.lost.end());
    for (std::size_t i = 0; i < std::min(site.untagged.size(), kStatusLookupCount); ++i) {
        names.insert(site.untagged[i]);
    }
    for (const std::string& name : names) {
        NodeEvidence& node = findServerEvidence(observed.snapshot, name, evidence);
        const MemberStatus& status = node.status;
        // A leave from the history may have been graceful, and an earlier run has examined it.
        const bool isNewLeave = status.verdict() == Verdict::Left &&
                                status.verdictSince() >= observed.store.firstResponseAt;
        if (status.role()->product.empty()) {
            evidence.probeRequests.push_back({Probe::StatusLookup, name, {}});
            node.facts.add(Fact::AddressUnknown, isNewLeave && status.address().ip.empty());
        } else if (isNewLeave && !node.reach) {
            evidence.probeRequests.push_back({Probe::AddressPoll, name, status.address()});
        }
    }
}

/// Returns true if the server failed with a group of nodes that may be running behind a partition.
bool isPartOfJointFailure(const MemberStatus& server, const Evidence& evidence) {
    const auto findVerdictTime = [](const MemberStatus& node) {
        return node.history()->failedAt.value_or(node.verdictSince());
    };
    return std::ranges::any_of(evidence.nodesWith({Fact::FailedTogether}), [&](const auto* peer) {
        return std::chrono::abs(findVerdictTime(peer->status) - findVerdictTime(server)) <=
               kGroupingWindow;
    });
}

/// Peers no longer report on a removed server, so the removal itself confirms a failed poll.
void addRemovalFacts(const Evidence& evidence, NodeEvidence& server) {
    using enum Fact;
    Facts& facts = server.facts;
    facts.add(RemovedServer);
    const bool mayBeOutOfReach =
        facts.has(Forwarded) || isPartOfJointFailure(server.status, evidence);
    facts.add(FailureConfirmed, facts.has(ProcessExited) || !mayBeOutOfReach);
    facts.add(ProcessSilent, facts.has(Unresponsive) && !facts.hasAny(kSilenceExclusions));
}

void addSiteEvidence(const ClusterSnapshot& snapshot, const Site& site, Evidence& evidence) {
    using enum Fact;
    const auto factsOf = [&](const std::string& name) -> Facts& {
        return findServerEvidence(snapshot, name, evidence).facts;
    };
    const auto isFailing = [&](const std::string& name) {
        return evidence.factsOf(snapshot, name)
            .hasAny({ReportedSuspect, ReportedDead, Refused, NoRoute, Unresponsive});
    };
    evidence.cluster.add(RemovalUnsafe, site.outage != Site::Outage::None);
    // The answer of the API may be older than the latest failure.
    const bool isStable =
        site.hasLeader() && site.hasMajority() && std::ranges::none_of(site.responding, isFailing);
    for (const std::string& name : site.lost) {
        NodeEvidence& server = findServerEvidence(snapshot, name, evidence);
        // After a restart of the observer, the failure before a removal is no longer known.
        const bool isLeaveUnobserved =
            server.status.verdict() == Verdict::Left && server.status.isStartTimeEstimated();
        if (server.status.wasRemoved() || isLeaveUnobserved) {
            addRemovalFacts(evidence, server);
        }
        server.facts.add(LeaderConfirmed, isStable);
        server.facts.add(RemovalUnsafe, !isStable);
        server.impact = site.describeLoss(name);
    }
    for (const std::string& name : site.untagged) {
        factsOf(name).add(RemovalUnsafe, !isStable);
    }
}

Phrase describeFailedQuery(const Site& site) {
    const RaftQueried& query = *site.failedQuery;
    if (query.isFromUrl()) {
        return phrase("Raft: cannot query the URL of the Raft API: {0}", *query.error);
    }
    return phrase("Raft: cannot query the HTTP API at {0}: {1}", query.agent.toString(),
                  *query.error);
}

Phrase explainUncheckedRaft(base::Instant now, const RaftAnswers& answers) {
    if (!answers.querying.isEnabled) {
        return phrase("Raft not checked: the query of the HTTP API is turned off");
    }
    const auto isLocalAnswer = [now](const auto& entry) {
        return entry.second.isCurrent(now) && entry.second.result.isFromLoopback;
    };
    if (std::ranges::any_of(answers.byAgent, isLocalAnswer)) {
        return phrase(
            "Raft not checked: the HTTP API on loopback lists none of these servers as a peer");
    }
    return phrase(
        "Raft not checked: found no HTTP API that lists these servers. To check the leader, "
        "connect through an agent's host or set the Raft API.");
}

}  // namespace

void SiteTracker::update(const Observations& observed, Evidence& evidence,
                         std::vector<Change>& changes) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    const bool awaitsContact = snapshot.memberIndex().counts.unknown > 0 &&
                               observed.store.isAwaitingFirstContacts(snapshot.now());
    m_areServersCounted = (snapshot.isOneShot() || snapshot.hasCompletedRound()) && !awaitsContact;
    m_sites = findSites(observed, evidence);
    // A frozen seed delays the first round, so the probes do not wait for its end.
    for (const Site& site : m_sites) {
        requestServerProbes(observed, site, evidence);
    }
    if (!m_areServersCounted) {
        m_sites.clear();
    }
    evidence.cluster.add(Fact::RemovalUnsafe,
                         !m_areServersCounted || evidence.cluster.has(Fact::PoolPartitioned));
    m_foreignAgents = extractForeignAgents(observed, m_sites);
    for (const ForeignAgent& agent : m_foreignAgents) {
        if (const auto member = snapshot.matrix().findMember(agent.node)) {
            evidence.node(snapshot, *member).facts.add(Fact::ForeignDatacenter);
        }
    }
    for (Site& site : m_sites) {
        Record& record = m_records[site.pool->summary.pool + ' ' + site.key];
        site.api = readRaftReport(observed, site, m_sites.size() == 1);
        reportElection(observed, site, record, changes);
        trackAnswers(snapshot.now(), site, record);
        trackOutage(snapshot, site, record);
        trackUnreachedMajority(snapshot, site, record);
        trackTerms(snapshot, site, record);
        trackSilence(observed, site, record);
        site.raft = summarizeLeader(snapshot, evidence, site, record.announcedAt);
        if (record.lastReport || site.raft.isLeaderless) {
            site.pool->summary.raft.push_back(site.raft);
        }
        trackPeerSet(snapshot, site, record);
        trackDetachedServers(site, record);
        addSiteEvidence(snapshot, site, evidence);
    }
    if (m_records.size() > kMaxRaftSites) {
        m_records.clear();
    }
}

void SiteTracker::reportElection(const Observations& observed, const Site& site, Record& record,
                                 std::vector<Change>& changes) {
    const base::Instant now = observed.snapshot.now();
    const auto report = [&](const std::string& leader, base::Instant lastObservedAt) {
        const Phrase text = formatChange(leader, phrase("became the leader of {0}", site.name),
                                         now > lastObservedAt + kMaxElectionDatingGap);
        changes.push_back({Change::Kind::LeaderChanged, now, leader, Severity::Info, text});
    };
    if (site.lastElection > record.lastElection.value_or(site.lastElection)) {
        report(site.pool->summary.announcedLeader, record.polledAt);
        record.announcedAt = now;
    }
    record.lastElection = std::max(site.lastElection, record.lastElection.value_or(0));
    for (const std::size_t responder : site.pool->responders) {
        const poller::MemberView& view = observed.snapshot.view(responder);
        if (view.observer != observed.store.self) {
            record.polledAt = std::max(record.polledAt, view.receivedAt);
        }
    }
    if (!site.isLeaderNamed()) {
        return;
    }
    // Announcements also show reelections, so they are the only source of changes if they work.
    const bool isAnnounced = site.lastElection > 0 && site.lastElection == record.lastElection;
    if (!isAnnounced && record.leader && record.leader != site.api->leader) {
        report(site.api->leader, record.lastReport.value_or(RaftReport()).receivedAt);
    }
    record.leader = site.api->leader;
}

void SiteTracker::trackAnswers(base::Instant now, Site& site, Record& record) {
    if (record.lastReport && now >= record.lastReport->receivedAt + kLeaderlessAnswerLifetime) {
        record.leaderlessSince.reset();
    }
    if (!site.api) {
        if (record.leaderlessSince && record.outageSince) {
            site.api = record.lastReport;
        }
        return;
    }
    record.lastReport = site.api;
    if (site.isLeaderNamed()) {
        record.leaderlessSince.reset();
    } else if (!record.leaderlessSince) {
        record.leaderlessSince = site.api->receivedAt;
    }
}

void SiteTracker::trackOutage(const ClusterSnapshot& snapshot, Site& site, Record& record) {
    site.outage = classifyOutage(site, record.leaderlessSince);
    if (site.isLeaderNamed()) {
        // A follower names a lost leader until its heartbeat timeout.
        record.decidedAt = std::max(record.decidedAt, site.api->receivedAt - kElectionTime);
    }
    if (site.outage == Site::Outage::None) {
        record.outageSince.reset();
        return;
    }
    if (!record.outageSince) {
        record.outageSince = record.leaderlessSince.value_or(snapshot.now());
        const bool lacksServers =
            site.api ? site.api->lacksPeers() : 2 * site.responding.size() <= site.size();
        const base::Instant failedAt = findLastServerFailure(snapshot, site);
        if (lacksServers && failedAt > record.decidedAt) {
            record.outageSince = std::min(*record.outageSince, failedAt);
        }
    }
    site.outageSince = *record.outageSince;
    site.isRecovering = hasServerJustReturned(snapshot, site);
    record.decidedAt = snapshot.now();
    if (site.outage == Site::Outage::Confirmed) {
        record.leader = "";
    }
}

void SiteTracker::trackUnreachedMajority(const ClusterSnapshot& snapshot, Site& site,
                                         Record& record) {
    // After a partition, the servers respond to gossip before their answers arrive.
    const bool awaitsAnswers = record.mayHaveLeaderElsewhere && site.isRecovering;
    const bool isRuledOut = site.hasNeverElected || isMajorityLeaderless(site);
    site.mayHaveLeaderElsewhere =
        !isRuledOut && (awaitsAnswers || isMajorityUnreached(snapshot, site));
    record.mayHaveLeaderElsewhere = site.mayHaveLeaderElsewhere;
}

void SiteTracker::trackTerms(const ClusterSnapshot& snapshot, Site& site, Record& record) {
    std::vector<Term>& terms = record.terms;
    if (site.isLeaderNamed()) {
        if (terms.empty() || terms.back().leader != site.api->leader) {
            terms.push_back({site.api->leader, site.api->receivedAt, site.api->receivedAt});
        }
        terms.back().until = std::max(terms.back().until, site.api->receivedAt);
    }
    if (terms.size() > kMaxTerms) {
        terms.erase(terms.begin());
    }
    if (terms.empty()) {
        return;
    }
    site.lastLeader = terms.back().leader;
    for (const std::string& name : site.lost) {
        const MemberStatus& server = *findStatus(snapshot, name);
        // A leader transfers its leadership before a graceful leave.
        if (server.verdict() == Verdict::Left && !server.history()->failedAt) {
            continue;
        }
        const base::Instant failedAt = findFailureTime(snapshot, server);
        const auto term = std::find_if(terms.rbegin(), terms.rend(), [failedAt](const Term& each) {
            return each.from <= failedAt;
        });
        if (term != terms.rend() && term->leader == name &&
            failedAt < term->until + kTermLifetime) {
            site.failedLeaders.push_back(name);
        }
    }
}

void SiteTracker::trackSilence(const Observations& observed, Site& site, Record& record) {
    const std::optional<base::Instant> since = std::exchange(record.silentSince, std::nullopt);
    if (site.api) {
        return;
    }
    const RaftQueried* query =
        record.lastReport ? findFailedSource(observed, site, *record.lastReport) : nullptr;
    if (query) {
        record.silentSince = since.value_or(observed.snapshot.now());
        site.silentSince = record.silentSince;
    } else {
        query = findUnexpectedFailure(observed, site);
    }
    if (query) {
        site.failedQuery = *query;
    }
}

void SiteTracker::trackPeerSet(const ClusterSnapshot& snapshot, Site& site, Record& record) {
    auto earlier = std::exchange(record.outsideRaftSince, {});
    // A peer that gossip does not know may be any of the servers.
    const auto isUnknown = [&snapshot](const auto& peer) { return !findStatus(snapshot, peer); };
    if (!site.isLeaderNamed() || std::ranges::any_of(site.api->peers, isUnknown)) {
        return;
    }
    for (const std::string& name : site.largestGroup) {
        if (std::ranges::count(site.api->peers, name) > 0) {
            continue;
        }
        const base::Instant since = earlier.try_emplace(name, snapshot.now()).first->second;
        record.outsideRaftSince[name] = since;
        if (site.api->receivedAt >= since + kRaftReconcileInterval) {
            site.outsideRaft.push_back(name);
        }
    }
}

void SiteTracker::trackDetachedServers(Site& site, Record& record) {
    auto earlier = std::exchange(record.detachedSince, {});
    if (!site.hasLeader()) {
        return;
    }
    for (const OwnAnswer& answer : site.api->ownAnswers) {
        if (!answer.leader.empty() || answer.server == site.raft.leader) {
            continue;
        }
        const base::Instant since =
            earlier.try_emplace(answer.server, answer.receivedAt).first->second;
        // The rounding keeps the response times from delaying the result by a query interval.
        const bool isConfirmed =
            std::chrono::round<std::chrono::seconds>(answer.receivedAt - since) >= kDetachedTime;
        // The partition reports a server that is cut off. Its time starts with the repair.
        if (isConfirmed || std::ranges::count(site.largestGroup, answer.server) > 0) {
            record.detachedSince[answer.server] = since;
            site.detached.push_back({answer.server, since, isConfirmed});
        }
    }
}

Check SiteTracker::checkRaft(base::Instant now, const RaftAnswers& answers) const {
    using enum Check::State;
    std::vector<std::string> unanswered;
    std::vector<std::string> led;
    std::vector<std::string> pending;
    std::vector<std::string> leaderless;
    std::vector<std::string> detached;
    Check::State detachedState = Pending;
    base::Duration age = std::chrono::seconds(1);
    for (const Site& site : m_sites) {
        for (const DetachedServer& server : site.detached) {
            detached.push_back(server.name);
            if (server.isConfirmed) {
                detachedState = Failed;
            }
        }
        if (site.failedQuery) {
            return {Check::Kind::Raft, Failed, describeFailedQuery(site)};
        }
        if (!site.api) {
            unanswered.push_back(site.name);
        } else if (site.hasLeader()) {
            led.push_back(site.name);
            age = std::max(age, now - site.api->receivedAt);
        } else if (site.isLeaderNamed() || site.outage == Site::Outage::Undecided) {
            pending.push_back(site.name);
        } else {
            leaderless.push_back(site.name);
        }
    }
    constexpr Check::Kind kRaft = Check::Kind::Raft;
    if (!pending.empty()) {
        return {kRaft, Pending,
                phrase("Raft: waiting for the HTTP API to report a leader in {0}",
                       formatList(pending))};
    }
    if (!leaderless.empty()) {
        return {kRaft, Failed,
                phrase("Raft: the HTTP API reports no leader in {0}", formatList(leaderless))};
    }
    if (!detached.empty()) {
        return {kRaft, detachedState,
                phrase("Raft: the HTTP API reports no leader on {0}", formatList(detached))};
    }
    if (!led.empty() && unanswered.empty()) {
        return {kRaft, Checked,
                phrase("Raft: leader reported in {0}, answers up to {1} old", formatList(led),
                       formatDuration(std::chrono::ceil<std::chrono::seconds>(age)))};
    }
    if (answers.querying.isEnabled && (answers.querying.isStarting || !m_areServersCounted)) {
        return {kRaft, Pending, phrase("Raft: querying the HTTP API")};
    }
    if (!led.empty()) {
        return {kRaft, Partial,
                phrase("Raft: leader reported in {0}; no answer for {1}", formatList(led),
                       formatList(unanswered))};
    }
    return {kRaft, NotChecked, explainUncheckedRaft(now, answers)};
}

void SiteTracker::summarize(const ClusterStatus& status, const ObservationStore& store,
                            ProductSummary& summary) const {
    if (std::ranges::none_of(status.pools, &PoolSummary::hasServers)) {
        return;
    }
    summary.checks.push_back({Check::Kind::Product, Check::State::NotChecked,
                              phrase("RPC not tested: requests to the servers do not use gossip. "
                                     "Check the agents' logs for RPC errors."),
                              "rpc"});
    std::size_t responding = 0;
    std::size_t total = 0;
    std::size_t expect = 0;
    std::vector<std::string> leaders;
    for (const Site& site : m_sites) {
        responding += site.responding.size();
        total += site.size();
        expect += site.expect;
        if (site.hasLeader()) {
            leaders.push_back(site.raft.leader);
        }
    }
    if (m_areServersCounted) {
        summary.checks.push_back({Check::Kind::Servers, Check::State::Checked,
                                  formatServerCount(responding, total, expect)});
    } else {
        summary.checks.push_back(
            {Check::Kind::Servers, Check::State::Pending, phrase("Servers: not polled yet")});
    }
    summary.checks.push_back(checkRaft(status.at, store.raft));
    if (!leaders.empty()) {
        summary.condition =
            plural(leaders.size(), "leader {0}", "leaders {0}", formatList(leaders));
    }
}

std::span<const Site> SiteTracker::listSites(const RuleContext& context) {
    const auto* tracker = context.store.appStates.find<SiteTracker>();
    return tracker ? tracker->m_sites : std::span<const Site>();
}

std::span<const ForeignAgent> SiteTracker::listForeignAgents(const RuleContext& context) {
    const auto* tracker = context.store.appStates.find<SiteTracker>();
    return tracker ? tracker->m_foreignAgents : std::span<const ForeignAgent>();
}

}  // namespace swimscope::products
