#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <span>
#include <unordered_set>

#include "engine/base/endpoint_hash.h"
#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/addresses.h"
#include "engine/diagnosis/rules/causes/causes.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

constexpr base::Duration kNamesWindow = 10min;
/// A duplicate name is reported for this long after both processes responded.
constexpr base::Duration kDuplicateNameWindow = 30s;
/// If this many different node names have gone down at one address, the process there is in a crash
/// loop.
constexpr std::size_t kCrashLoopNames = 3;
/// Nodes that join within kMergeWindow of each other count as one batch. The batch is reported for
/// kMergeReportTime.
constexpr base::Duration kMergeWindow = 20s;
constexpr base::Duration kMergeReportTime = 1h;
constexpr std::size_t kMinMassJoin = 3;
/// Grace period after a leave. A process may keep responding this long before it is reported as
/// still running.
constexpr base::Duration kLeaveGrace = 10s;
/// A node that has left counts as still running only if it has responded within this time. Such
/// nodes are still polled in every round.
constexpr base::Duration kMaxResponseAge = 30s;

/// Returns true if the node advertises `address`. Prefers the node's own member list if available.
bool advertisesAddress(const ClusterSnapshot& snapshot, const std::string& name,
                       const base::Endpoint& address) {
    const auto member = snapshot.matrix().findMember(name);
    const auto responder = snapshot.findResponder(name);
    const poller::ViewRow* selfEntry =
        member && responder ? snapshot.row(*member, *responder) : nullptr;
    if (selfEntry) {
        return selfEntry->identity->address().isSameAddress(address);
    }
    return member && snapshot.status(*member).wasEverListed() &&
           snapshot.status(*member).address().isSameAddress(address);
}

/// Reports an address at which several names keep responding alternately.
void reportSharedAddress(const ClusterSnapshot& snapshot, const AddressHistory::Entry& record,
                         Hypotheses& out) {
    const std::set<std::string> set = record.names();
    std::vector<std::string> names(set.begin(), set.end());
    // Ignore nodes that have left, and Swimscope nodes, which join and leave often.
    std::erase_if(names, [&snapshot](const std::string& name) {
        const MemberStatus* status = findStatus(snapshot, name);
        return status && (status->isSwimscopeNode() || status->verdict() == Verdict::Left);
    });
    if (names.size() < 2) {
        return;
    }
    const std::string address = record.address.toString();
    const bool balanced = !std::all_of(names.begin(), names.end(), [&](const std::string& name) {
        return advertisesAddress(snapshot, name, record.address);
    });
    if (!balanced) {
        out.addConfirmed(
            makeDuplicateAddressFinding(record.address, names)
                .evidence(phrase("Responses from this address alternate between these nodes"))
                .build());
        return;
    }
    FindingBuilder finding(CauseCode::LoadBalancer, Severity::Info, address);
    finding.text(phrase("Load balancer: {0} routes to {1}", address, formatList(names)))
        .evidence(phrase("Responses from this address alternate between these nodes"))
        .advice(phrase("Connect to each node directly. The given address is a load balancer or a "
                       "DNS name for several hosts, so the responding node varies."));
    for (const std::string& name : names) {
        finding.culprit(name);
    }
    out.addConfirmed(finding.build());
}

/// Reports two processes that respond to polls under one name at different addresses. A separate
/// check detects duplicate names by comparing member lists. If both checks report the same name,
/// only the finding of that other check is kept.
void detectDuplicateNames(const RuleContext& context, Hypotheses& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    for (const auto& [name, addresses] :
         context.store.names.duplicateNames(snapshot.now() - kDuplicateNameWindow)) {
        std::vector<std::string> addressTexts;
        for (const base::Endpoint& address : addresses) {
            addressTexts.push_back(address.toString());
        }
        FindingBuilder finding(CauseCode::DuplicateName, Severity::Warning, name);
        finding.text(phrase("Duplicate node name: {0} at {1}", name, formatList(addressTexts)))
            .evidence(phrase("Each address has a separate process that uses this name and "
                             "advertises that address"))
            .advice(phrase("Set a unique node name for each process."))
            .culprit(name);
        out.addStandalone(finding.build());
    }
}

/// Reports a port forward or load balancer: an address that no node advertises but that reaches a
/// node which also responds at its own address.
void detectForwardedAddresses(const ClusterSnapshot& snapshot, std::set<base::Endpoint>& explained,
                              Hypotheses& out) {
    const auto& reachability = snapshot.reachability().all();
    const bool any = std::any_of(reachability.begin(), reachability.end(), [](const auto& entry) {
        return entry.second.unadvertisedAddress && entry.second.respondsAsAdvertised;
    });
    if (!any) {
        return;
    }
    std::set<base::Endpoint> known;
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        known.insert(snapshot.status(member).address());
    }
    for (const auto& [name, reach] : reachability) {
        const MemberStatus* status = findStatus(snapshot, name);
        if (!reach.unadvertisedAddress || !reach.respondsAsAdvertised || !status ||
            known.contains(*reach.unadvertisedAddress) ||
            !explained.insert(*reach.unadvertisedAddress).second) {
            continue;
        }
        const std::string address = reach.unadvertisedAddress->toString();
        FindingBuilder finding(CauseCode::LoadBalancer, Severity::Info, address);
        finding.text(phrase("Port forward or load balancer: {0}", address))
            .evidence(phrase("{0} responds at {1} but advertises {2}", name, address,
                             status->address().toString()))
            .advice(
                phrase("Connect to each node at its own address to be sure which node responds."))
            .culprit(name);
        out.addConfirmed(finding.build());
    }
}

/// Returns the name of the member that currently runs at the address that `members` share, or an
/// empty string if unknown. `last` is the name that last responded there. The result is `last`
/// unless that member is down and another one is alive, because the new process may not have been
/// polled yet.
std::string findCurrentName(const std::string& last,
                            const std::vector<const MemberStatus*>& members) {
    std::vector<const MemberStatus*> live;
    std::copy_if(
        members.begin(), members.end(), std::back_inserter(live), [](const MemberStatus* member) {
            return member->verdict() == Verdict::Alive && !member->history()->currentAbsence;
        });
    const auto isLast = [&last](const MemberStatus* member) { return member->name() == last; };
    if (live.empty() || std::any_of(live.begin(), live.end(), isLast)) {
        return last;
    }
    const auto answers = std::find_if(live.begin(), live.end(), [](const MemberStatus* member) {
        return !member->nodeVerdict().indirect;
    });
    return answers != live.end() ? std::string((*answers)->name())
           : live.size() == 1    ? std::string(live.front()->name())
                                 : last;
}

/// Reports a process that restarts under new names: several names share an address and at most one
/// of them responds there.
void detectRenamedNode(const RuleContext& context, const base::Endpoint& address,
                       const std::vector<const MemberStatus*>& members, Hypotheses& out) {
    std::vector<std::string> departed;
    const std::string now =
        findCurrentName(context.store.names.lastResponderName(address), members);
    // Collect the addresses at which the members respond. A member that responds elsewhere only
    // advertises the shared address, so it is not a renamed process.
    std::set<base::Endpoint> answering;
    for (const MemberStatus* member : members) {
        const bool answers = member->verdict() == Verdict::Alive &&
                             !member->nodeVerdict().indirect && !member->history()->currentAbsence;
        if (answers) {
            const Reachability* reach = context.snapshot.reachability().find(member->name());
            answering.insert(reach && reach->fetchedAt ? reach->address : address);
        }
    }
    if (answering.size() > 1) {
        return;
    }
    for (const MemberStatus* member : members) {
        if (member->name() != now) {
            departed.emplace_back(member->name());
        }
    }
    const bool loop = departed.size() >= kCrashLoopNames;
    FindingBuilder finding(loop ? CauseCode::CrashLoop : CauseCode::Restarting,
                           loop ? Severity::Critical : Severity::Info, address.toString());
    if (loop) {
        finding
            .text(
                phrase("Crash loop: process at {0} (new name on each restart)", address.toString()))
            .evidence(phrase("Earlier names at this address that no longer respond: {0}",
                             formatList(departed, 8)))
            .advice(phrase("Check the logs of the process at {0}, and set a stable node name.",
                           address.toString()));
    } else if (now.empty()) {
        finding
            .text(phrase("Shared address: {0} are listed at {1}", formatList(departed),
                         address.toString()))
            .advice(phrase("Wait for the cluster to reap the name that no longer responds. The "
                           "node was probably renamed."));
    } else {
        finding
            .text(
                phrase("Node restarted with a new name: {1} (was {0})", formatList(departed), now))
            .evidence(phrase("{0} now responds at {1}", now, address.toString()))
            .advice(phrase("No action is needed. The cluster reaps the old name automatically."));
    }
    if (!now.empty()) {
        finding.culprit(now);
    }
    out.addConfirmed(finding.nodes(departed).build());
}

/// Groups the members by advertised address and checks each address that two or more share.
void detectReusedAddresses(const RuleContext& context, const std::set<base::Endpoint>& shared,
                           Hypotheses& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    std::vector<std::pair<base::Endpoint, const MemberStatus*>> addresses;
    for (const std::size_t member : snapshot.memberIndex().addressCollisions) {
        const MemberStatus& status = snapshot.status(member);
        // A node that appears only in Serf's member list has no address, unless the address was
        // recorded earlier.
        const base::Endpoint address = status.address();
        const bool hasAddress = address.ip.isV4() || address.ip.isV6();
        if (hasAddress && !status.isSwimscopeNode() && status.verdict() != Verdict::Left) {
            addresses.emplace_back(address, &status);
        }
    }
    const auto byAddress = [](const auto& a, const auto& b) { return a.first < b.first; };
    std::stable_sort(addresses.begin(), addresses.end(), byAddress);
    for (auto first = addresses.begin(); first != addresses.end();) {
        const base::Endpoint& address = first->first;
        std::vector<const MemberStatus*> members;
        auto next = first;
        while (++next != addresses.end() && next->first == address) {
            members.push_back(next->second);
        }
        if (!members.empty() && shared.count(address) == 0 && !address.ip.isUnspecified()) {
            members.insert(members.begin(), first->second);
            detectRenamedNode(context, address, members, out);
        }
        first = next;
    }
}

/// Reports pairs of nodes that each respond at the other's advertised address.
void detectSwappedAddresses(const RuleContext& context, std::set<base::Endpoint>& explained,
                            Hypotheses& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const MemberStatus& a = snapshot.status(member);
        if (!a.wasEverListed()) {
            continue;
        }
        const std::string& occupant = context.store.names.lastResponderName(a.address());
        if (occupant.empty() || occupant <= a.name()) {
            continue;
        }
        const MemberStatus* b = findStatus(snapshot, occupant);
        if (!b || !b->wasEverListed() ||
            context.store.names.lastResponderName(b->address()) != a.name()) {
            continue;
        }
        out.addConfirmed(makeSwappedAddressFinding(a.name(), b->name(), a.address(), b->address()));
        explained.insert(a.address());
        explained.insert(b->address());
    }
}

/// Divides the members into those that joined recently and those that were already there. Recently
/// joined members are included even if they are down now.
struct RecentJoins {
    std::vector<const MemberStatus*> newcomers;
    std::vector<const MemberStatus*> existing;
    /// The members of `newcomers` and `existing` that are down or have left, grouped by address.
    std::map<base::Endpoint, std::vector<const MemberStatus*>> departedByAddress;

    explicit RecentJoins(const ClusterSnapshot& snapshot) {
        for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
            const MemberStatus& status = snapshot.status(member);
            if (!status.wasEverListed() || status.isSwimscopeNode()) {
                continue;
            }
            if (status.joinedAt() && snapshot.now() >= *status.joinedAt() + kMergeReportTime) {
                continue;
            }
            (status.joinedAt() ? newcomers : existing).push_back(&status);
            if (status.history()->currentAbsence || status.verdict() == Verdict::Left) {
                departedByAddress[status.address()].push_back(&status);
            }
        }
    }

    /// Returns the departed members that had the address of `newcomer`.
    std::vector<const MemberStatus*> findPredecessors(const MemberStatus& newcomer) const {
        const auto record = departedByAddress.find(newcomer.address());
        std::vector<const MemberStatus*> found;
        if (record != departedByAddress.end()) {
            std::copy_if(record->second.begin(), record->second.end(), std::back_inserter(found),
                         [&](const MemberStatus* candidate) { return candidate != &newcomer; });
        }
        return found;
    }
    /// Counts the nodes that joined together with `first` at previously unused addresses, including
    /// nodes that were already gone when first seen.
    std::size_t countSimultaneousJoins(const MemberStatus& first) const {
        return static_cast<std::size_t>(
            std::count_if(newcomers.begin(), newcomers.end(), [&](const MemberStatus* candidate) {
                const auto gap = *candidate->joinedAt() - *first.joinedAt();
                return gap < kMergeWindow && gap > -kMergeWindow &&
                       findPredecessors(*candidate).empty();
            }));
    }
};

/// Reports that two clusters have merged if several new nodes joined at once and one of them has a
/// former member's address. Peers that contact a reused address can reach a node of another cluster
/// and merge with that cluster. Returns false if there is no such evidence.
bool detectClusterMerge(const ClusterSnapshot& snapshot, Hypotheses& out) {
    const auto hasDeparted = [&](std::size_t member) {
        return snapshot.status(member).history()->currentAbsence ||
               snapshot.verdict(member) == Verdict::Left;
    };
    if (std::none_of(snapshot.nontrivialRows().begin(), snapshot.nontrivialRows().end(),
                     hasDeparted) ||
        !snapshot.memberIndex().hasNewMembers) {
        return false;
    }
    const RecentJoins arrivals(snapshot);
    const MemberStatus* former = nullptr;
    const MemberStatus* occupant = nullptr;
    for (const MemberStatus* newcomer : arrivals.newcomers) {
        const auto before = isLivePeer(*newcomer) ? arrivals.findPredecessors(*newcomer)
                                                  : std::vector<const MemberStatus*>();
        // Require exactly one former member at the address. Several would indicate a process that
        // restarts under new names.
        if (before.size() == 1 && !before.front()->joinedAt()) {
            former = before.front();
            occupant = newcomer;
        }
    }
    if (!occupant) {
        return false;
    }
    std::vector<std::string> residents;
    for (const MemberStatus* candidate : arrivals.existing) {
        if (isLivePeer(*candidate)) {
            residents.emplace_back(candidate->name());
        }
    }
    if (residents.empty()) {
        return false;
    }
    // Evidence of a cluster merge is that other new nodes joined together with the node that took
    // over the address. Require two such nodes instead of one if the former member left gracefully.
    // That member probably restarted under a new name, and a single other node may have joined by
    // coincidence.
    const std::size_t foreignCount = arrivals.countSimultaneousJoins(*occupant);
    if (foreignCount < (former->history()->currentAbsence ? 1u : 2u)) {
        return false;
    }
    const bool certain = foreignCount > 1;
    FindingBuilder finding(CauseCode::Merged, certain ? Severity::Critical : Severity::Info,
                           occupant->name());
    std::vector<std::string> names;
    for (const MemberStatus* newcomer : arrivals.newcomers) {
        const auto gap = *newcomer->joinedAt() - *occupant->joinedAt();
        if (isLivePeer(*newcomer) && gap < kMergeWindow && gap > -kMergeWindow) {
            names.emplace_back(newcomer->name());
            finding.culprit(newcomer->name());
        }
    }
    finding
        .text(certain
                  ? phrase("Two clusters merged ({0} + {1} nodes)", residents.size(), names.size())
                  : phrase("Two clusters probably merged ({0} + {1} nodes)", residents.size(),
                           names.size()))
        .evidence(phrase("Existing nodes: {0}", formatList(residents, 12)))
        .evidence(phrase("New nodes: {0}", formatList(names, 12)))
        .evidence(phrase("The address {0} belonged to {1} and is now used by {2}",
                         occupant->address().toString(), former->name(), occupant->name()))
        .advice(phrase("Check whether all these nodes belong in one cluster. If they do not, set "
                       "a separate label or gossip key for each cluster."))
        .since(*occupant->joinedAt())
        .nodes(residents)
        .node(former->name());
    out.addConfirmed(finding.build());
    return true;
}

/// Non-ASCII spaces and zero-width characters, which can slip in when a name is copied.
constexpr std::string_view kInvisibleChars[] = {"\u00a0", "\u00ad", "\u200b", "\u200c", "\u200d",
                                                "\u200e", "\u200f", "\u2060", "\u3000", "\ufeff"};

/// Normalizes a name for comparison. Converts it to lowercase, because DNS and Consul ignore case,
/// and removes spaces and invisible characters.
std::string normalizeName(std::string name) {
    for (const std::string_view invisible : kInvisibleChars) {
        for (std::size_t at = name.find(invisible); at != std::string::npos;
             at = name.find(invisible, at)) {
            name.erase(at, invisible.size());
        }
    }
    std::string plain;
    for (const char letter : name) {
        const auto byte = static_cast<unsigned char>(letter);
        if (byte > ' ' && byte != 0x7f) {
            plain += byte >= 'A' && byte <= 'Z' ? static_cast<char>(byte + 32) : letter;
        }
    }
    return plain;
}

/// Reports nodes that list themselves as left but still respond, so the process keeps running
/// outside the cluster.
void detectRunningAfterLeave(const ClusterSnapshot& snapshot, Hypotheses& out) {
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const MemberStatus& status = snapshot.status(member);
        // Check the node's own member list as well as the verdict. After a peer has reaped the left
        // node, a stale member list can add the node again as alive.
        const bool reportsLeft = reportsSelfAsLeft(snapshot.matrix(), member);
        if (status.isSwimscopeNode() || (status.verdict() != Verdict::Left && !reportsLeft)) {
            continue;
        }
        const Reachability* reach = snapshot.reachability().find(status.name());
        if (!reach || reach->isUnresponsive()) {
            continue;
        }
        // Find the earliest time of the leave. Some observers may have reported it before the
        // verdict changed to left.
        std::vector<std::size_t> leftReporters = snapshot.observersByState(member).left;
        if (const auto selfEntry = snapshot.findResponder(status.name());
            selfEntry && reportsLeft) {
            leftReporters.push_back(*selfEntry);
        }
        base::Instant since =
            status.verdict() == Verdict::Left ? status.verdictSince() : snapshot.now();
        for (const std::size_t responder : leftReporters) {
            since = std::min(since, snapshot.reportStartTime(member, responder));
        }
        const base::Instant last = reach->lastResponseTime().value_or(base::Instant{});
        const bool answers = last > base::Instant{} && snapshot.now() < last + kMaxResponseAge;
        if (answers && last <= since + kLeaveGrace) {
            snapshot.requestRecheck(since + kLeaveGrace);
        }
        // The node may have restarted and rejoined since its leave. Require that a member list
        // fetched after the grace period still reports it as left.
        const bool current =
            leftReporters.empty() ||
            std::any_of(leftReporters.begin(), leftReporters.end(), [&](std::size_t responder) {
                return snapshot.view(responder).requestedAt > since + kLeaveGrace;
            });
        if (!answers || !current || last <= since + kLeaveGrace) {
            continue;
        }
        FindingBuilder finding(CauseCode::LeftButRunning, Severity::Warning, status.name());
        finding.text(phrase("Node left but is still running: {0}", status.name()))
            .evidence(phrase("The node responds to Swimscope and reports its own state as left"))
            .advice(phrase("Rejoin {0} to the cluster, or stop its process.", status.name()))
            .culprit(status.name())
            .since(since);
        out.addConfirmed(finding.build());
    }
}

/// Reports many nodes that joined at once without replacing any. They may have been a separate
/// cluster.
void detectMassJoin(const ClusterSnapshot& snapshot, Hypotheses& out) {
    if (!snapshot.memberIndex().hasNewMembers) {
        return;
    }
    struct JoinBatch {
        std::size_t count = 0;
        /// Names of the nodes that joined together. Beyond the first kMaxFindingNodes, a node is
        /// included only if it may have a problem, so that the problem can be attributed to the
        /// mass join.
        std::vector<std::string> names;
    };
    std::map<base::Instant, JoinBatch> arrivals;
    // Both lists hold sorted member indexes, and the loop below visits members in ascending order.
    // isAmong() can therefore test membership by advancing through a list instead of searching it.
    std::span<const std::size_t> crowded = snapshot.memberIndex().addressCollisions;
    std::span<const std::size_t> notable = snapshot.nontrivialRows();
    const auto isAmong = [](std::span<const std::size_t>& rest, std::size_t member) {
        while (!rest.empty() && rest.front() < member) {
            rest = rest.subspan(1);
        }
        return !rest.empty() && rest.front() == member;
    };
    std::unordered_set<base::Endpoint, base::EndpointHash> addresses;
    std::size_t residents = 0;
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        const MemberStatus& status = snapshot.status(member);
        if (status.isSwimscopeNode() || !status.wasEverListed()) {
            continue;
        }
        if (!status.joinedAt() || snapshot.now() > *status.joinedAt() + kMergeReportTime) {
            residents += isLivePeer(status) ? 1 : 0;
            continue;
        }
        auto near = arrivals.lower_bound(*status.joinedAt() - kMergeWindow);
        if (near == arrivals.end() || near->first > *status.joinedAt() + kMergeWindow) {
            near = arrivals.emplace(*status.joinedAt(), JoinBatch()).first;
        }
        // Several names at one address are successive processes, so count them once.
        if (isAmong(crowded, member) && !addresses.insert(status.address()).second) {
            continue;
        }
        if (++near->second.count <= kMaxFindingNodes || isAmong(notable, member)) {
            near->second.names.emplace_back(status.name());
        }
    }
    for (const auto& [when, arrived] : arrivals) {
        if (arrived.count < kMinMassJoin || 4 * arrived.count < residents) {
            continue;
        }
        const std::vector<std::string>& names = arrived.names;
        FindingBuilder finding(CauseCode::Merged, Severity::Info, names.front());
        finding.text(phrase("{0} nodes joined at once (scale-up or cluster merge)", arrived.count))
            .evidence(phrase("New nodes: {0}", formatList(names, 12, arrived.count)))
            .advice(phrase("Check whether these joins were intended. If not, set a separate label "
                           "or gossip key for each cluster."))
            .since(when)
            .nodes(names);
        out.addConfirmed(finding.build());
    }
}

void detectSimilarIdentities(const ClusterSnapshot& snapshot, Hypotheses& out) {
    std::map<std::string, std::vector<std::string>> names;
    std::map<std::string, std::vector<std::string>> ids;
    // Check only the members that have a node ID or whose name changes when it is normalized. Two
    // names that are already normalized cannot collide, because member names are unique.
    for (const std::size_t member : snapshot.memberIndex().ambiguousIdentities) {
        const MemberStatus& status = snapshot.status(member);
        if (!isNormalizedName(status.name())) {
            names[normalizeName(std::string(status.name()))].emplace_back(status.name());
        }
        if (!status.role()->nodeId.empty()) {
            ids[status.role()->nodeId].emplace_back(status.name());
        }
    }
    for (auto& [plain, all] : names) {
        const MemberStatus* same = findStatus(snapshot, plain);
        if (same && isLivePeer(*same) && isNormalizedName(plain)) {
            all.insert(std::upper_bound(all.begin(), all.end(), plain), plain);
        }
        if (all.size() < 2 || plain.empty()) {
            continue;
        }
        FindingBuilder finding(CauseCode::SimilarNames, Severity::Warning, plain);
        finding.text(phrase("Similar node names: {0}", formatList(all)))
            .evidence(phrase("The names differ only in case, whitespace or invisible characters"))
            .advice(phrase("Check whether these are separate nodes. If they are, set distinct "
                           "names, because DNS and Consul ignore case."))
            .nodes(all);
        out.addConfirmed(finding.build());
    }
    for (const auto& [id, reporters] : ids) {
        // A Consul server is NAME in the LAN pool and NAME.DATACENTER in the WAN pool. Both entries
        // have the same node ID, which is not a conflict.
        std::vector<std::string> all = reporters;
        for (const std::string& name : reporters) {
            const apps::MemberRole& role = *findStatus(snapshot, name)->role();
            if (role.product == "Consul" && role.role == "server") {
                std::erase(all, name + "." + role.datacenter);
            }
        }
        if (all.size() < 2) {
            continue;
        }
        FindingBuilder finding(CauseCode::DuplicateId, Severity::Warning, id);
        finding.text(phrase("Duplicate node ID: {0}", formatList(all)))
            .evidence(phrase("Node ID: {0}", base::truncateText(id, 80)))
            .advice(phrase("Check whether these are separate agents that were started from a "
                           "copied image or data directory. A renamed agent also keeps its ID. "
                           "Do not delete the ID of a server: it is the server's Raft identity."))
            .nodes(all);
        for (const std::string& name : all) {
            finding.culprit(name);
        }
        out.addConfirmed(finding.build());
    }
}

}  // namespace

void detectIdentityConflicts(const RuleContext& context, Hypotheses& out) {
    std::set<base::Endpoint> explained;
    detectSwappedAddresses(context, explained, out);
    for (const AddressHistory::Entry* record :
         context.store.names.sharedAddresses(context.snapshot.now() - kNamesWindow)) {
        if (record->hasAlternatingNames() && explained.insert(record->address).second) {
            reportSharedAddress(context.snapshot, *record, out);
        }
    }
    detectDuplicateNames(context, out);
    detectForwardedAddresses(context.snapshot, explained, out);
    detectReusedAddresses(context, explained, out);
    if (!detectClusterMerge(context.snapshot, out)) {
        detectMassJoin(context.snapshot, out);
    }
    detectRunningAfterLeave(context.snapshot, out);
    detectSimilarIdentities(context.snapshot, out);
}

}  // namespace swimscope::diagnosis
