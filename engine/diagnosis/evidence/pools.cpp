#include "engine/diagnosis/evidence/pools.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <set>

#include "engine/diagnosis/evidence/evidence.h"
#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

using MemberList = std::vector<const MemberStatus*>;

/// A suspect server counts as running unless it has also stopped responding to this host. Nomad's
/// slow timing would otherwise report the quorum as intact for up to a minute after it was lost.
bool isRunningServer(const MemberStatus& status) {
    return status.verdict() == Verdict::Alive ||
           (status.verdict() == Verdict::Suspect && !status.history()->currentAbsence);
}

/// Returns a member that shows the responder's application: the responder itself, unless it is
/// unidentified or a Swimscope node. Returns null if there is no such member.
const MemberStatus* findPoolSample(const ClusterSnapshot& snapshot, std::size_t responder) {
    const poller::MemberView& view = snapshot.view(responder);
    const MemberStatus* sample = findStatus(snapshot, view.observer);
    for (auto row = view.rows.begin(); !sample || sample->isSwimscopeNode(); ++row) {
        if (row == view.rows.end()) {
            return nullptr;
        }
        sample = findStatus(snapshot, row->name());
    }
    return sample;
}

/// Returns the product of the sample's metadata, of the responder's state, or of the cluster.
const Product& findPoolProduct(const Observations& observed, const MemberStatus& sample,
                               const poller::MemberView& view) {
    if (sample.role()->productId.empty() && view.state) {
        return observed.products().findProduct(view.state);
    }
    return observed.productOf(sample);
}

std::string findProgramName(const Observations& observed, const MemberStatus& sample,
                            const poller::MemberView& view) {
    if (!sample.role()->product.empty()) {
        return sample.role()->product;
    }
    return view.state ? view.state->programName : observed.store.appStates.programName();
}

std::vector<Pool> groupResponders(const Observations& observed) {
    const bool areSeparate = observed.partitions.areSeparateClusters();
    std::map<std::pair<bool, std::size_t>, Pool> byKey;
    for (std::size_t responder = 0; responder < observed.snapshot.responderCount(); ++responder) {
        const MemberStatus* sample = findPoolSample(observed.snapshot, responder);
        if (!sample) {
            continue;
        }
        const poller::MemberView& view = observed.snapshot.view(responder);
        const Product& product = findPoolProduct(observed, *sample, view);
        const std::optional<ServerTraits>& servers = product.traits().servers;
        const bool hasOnlyServers = product.isInServerPool(sample->name(), *sample->role());
        const bool isWan = hasOnlyServers && servers && !servers->sitePoolName.empty();
        const std::size_t cluster = areSeparate ? observed.partitions.groupIndex(responder) : 0;
        Pool& pool = byKey[{isWan, cluster}];
        if (pool.responders.empty()) {
            pool.clusterIndex = cluster;
            pool.product = &product;
            pool.hasOnlyServers = hasOnlyServers;
            pool.isWan = isWan;
            pool.summary.application = findProgramName(observed, *sample, view);
            if (servers) {
                pool.summary.pool = isWan ? servers->serverPoolName : servers->sitePoolName;
                pool.summary.hasServers = true;
                pool.summary.hasRegions = servers->hasRegions;
            }
        }
        pool.responders.push_back(responder);
    }
    std::vector<Pool> pools;
    for (auto& entry : byKey) {
        pools.push_back(std::move(entry.second));
    }
    return pools;
}

/// Returns true if a responder of the pool lists the member, in memberlist or as retained.
bool isListedInPool(const Observations& observed, const Pool& pool, std::size_t member) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    return std::any_of(pool.responders.begin(), pool.responders.end(), [&](std::size_t responder) {
        if (snapshot.reportedState(member, responder)) {
            return true;
        }
        const RetainedMembers* retained = observed.store.appStates.retainedMembers();
        return retained && snapshot.verdict(member) != Verdict::Alive &&
               retained->isRetained(snapshot.responderName(responder), snapshot.memberName(member));
    });
}

/// Reads the leader announcements in the pool of one site. Returns the announced servers.
std::set<std::string_view> readElections(const Observations& observed, Pool& pool) {
    // An agent drops the events from before its join, so no single agent needs to have them all.
    std::set<std::pair<std::uint64_t, std::string_view>> elections;
    const poller::RecordList* previous = nullptr;
    bool mayHaveElected = false;
    for (const std::size_t responder : pool.responders) {
        const poller::MemberView& view = observed.snapshot.view(responder);
        const auto read =
            view.hasCompleteState() ? pool.product->readElections(*view.state) : std::nullopt;
        if (!read) {
            continue;
        }
        if (read->mayHaveElected) {
            mayHaveElected = true;
        }
        if (!previous || *previous != read->leaders) {
            for (const poller::StateRecord leader : read->leaders) {
                elections.emplace(leader.version, leader.value);
            }
        }
        previous = &read->leaders;
    }
    std::set<std::string_view> leaders;
    for (const auto& [ltime, leader] : elections) {
        leaders.insert(leader);
        pool.lastElection = ltime;
        pool.summary.announcedLeader = leader;
    }
    pool.summary.elections = elections.size();
    pool.hasNeverElected = previous && !mayHaveElected;
    return leaders;
}

void readBootstrapTags(const MemberList& servers, ServerSet& set) {
    const bool isAnyRunning =
        std::ranges::any_of(servers, [](const auto* server) { return isRunningServer(*server); });
    std::map<std::size_t, std::size_t> counts;
    for (const MemberStatus* server : servers) {
        const std::string& text = server->role()->expect;
        std::uint16_t expect = 0;
        std::from_chars(text.data(), text.data() + text.size(), expect);
        if (expect > 0 && isRunningServer(*server) == isAnyRunning) {
            ++counts[expect];
        }
        if (server->role()->isBootstrap && isRunningServer(*server)) {
            set.bootstrapping.emplace_back(server->name());
        }
    }
    const auto typical = std::max_element(counts.begin(), counts.end(),
                                          [](auto a, auto b) { return a.second < b.second; });
    set.expect = counts.empty() ? 0 : typical->first;
    set.hasBootstrapConflict = set.bootstrapping.size() > 1 || (isAnyRunning && counts.size() > 1);
}

/// Counts the servers that were forced to leave and that Raft still counts. Only a leader can
/// remove a voter, so a removal takes effect only if a majority was running at that time.
std::size_t countUnremovedVoters(MemberList failed, std::size_t aliveCount) {
    std::sort(failed.begin(), failed.end(),
              [](const auto* a, const auto* b) { return a->verdictSince() < b->verdictSince(); });
    std::size_t remaining = failed.size();
    for (const MemberStatus* server : failed) {
        const auto running = std::count_if(failed.begin(), failed.end(), [&](const auto* other) {
            return other->history()->failedAt > server->verdictSince();
        });
        if (server->verdict() == Verdict::Left &&
            2 * (aliveCount + static_cast<std::size_t>(running)) > aliveCount + remaining) {
            --remaining;
        }
    }
    return remaining;
}

/// Returns true if half of the original servers are marked failed. Without a leader, Raft cannot
/// add their replacements. With a leader, autopilot would remove the failed servers.
bool hasFailedMajority(const MemberList& failed, const MemberList& servers, std::size_t expect) {
    const auto count = std::ranges::count(failed, Verdict::Dead, &MemberStatus::verdict);
    const bool wasObserved = std::ranges::none_of(failed, &MemberStatus::isStartTimeEstimated);
    const auto survivors = std::ranges::count_if(servers, [](const MemberStatus* server) {
        return isRunningServer(*server) && !server->joinedAt();
    });
    const bool hasSurvivingMajority = wasObserved && survivors > count;
    return expect > 1 && 2 * static_cast<std::size_t>(count) >= expect && !hasSurvivingMajority;
}

bool hasJoinedWithoutQuorum(const MemberStatus& server, const ServerSet& set) {
    return set.history.quorumLostAt && server.joinedAt() > set.history.quorumLostAt;
}

/// Returns the live servers that only a leader can turn into voters.
std::vector<std::string> listServersAwaitingVote(const MemberList& servers, const ServerSet& set) {
    std::vector<std::string> names;
    // If no server is missing, all voters are alive, whichever servers they are.
    if (set.lost.empty() && set.untagged.empty()) {
        return names;
    }
    for (const MemberStatus* server : servers) {
        const std::string name(server->name());
        const bool isNew = hasJoinedWithoutQuorum(*server, set);
        if ((isNew || set.history.removedServers.contains(name)) && set.isAlive(name)) {
            names.push_back(name);
        }
    }
    return names;
}

/// Sorts the servers into `alive` and `lost`, and counts the voters. `untagged` contains the failed
/// and left nodes whose role is unknown.
void countServers(const MemberList& servers, const MemberList& untagged,
                  const std::vector<std::string>& stoppedNodes, ServerSet& set) {
    const auto isRunning = [&stoppedNodes](const MemberStatus& server) {
        return isRunningServer(server) && std::ranges::count(stoppedNodes, server.name()) == 0;
    };
    std::set<std::string_view> runningIds;
    std::multiset<base::Instant> joinTimes;
    for (const MemberStatus* server : servers) {
        if (isRunning(*server)) {
            set.alive.emplace_back(server->name());
            runningIds.insert(server->role()->nodeId);
            if (!hasJoinedWithoutQuorum(*server, set)) {
                joinTimes.insert(server->joinedAt().value_or(base::Instant::min()));
            }
        }
    }
    readBootstrapTags(servers, set);
    MemberList failed;
    MemberList left;
    MemberList absent = servers;
    std::erase_if(absent, [&](const MemberStatus* server) {
        const std::string& id = server->role()->nodeId;
        return isRunning(*server) || (!id.empty() && runningIds.contains(id));
    });
    set.hasFailedMajority = hasFailedMajority(absent, servers, set.expect);
    for (const MemberStatus* server : absent) {
        const auto& failedAt = server->history()->failedAt;
        if (server->verdict() == Verdict::Left && !failedAt) {
            left.push_back(server);
            continue;
        }
        const auto replacement = joinTimes.upper_bound(failedAt.value_or(server->verdictSince()) -
                                                       kServerReplacementWindow);
        if (replacement != joinTimes.end() && set.alive.size() >= set.expect &&
            !set.hasFailedMajority) {
            joinTimes.erase(replacement);
        } else if (failed.size() < kMaxFindingNodes) {
            failed.push_back(server);
            set.lost.emplace_back(server->name());
        }
    }
    for (const MemberStatus* server : left) {
        if (server->isStartTimeEstimated() || !server->wasEverListed()) {
            set.possibleVoters.emplace_back(server->name());
        }
    }
    if (set.possibleVoters.size() < set.alive.size()) {
        set.possibleVoters.clear();
    }
    set.expectedCount = std::max(set.expect, set.alive.size() + failed.size());
    std::size_t missing = set.expectedCount - set.alive.size() - failed.size();
    for (std::size_t i = 0; i < left.size() && missing > 0; ++i, --missing) {
        set.lost.emplace_back(left[i]->name());
        // A server that had left before monitoring began may have failed and been forced to leave.
        if (left[i]->wasEverListed() && !left[i]->isStartTimeEstimated()) {
            set.left.emplace_back(left[i]->name());
        }
    }
    // Assume that the remaining missing servers are the untagged nodes, the failed ones first.
    // Missing servers beyond those have not joined since the running servers started.
    std::size_t leftCount = 0;
    std::size_t failedCount = 0;
    if (missing > 0) {
        for (const MemberStatus* node : untagged) {
            set.untagged.emplace_back(node->name());
            const bool hasLeftGracefully =
                node->verdict() == Verdict::Left && !node->history()->failedAt;
            if (hasLeftGracefully) {
                ++leftCount;
            } else if (failedCount < missing && failed.size() < kMaxFindingNodes) {
                failed.push_back(node);
                ++failedCount;
            }
        }
    }
    const std::size_t absentCount = missing - std::min(missing, failedCount + leftCount);
    set.awaitingVote = listServersAwaitingVote(servers, set);
    const std::size_t aliveVoters = set.alive.size() - set.awaitingVote.size();
    set.voterCount = aliveVoters + countUnremovedVoters(failed, aliveVoters) + absentCount;
}

ServerSet::Quorum inferQuorum(const ClusterSnapshot& snapshot, const Pool& pool,
                              const ServerSet& set, RecheckRequests& rechecks) {
    using enum ServerSet::Quorum;
    if (set.alive.empty()) {
        // A single client that is cut off lists all servers as failed, too.
        const auto hasExited = [&snapshot](const std::string& name) {
            const Reachability* reach = snapshot.reachability().find(name);
            return reach && reach->isConnectionRefused();
        };
        const bool isOneView =
            pool.responders.size() == 1 && std::ranges::none_of(set.lost, hasExited);
        const bool neverHadServers = set.lost.empty() && pool.hasNeverElected;
        if (!pool.hasOnlyServers && (isOneView || neverHadServers)) {
            return Unknown;
        }
        // The servers of another site may be running behind a failed WAN link.
        return pool.hasOnlyServers ? Uncertain : Lost;
    }
    if (pool.hasNeverElected) {
        base::Instant due{};
        for (const std::string& name : set.alive) {
            due = std::max(due, findStatus(snapshot, name)->verdictSince() + kElectionTime);
        }
        const bool meetsExpect =
            set.expect > 0 && set.alive.size() >= set.expect && !set.hasBootstrapConflict;
        const bool canElect = !set.bootstrapping.empty() || meetsExpect;
        if (!canElect ||
            std::any_of(pool.responders.begin(), pool.responders.end(),
                        [&](std::size_t i) { return snapshot.view(i).requestedAt >= due; })) {
            return NeverElected;
        }
        rechecks.add(due);
    }
    // A successor would have announced itself long before memberlist reaps the old leader.
    const MemberStatus* leader = findStatus(snapshot, pool.summary.announcedLeader);
    const bool isLeaderGone = leader && !isRunningServer(*leader) && leader->reapedSince();
    if (set.alive.size() - set.awaitingVote.size() < set.majority() || isLeaderGone) {
        return Lost;
    }
    const auto hasLeftUnobserved = [&snapshot](const std::string& name) {
        const MemberStatus* status = findStatus(snapshot, name);
        return !status->wasEverListed() && !status->history()->failedAt;
    };
    const bool isLeftUnexplained = std::ranges::any_of(set.untagged, hasLeftUnobserved) ||
                                   std::ranges::any_of(set.lost, hasLeftUnobserved);
    const bool mayLackMajority = 2 * set.alive.size() <= set.expect && isLeftUnexplained;
    return set.hasFailedMajority || mayLackMajority ? Uncertain : Present;
}

/// Returns the servers of the pool by site, and adds its untagged nodes to `untagged`.
std::map<std::string, MemberList> collectServers(const Observations& observed, Pool& pool,
                                                 bool isOnlyPool, MemberList& untagged) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    const auto isInPool = [&](std::size_t member) {
        return isOnlyPool || isListedInPool(observed, pool, member);
    };
    std::map<std::string, MemberList> sites;
    for (const std::size_t member : snapshot.memberIndex().servers) {
        const MemberStatus& status = snapshot.status(member);
        const bool isVoter =
            status.role()->product == pool.summary.application && !status.role()->isNonVoter;
        if (isVoter && status.verdict() != Verdict::Unknown && isInPool(member)) {
            sites[status.role()->site()].push_back(&status);
        }
    }
    std::set<std::string_view> leaders;
    std::string lanSite;
    if (!pool.hasOnlyServers) {
        leaders = readElections(observed, pool);
        lanSite = sites.empty() ? findPoolSample(snapshot, pool.responders[0])->role()->site()
                                : sites.begin()->first;
        sites.try_emplace(lanSite);
    }
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const MemberStatus& status = snapshot.status(member);
        const bool hasOnlySerfStatus =
            !status.wasEverListed() && status.role()->product.empty() && status.serfStatus();
        if (!hasOnlySerfStatus || isRunningServer(status) || !isInPool(member)) {
            continue;
        }
        const std::size_t dot = status.name().rfind('.');
        if (pool.hasOnlyServers && dot != std::string_view::npos) {
            sites[std::string(status.name().substr(dot + 1))].push_back(&status);
        } else if (leaders.contains(status.name())) {
            sites[lanSite].push_back(&status);
        } else if (!pool.hasOnlyServers) {
            untagged.push_back(&status);
        }
    }
    return sites;
}

/// The history of a restored outage is stored under the name of its site.
SiteHistory findSiteHistory(const Conclusions& previous, const ServerSet& set) {
    for (const std::string& key : {set.site, set.historyKey}) {
        if (const auto known = previous.sites.find(key); known != previous.sites.end()) {
            return known->second;
        }
    }
    return {};
}

void addServerSets(const Observations& observed, Pool& pool, bool isOnlyPool,
                   const std::vector<std::string>& stoppedNodes, RecheckRequests& rechecks) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    const bool awaitsContact = snapshot.memberIndex().counts.unknown > 0 &&
                               observed.store.isAwaitingFirstContacts(snapshot.now());
    pool.areServersCounted =
        (snapshot.isOneShot() || snapshot.hasCompletedRound()) && !awaitsContact;
    MemberList untagged;
    for (const auto& [site, servers] : collectServers(observed, pool, isOnlyPool, untagged)) {
        ServerSet set;
        set.site = set.key = site;
        set.historyKey = pool.summary.pool + std::to_string(pool.clusterIndex) + ' ' + site;
        set.history = findSiteHistory(observed.previous, set);
        countServers(servers, untagged, stoppedNodes, set);
        if (pool.hasOnlyServers && set.alive.empty() && set.voterCount == 0) {
            continue;  // The site was decommissioned.
        }
        pool.summary.datacenters.push_back(site);
        pool.summary.aliveServers += set.alive.size();
        pool.summary.expectedServers += set.expectedCount;
        if (pool.areServersCounted) {
            set.quorum = inferQuorum(snapshot, pool, set, rechecks);
            pool.serverSets.push_back(std::move(set));
        }
    }
}

/// Returns true if the servers of `part` are among those that `set` still expects.
bool isUnjoinedPart(const ServerSet& part, const ServerSet& set) {
    const bool hasSameSettings = part.site == set.site && part.expect == set.expect;
    const bool areAllRunning = !part.alive.empty() && part.lost.empty() && part.untagged.empty();
    const bool fitsIntoSet =
        part.alive.size() <= set.alive.size() &&
        set.alive.size() + set.unjoined.size() + part.alive.size() <= set.expect;
    return hasSameSettings && areAllRunning && fitsIntoSet;
}

/// Adds servers that have not joined their site's pool to the set of that pool, so that the site
/// has one server count.
void mergeUnjoinedServers(std::vector<Pool>& pools) {
    for (Pool& pool : pools) {
        for (Pool& other : pools) {
            if (&other == &pool || other.summary.application != pool.summary.application ||
                other.summary.pool != pool.summary.pool) {
                continue;
            }
            for (ServerSet& set : pool.serverSets) {
                const auto part = std::ranges::find_if(
                    other.serverSets,
                    [&set](const ServerSet& candidate) { return isUnjoinedPart(candidate, set); });
                if (part != other.serverSets.end()) {
                    std::ranges::copy(part->alive, std::back_inserter(set.unjoined));
                    std::ranges::copy(part->unjoined, std::back_inserter(set.unjoined));
                    other.serverSets.erase(part);
                }
            }
        }
    }
}

/// Removes the sets that repeat another pool's, and gives unrelated sets of one site distinct keys.
void removeDuplicateServerSets(std::vector<Pool>& pools) {
    std::map<std::string, std::size_t> lanSites;
    for (const Pool& pool : pools) {
        for (const ServerSet& set : pool.serverSets) {
            if (!pool.hasOnlyServers) {
                lanSites[set.site] += set.alive.size();
            }
        }
    }
    std::map<std::string, std::size_t> uses;
    for (Pool& pool : pools) {
        std::erase_if(pool.serverSets, [&](const ServerSet& set) {
            const auto lan = lanSites.find(set.site);
            if (lan == lanSites.end()) {
                return false;
            }
            // Clients that never joined the servers of their datacenter do not lack a quorum.
            const bool hasOnlyUnjoinedClients =
                pool.hasNeverElected && set.alive.empty() && lan->second > 0;
            return pool.isWan || hasOnlyUnjoinedClients;
        });
        for (ServerSet& set : pool.serverSets) {
            const std::size_t earlier = uses[set.site]++;
            if (earlier > 0) {
                set.key += "#" + std::to_string(earlier);
            }
        }
    }
}

void countPoolNodes(const Observations& observed, Pool& pool, bool isOnlyPool) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    if (isOnlyPool) {
        const VerdictCounts& counts = snapshot.memberIndex().counts;
        pool.summary.nodeCount = snapshot.memberCount();
        pool.liveCount = counts.total() - counts.dead - counts.left;
        return;
    }
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        if (!isListedInPool(observed, pool, member)) {
            continue;
        }
        ++pool.summary.nodeCount;
        const Verdict verdict = snapshot.verdict(member);
        if (verdict != Verdict::Dead && verdict != Verdict::Left) {
            ++pool.liveCount;
        }
    }
}

}  // namespace

bool ServerSet::isAlive(std::string_view server) const {
    return std::ranges::find(alive, server) != alive.end();
}

bool ServerSet::lacksQuorum() const {
    return quorum == Quorum::Lost || quorum == Quorum::NeverElected || quorum == Quorum::Leaderless;
}

std::vector<Pool> findPools(const Observations& observed,
                            const std::vector<std::string>& stoppedNodes,
                            RecheckRequests& rechecks) {
    std::vector<Pool> pools = groupResponders(observed);
    const bool isOnlyPool = pools.size() == 1;
    for (Pool& pool : pools) {
        countPoolNodes(observed, pool, isOnlyPool);
        if (pool.summary.hasServers) {
            addServerSets(observed, pool, isOnlyPool, stoppedNodes, rechecks);
        }
    }
    std::stable_sort(pools.begin(), pools.end(), [](const Pool& a, const Pool& b) {
        return a.summary.nodeCount > b.summary.nodeCount;
    });
    mergeUnjoinedServers(pools);
    removeDuplicateServerSets(pools);
    return pools;
}

std::vector<std::string> listMissingServers(const ServerSet& set) {
    std::vector<std::string> names = set.lost;
    if (names.size() + set.untagged.size() + set.alive.size() <= set.expectedCount) {
        names.insert(names.end(), set.untagged.begin(), set.untagged.end());
    }
    return names;
}

std::vector<Phrase> describeServers(const Pool& pool, const ServerSet& set) {
    std::vector<Phrase> lines;
    if (set.expectedCount > 0) {
        lines.push_back(
            phrase("Servers alive: {0} of {1} expected", set.alive.size(), set.expectedCount));
    }
    std::vector<std::string> failed = set.lost;
    std::erase_if(failed,
                  [&set](const auto& name) { return std::ranges::count(set.left, name) > 0; });
    if (!failed.empty()) {
        lines.push_back(formatLabeledNames(phrase("Servers that failed or left"), failed));
    }
    if (!set.left.empty()) {
        lines.push_back(formatLabeledNames(
            phrase("Left gracefully and no longer in the Raft peer set"), set.left));
    }
    if (!set.unjoined.empty()) {
        lines.push_back(formatLabeledNames(phrase("Servers that are running but have not joined"),
                                           set.unjoined));
    }
    if (!set.untagged.empty()) {
        lines.push_back(formatLabeledNames(phrase("Failed or left, role unknown"), set.untagged));
    }
    if (!set.awaitingVote.empty()) {
        lines.push_back(
            formatLabeledNames(phrase("Alive, but without a vote until a leader adds them to Raft"),
                               set.awaitingVote));
    }
    if (set.api && !set.api->leader.empty()) {
        lines.push_back(phrase("Leader according to the HTTP API: {0}", set.api->leader));
    } else if (!pool.summary.announcedLeader.empty()) {
        lines.push_back(phrase("Last announced leader: {0}", pool.summary.announcedLeader));
    }
    return lines;
}

std::vector<ForeignAgent> extractForeignAgents(const Observations& observed,
                                               std::vector<Pool>& pools) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    const Pool* home = nullptr;
    const ServerSet* largest = nullptr;
    for (const Pool& pool : pools) {
        for (const ServerSet& set : pool.serverSets) {
            if (!pool.isWan && set.alive.size() > (largest ? largest->alive.size() : 0)) {
                home = &pool;
                largest = &set;
            }
        }
    }
    if (!largest) {
        return {};
    }
    const ServerSet main = *largest;
    std::vector<ForeignAgent> agents;
    for (Pool& pool : pools) {
        if (pool.summary.application != home->summary.application || pool.isWan) {
            continue;
        }
        // Regions share a pool, and two working datacenters can be observed together. Servers of
        // another site are misplaced only if they cannot form a Raft cluster of their own.
        const auto isMisplaced = [&](const ServerSet& set) {
            if (set.site == main.site) {
                return false;
            }
            if (pool.hasOnlyServers) {
                const bool areAllRunning =
                    set.lost.empty() && main.lost.empty() && !set.alive.empty();
                const bool completesMainSet = set.expect == main.expect &&
                                              set.alive.size() + main.alive.size() == main.expect;
                return areAllRunning && completesMainSet;
            }
            return &pool == home ||
                   (pool.hasNeverElected && set.quorum != ServerSet::Quorum::Present);
        };
        std::map<std::string, std::string> sites;
        for (const ServerSet& set : pool.serverSets) {
            if (!isMisplaced(set)) {
                continue;
            }
            for (const std::string& name : set.alive) {
                sites.emplace(name, set.site);
            }
        }
        // Consul agents reject a node of another datacenter, so only its own view has its tags.
        const bool wasMisplaced = std::erase_if(pool.serverSets, isMisplaced) > 0;
        const bool mayHaveForeignAgents = wasMisplaced || &pool == home;
        if (!pool.hasOnlyServers && observed.partitions.isPartitioned() && mayHaveForeignAgents) {
            for (const std::size_t responder : pool.responders) {
                const poller::MemberView& view = snapshot.view(responder);
                const poller::ViewRow* row = view.find(view.observer);
                const app_protocols::MemberRole role =
                    row ? observed.products().describeMember(row->identity->meta())
                        : app_protocols::MemberRole();
                if (role.productId == pool.product->traits().id && role.site() != main.site) {
                    sites.emplace(view.observer, role.site());
                }
            }
        }
        for (const auto& [node, site] : sites) {
            agents.push_back({node, site, main.site, pool.product});
        }
    }
    return agents;
}

}  // namespace swimscope::diagnosis
