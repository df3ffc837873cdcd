#include "engine/products/raft/site.h"

#include <charconv>
#include <iterator>
#include <map>
#include <set>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/products/raft/raft_product.h"
#include "engine/products/serf/serf_state.h"

namespace swimscope::products {

namespace {

using ServerList = std::vector<const MemberStatus*>;

/// A server that joined after another one failed, or up to this long before, replaces that server.
/// Rollouts often start the new server first.
constexpr base::Duration kServerReplacementWindow = std::chrono::minutes(10);

/// Nomad's slow timing keeps a stopped server suspect for minutes, so the verdict is not enough. A
/// server that no peer suspects may be unreachable only from this host.
bool isServerResponding(const ClusterSnapshot& snapshot, const Evidence& evidence,
                        const MemberStatus& server) {
    using enum Fact;
    const Facts facts = evidence.factsOf(snapshot, server.name());
    if (facts.hasAny({ProcessSilent, FailureConfirmed})) {
        return false;
    }
    if (!server.lastResponseTime() && facts.hasAny({ReportedSuspect, ReportedDead})) {
        const Reachability* reach = snapshot.reachability().find(server.name());
        if (reach && reach->isUnresponsive() && !facts.hasAny({Answers, Forwarded})) {
            return false;
        }
    }
    if (server.verdict() == Verdict::Suspect) {
        return !server.history()->currentAbsence;
    }
    return server.verdict() == Verdict::Alive;
}

/// Returns the servers of the pool by site, and adds the nodes of unknown role to `untagged`.
std::map<std::string, ServerList> collectServers(const Observations& observed, const Pool& pool,
                                                 bool isOnlyPool, ServerList& untagged) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    const auto isInPool = [&](std::size_t member) {
        return isOnlyPool || isListedInPool(observed, pool, member);
    };
    std::map<std::string, ServerList> sites;
    for (const std::size_t member : snapshot.memberIndex().servers) {
        const MemberStatus& status = snapshot.status(member);
        const bool isCounted =
            status.role()->product == pool.summary.application && !status.role()->isNonVoter;
        if (isCounted && status.verdict() != Verdict::Unknown && isInPool(member)) {
            sites[status.role()->site()].push_back(&status);
        }
    }
    if (sites.empty() && !pool.hasOnlyServers) {
        sites.try_emplace(findPoolSample(snapshot, pool.responders[0])->role()->site());
    }
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const MemberStatus& status = snapshot.status(member);
        const bool hasOnlySerfStatus =
            !status.wasEverListed() && status.role()->product.empty() && status.serfStatus();
        if (!hasOnlySerfStatus || status.verdict() == Verdict::Alive || !isInPool(member)) {
            continue;
        }
        const std::size_t dot = status.name().rfind('.');
        if (!pool.hasOnlyServers) {
            untagged.push_back(&status);
        } else if (dot != std::string_view::npos) {
            sites[std::string(status.name().substr(dot + 1))].push_back(&status);
        }
    }
    return sites;
}

void readBootstrapTags(const ServerList& servers, Site& site) {
    std::map<std::size_t, std::size_t> counts;
    for (const MemberStatus* server : servers) {
        const std::string& text = server->role()->expect;
        std::uint16_t expect = 0;
        std::from_chars(text.data(), text.data() + text.size(), expect);
        if (expect > 0) {
            ++counts[expect];
        }
        if (server->role()->isBootstrap && !site.responding.empty()) {
            site.bootstrapping.emplace_back(server->name());
        }
    }
    const auto typical =
        std::ranges::max_element(counts, {}, [](auto each) { return each.second; });
    site.expect = counts.empty() ? 0 : typical->first;
    site.hasBootstrapConflict =
        !site.responding.empty() && (site.bootstrapping.size() > 1 || counts.size() > 1);
}

/// A server that has left is lost while `expect` is not met. If it had failed before, it is also
/// lost until another server joins, because autopilot marks a crashed server as left within
/// seconds.
void findLostServers(const ServerList& running, ServerList absent, Site& site) {
    std::set<std::string_view> runningIds;
    std::multiset<base::Instant> joinTimes;
    for (const MemberStatus* server : running) {
        runningIds.insert(server->role()->nodeId);
        joinTimes.insert(server->joinedAt().value_or(base::Instant::min()));
    }
    runningIds.erase("");
    std::ranges::stable_sort(absent, {}, &MemberStatus::verdictSince);
    std::vector<std::string> left;
    for (const MemberStatus* server : absent) {
        if (runningIds.contains(server->role()->nodeId)) {
            continue;  // The server was renamed.
        }
        const std::optional<base::Instant>& failedAt = server->history()->failedAt;
        if (server->verdict() != Verdict::Left) {
            site.failed.emplace_back(server->name());
            site.lost.emplace_back(server->name());
        } else if (!failedAt) {
            left.emplace_back(server->name());
        } else if (const auto join = joinTimes.upper_bound(*failedAt - kServerReplacementWindow);
                   join != joinTimes.end()) {
            joinTimes.erase(join);
            left.emplace_back(server->name());
        } else {
            site.lost.emplace_back(server->name());
        }
    }
    while (!left.empty() && running.size() + site.lost.size() < site.expect) {
        site.lost.push_back(left.back());
        left.pop_back();
    }
    std::ranges::sort(site.failed);
    std::ranges::sort(site.lost);
}

void countServers(const ClusterSnapshot& snapshot, const Evidence& evidence,
                  const ServerList& servers, const ServerList& untagged, Site& site) {
    ServerList running;
    ServerList absent;
    for (const MemberStatus* server : servers) {
        if (isServerResponding(snapshot, evidence, *server)) {
            running.push_back(server);
            site.responding.emplace_back(server->name());
        } else {
            absent.push_back(server);
        }
    }
    std::ranges::sort(site.responding);
    readBootstrapTags(running.empty() ? absent : running, site);
    if (running.size() < site.expect || running.empty()) {
        for (const MemberStatus* node : untagged) {
            site.untagged.emplace_back(node->name());
        }
    }
    // Without other candidates, the untagged nodes are the missing servers.
    if (servers.size() + untagged.size() <= site.expect) {
        absent.insert(absent.end(), untagged.begin(), untagged.end());
    }
    findLostServers(running, std::move(absent), site);
}

/// Returns the index into Partitions::groups(). A server that was not polled belongs to the group
/// of the newest view that lists it as alive.
std::optional<std::size_t> findViewGroup(const Observations& observed, const Pool& pool,
                                         const std::string& server) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    if (const auto responder = snapshot.findResponder(server)) {
        return observed.partitions.groupIndex(*responder);
    }
    const std::size_t member = *snapshot.matrix().findMember(server);
    std::optional<std::size_t> group;
    base::Instant newest = base::Instant::min();
    for (const std::size_t responder : pool.responders) {
        if (snapshot.view(responder).requestedAt > newest &&
            snapshot.reportedState(member, responder) == wire::NodeState::Alive) {
            newest = snapshot.view(responder).requestedAt;
            group = observed.partitions.groupIndex(responder);
        }
    }
    return group;
}

std::vector<std::string> findLargestServerGroup(const Observations& observed,
                                                const Evidence& evidence, const Site& site) {
    const std::vector<std::string>& servers = site.responding;
    if (!evidence.cluster.hasAny({Fact::PoolPartitioned, Fact::GroupsCutOff}) ||
        servers.size() > kMaxRaftPeers) {
        return servers;
    }
    // Probes show a partition before the member views do. If no link works at all, only UDP may be
    // blocked, which Raft does not use.
    const NodeGroups& probed = evidence.connectivity.groups;
    const bool usesProbes = evidence.cluster.has(Fact::GroupsCutOff) &&
                            probed.size() > observed.partitions.groups().size() &&
                            probed.front().size() > 1;
    std::vector<std::optional<std::size_t>> groups;
    for (const std::string& server : servers) {
        groups.push_back(findViewGroup(observed, *site.pool, server));
    }
    const auto hasFailedProbe = [&](std::size_t from, std::size_t to) {
        const PeerLink* link = observed.store.links.find(servers[from], servers[to]);
        return usesProbes && link && link->lastFailure() > link->lastSuccess();
    };
    std::vector<std::string> largest;
    for (std::size_t from = 0; from < servers.size(); ++from) {
        std::vector<std::string> reached;
        for (std::size_t to = 0; to < servers.size(); ++to) {
            if (groups[from] == groups[to] && !hasFailedProbe(from, to)) {
                reached.push_back(servers[to]);
            }
        }
        if (reached.size() > largest.size()) {
            largest = std::move(reached);
        }
    }
    return largest;
}

/// Returns true unless the servers may still be holding their first election.
bool isFirstElectionOverdue(const ClusterSnapshot& snapshot, const Site& site,
                            RecheckRequests& rechecks) {
    const bool meetsExpect =
        site.expect > 0 && site.responding.size() >= site.expect && !site.hasBootstrapConflict;
    if (site.bootstrapping.empty() && !meetsExpect) {
        return true;
    }
    base::Instant due{};
    for (const std::string& name : site.responding) {
        due = std::max(due, findStatus(snapshot, name)->verdictSince() + kElectionTime);
    }
    for (const std::size_t responder : site.pool->responders) {
        if (snapshot.view(responder).requestedAt >= due) {
            return true;
        }
    }
    rechecks.add(due);
    return false;
}

void readElections(const ClusterSnapshot& snapshot, Site& site, RecheckRequests& rechecks) {
    // An agent drops the events from before its join, so no single agent needs to have them all.
    std::set<std::pair<std::uint64_t, std::string_view>> elections;
    const poller::RecordList* previous = nullptr;
    std::uint64_t eventClock = 0;
    for (const std::size_t responder : site.pool->responders) {
        const poller::MemberView& view = snapshot.view(responder);
        if (!view.hasCompleteState()) {
            continue;
        }
        eventClock = std::max(eventClock, readSerfClock(*view.state, "event"));
        const poller::RecordList& leaders = view.state->records(kRaftLeaderTable);
        if (!previous || *previous != leaders) {
            for (const poller::StateRecord leader : leaders) {
                elections.emplace(leader.version, leader.value);
            }
        }
        previous = &leaders;
    }
    if (!elections.empty()) {
        site.lastElection = elections.rbegin()->first;
        site.pool->summary.announcedLeader = elections.rbegin()->second;
        site.pool->summary.elections = elections.size();
    }
    // Serf starts the clock at 1, and every agent adopts the highest value of its peers.
    site.hasNeverElected = eventClock == 1 && isFirstElectionOverdue(snapshot, site, rechecks);
}

bool isSiteUnobserved(const ClusterSnapshot& snapshot, const Site& site) {
    if (!site.responding.empty()) {
        return false;
    }
    if (site.lost.empty() && site.hasNeverElected) {
        return true;
    }
    // A single client that is cut off lists all servers as failed, too.
    const auto hasExited = [&snapshot](const std::string& name) {
        const Reachability* reach = snapshot.reachability().find(name);
        return reach && reach->isConnectionRefused();
    };
    return site.pool->responders.size() == 1 && std::ranges::none_of(site.lost, hasExited);
}

/// Returns true if `part`, which another pool shows under the same name, belongs to `site`.
bool absorbSite(const Site& part, Site& site) {
    if (part.pool->isWan != site.pool->isWan) {
        return true;
    }
    if (part.responding.empty()) {
        return part.hasNeverElected;  // These clients have never joined the servers.
    }
    const std::size_t total =
        site.responding.size() + site.unjoined.size() + part.responding.size();
    const bool areAllRunning = part.lost.empty() && part.untagged.empty();
    if (!areAllRunning || part.expect != site.expect || total > site.expect) {
        return false;
    }
    site.unjoined.insert(site.unjoined.end(), part.responding.begin(), part.responding.end());
    return true;
}

std::vector<Site> mergeSites(std::vector<Site> parts) {
    std::ranges::stable_sort(parts, std::greater(), [](const Site& part) {
        return std::pair(!part.pool->isWan, part.responding.size());
    });
    std::vector<Site> sites;
    for (Site& part : parts) {
        const auto first = std::ranges::find_if(sites, [&part](const Site& site) {
            return site.name == part.name && site.pool->product == part.pool->product;
        });
        if (first != sites.end() && absorbSite(part, *first)) {
            continue;
        }
        const auto namesakes = std::ranges::count(sites, part.name, &Site::name);
        part.key = namesakes == 0 ? part.name : part.name + "#" + std::to_string(namesakes);
        sites.push_back(std::move(part));
    }
    return sites;
}

}  // namespace

Phrase formatServerCount(std::size_t responding, std::size_t total, std::size_t expect) {
    if (total == expect && total > 0) {
        return phrase("Servers responding: {0} of {1} expected", responding, total);
    }
    return phrase("Servers responding: {0} of {1} known", responding, total);
}

std::vector<std::string> Site::listSilentServers() const {
    if (api && !api->silentPeers.empty()) {
        return api->silentPeers;
    }
    // A server that has left may no longer be a Raft peer.
    if (failed.empty() && 2 * responding.size() <= size()) {
        return lost;
    }
    return failed;
}

std::vector<Phrase> Site::describeServers() const {
    std::vector<Phrase> lines;
    if (size() > 0) {
        lines.push_back(formatServerCount(responding.size(), size(), expect));
    }
    if (largestGroup != responding) {
        lines.push_back(formatLabeledNames(phrase("Largest group of servers"), largestGroup));
    }
    if (!unjoined.empty()) {
        lines.push_back(
            formatLabeledNames(phrase("Servers that are running but have not joined"), unjoined));
    }
    if (!untagged.empty()) {
        lines.push_back(formatLabeledNames(phrase("Failed or left, role unknown"), untagged));
    }
    if (hasLeader() && api->leader == raft.leader) {
        lines.push_back(phrase("Leader according to the HTTP API: {0}", raft.leader));
    } else if (!api) {
        lines.push_back(phrase("The leader was not checked. To check it, run: {0}",
                               traits().servers->raftPeersCommand));
    }
    return lines;
}

std::vector<Phrase> Site::describeLoss(const std::string& server) const {
    std::vector<Phrase> lines;
    if (std::ranges::count(failedLeaders, server) > 0) {
        lines.push_back(
            phrase("{0} was the leader of {1} at the last query before it failed", server, name));
    }
    if (!responding.empty()) {
        lines.push_back(phrase("Remaining servers in {0}: {1}", name, formatList(responding, 6)));
    }
    std::ranges::copy(describeServers(), std::back_inserter(lines));
    return lines;
}

const MemberStatus* findRenamedServer(const ClusterSnapshot& snapshot, std::string_view name) {
    const MemberStatus* lost = findStatus(snapshot, name);
    if (!lost || lost->role()->nodeId.empty()) {
        return nullptr;
    }
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        const MemberStatus& node = snapshot.status(member);
        const bool isSameAgent =
            node.address() == lost->address() && node.role()->nodeId == lost->role()->nodeId;
        if (isSameAgent && node.name() != name && snapshot.isResponding(member)) {
            return &node;
        }
    }
    return nullptr;
}

Phrase adviseOnRenamedServer(const Site& site, const MemberStatus& renamed,
                             std::string_view oldName) {
    if (site.traits().servers->hasRegions) {
        return phrase(
            "Check the name and region settings of {0}, which is running with the ID and address "
            "of {1}.",
            renamed.name(), oldName);
    }
    return phrase(
        "Check the name and datacenter settings of {0}, which is running with the ID and address "
        "of {1}.",
        renamed.name(), oldName);
}

std::vector<Site> findSites(const Observations& observed, Evidence& evidence) {
    std::vector<Site> sites;
    for (Pool& pool : evidence.pools) {
        if (!pool.summary.hasServers) {
            continue;
        }
        ServerList untagged;
        for (const auto& [name, servers] :
             collectServers(observed, pool, evidence.pools.size() == 1, untagged)) {
            if (sites.size() == kMaxRaftSites) {
                break;
            }
            Site site;
            site.name = name;
            site.pool = &pool;
            countServers(observed.snapshot, evidence, servers, untagged, site);
            if (!pool.hasOnlyServers) {
                readElections(observed.snapshot, site, evidence.rechecks);
                site.isUnobserved = isSiteUnobserved(observed.snapshot, site);
            } else if (site.responding.empty() && site.failed.empty()) {
                continue;  // The site was decommissioned.
            }
            site.largestGroup = findLargestServerGroup(observed, evidence, site);
            pool.summary.datacenters.push_back(name);
            pool.summary.aliveServers += site.responding.size();
            pool.summary.expectedServers += site.size();
            sites.push_back(std::move(site));
        }
    }
    return mergeSites(std::move(sites));
}

}  // namespace swimscope::products
