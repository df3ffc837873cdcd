#include "engine/monitor/diagnosis/evidence/link_matrix.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <map>
#include <set>

namespace swimscope::diagnosis {

namespace {

using LinkEntry = LinkTracker::Links::value_type;

/// One node's row and column, as the names of its peers.
struct LinkRow {
    /// Links that have worked since the failures began.
    std::set<std::string> working;
    /// Links with at least kMinLinkFailures.
    std::set<std::string> failed;
    /// The latest PeerLink::repairedAt and PeerLink::briefLossAt.
    base::Instant repairedAt = base::Instant::min();
    base::Instant briefLossAt = base::Instant::min();

    void addRecoveries(const PeerLink& link) {
        repairedAt = std::max(repairedAt, link.repairedAt);
        briefLossAt = std::max(briefLossAt, link.briefLossAt);
    }
};
using LinkRows = std::map<std::string, LinkRow>;

/// Returns when the current failures began. A link that failed long before most others does not
/// count, because successes between the two times say nothing about the later fault.
base::Instant findOnset(const std::vector<const LinkEntry*>& failing) {
    std::vector<base::Instant> starts;
    for (const LinkEntry* entry : failing) {
        starts.push_back(entry->second.firstFailure());
    }
    std::sort(starts.begin(), starts.end());
    return *std::lower_bound(starts.begin(), starts.end(),
                             starts[starts.size() / 2] - kLinkOnsetWindow);
}

/// Returns each node as a group if no link works and no single node is involved in all failures.
NodeGroups readWholeMatrix(const LinkRows& rows) {
    NodeGroups groups;
    std::size_t repeated = 0;
    for (const auto& [name, row] : rows) {
        if (!row.working.empty()) {
            return {};
        }
        groups.push_back({name});
        if (row.failed.size() > 1) {
            ++repeated;
        }
    }
    return repeated > 2 ? groups : NodeGroups();
}

/// Removes and returns the nodes whose links all fail although their peers have working links.
std::vector<std::string> takeCutOffNodes(const std::vector<const LinkEntry*>& failing,
                                         LinkRows& rows) {
    const auto hasWorkingLink = [&rows](const std::string& peer) {
        return !rows.at(peer).working.empty();
    };
    std::vector<std::string> names;
    for (const auto& [name, row] : rows) {
        if (row.working.empty() && std::ranges::count_if(row.failed, hasWorkingLink) > 1) {
            names.push_back(name);
        }
    }
    // If many other links fail too, these nodes may belong to a group that is not fully probed yet.
    const auto elsewhere = std::ranges::count_if(failing, [&names](const LinkEntry* entry) {
        return !std::ranges::binary_search(names, entry->first.first) &&
               !std::ranges::binary_search(names, entry->first.second);
    });
    if (static_cast<std::size_t>(elsewhere) >= kMinBlockLinks) {
        return {};
    }
    for (const std::string& name : names) {
        for (const std::string& peer : rows.at(name).failed) {
            rows.at(peer).failed.erase(name);
        }
        rows.erase(name);
    }
    return names;
}

/// Divides the nodes with failed links into groups that working links connect.
NodeGroups findConnectedGroups(const LinkRows& rows) {
    NodeGroups groups;
    std::set<std::string> assigned;
    const auto assign = [&](const std::string& name) {
        if (rows.at(name).failed.empty()) {
            return false;
        }
        return assigned.insert(name).second;
    };
    for (const auto& entry : rows) {
        if (!assign(entry.first)) {
            continue;
        }
        std::vector<std::string>& group = groups.emplace_back(1, entry.first);
        for (std::size_t i = 0; i < group.size(); ++i) {
            const std::set<std::string>& peers = rows.at(group[i]).working;
            std::ranges::copy_if(peers, std::back_inserter(group), assign);
        }
        std::sort(group.begin(), group.end());
    }
    std::ranges::stable_sort(groups, std::greater(), std::ranges::size);
    return groups;
}

/// Sets the groups and bridges if nearly all failed links run between groups of several nodes.
void readBlocks(base::Instant now, const LinkRows& rows, LinkPattern& pattern) {
    NodeGroups groups = findConnectedGroups(rows);
    if (groups.size() < 2 || groups[1].size() < 2) {
        return;
    }
    std::map<std::string_view, std::size_t> groupOf;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        for (const std::string& name : groups[i]) {
            groupOf[name] = i;
        }
    }
    std::size_t inside = 0;
    std::size_t across = 0;
    std::vector<std::string> bridges;
    for (const auto& [name, row] : rows) {
        for (const std::string& peer : row.failed) {
            if (groupOf[name] == groupOf[peer]) {
                ++inside;
            } else {
                ++across;
            }
        }
        std::set<std::size_t> reached;
        for (const std::string& peer : row.working) {
            if (const auto group = groupOf.find(peer); group != groupOf.end()) {
                reached.insert(group->second);
            }
        }
        if (row.failed.empty() && reached.size() > 1) {
            // When a partition ends, the nodes that are retested first resemble bridges.
            if (row.repairedAt > now - kLinkRetestTime) {
                return;
            }
            bridges.push_back(name);
        }
    }
    // Each link was counted at both ends.
    if (across >= 2 * kMinBlockLinks && inside * kBlockToleranceRatio <= across) {
        pattern.groups = std::move(groups);
        pattern.bridges = std::move(bridges);
    }
}

/// Returns true if a path of working links connects the two nodes.
bool areConnected(const LinkRows& rows, const std::string& from, const std::string& to) {
    std::vector<std::string> queue{from};
    std::set<std::string> reached{from};
    for (std::size_t i = 0; i < queue.size() && !reached.contains(to); ++i) {
        std::ranges::copy_if(rows.at(queue[i]).working, std::back_inserter(queue),
                             [&](const std::string& peer) { return reached.insert(peer).second; });
    }
    return reached.contains(to);
}

/// Returns true if the link has failed too often for chance, and both nodes have other links that
/// work reliably.
bool isPersistentFailure(const ClusterSnapshot& snapshot, const LinkRows& rows,
                         const LinkEntry& entry) {
    const auto& [names, link] = entry;
    const auto isReliable = [&](const std::string& name) {
        const auto row = rows.find(name);
        if (row == rows.end()) {
            return false;
        }
        const bool reachesOtherPeers = !row->second.working.empty() || rows.size() == 2;
        const base::Instant recoveredAt = std::max(row->second.repairedAt, row->second.briefLossAt);
        return reachesOtherPeers && recoveredAt < snapshot.now() - kLinkRecoveryTime;
    };
    const auto isDelivered = [](const LinkResults& results) {
        return results.failures == 0 || results.oneWayDelivered == true;
    };
    const bool isOneSided = link.forward.failures == 0 || link.back.failures == 0;
    std::uint32_t required = kMinLinkFailures;
    if (!snapshot.isOneShot()) {
        required += isOneSided ? 2 : 1;
    }
    if (isDelivered(link.forward) && isDelivered(link.back)) {
        ++required;
    }
    if (link.failures() < required || !isReliable(names.first) || !isReliable(names.second)) {
        return false;
    }
    // Without a path around it, a new failure may belong to a partition that is not fully probed.
    const bool isScanning = !snapshot.isOneShot() && rows.size() > 2 &&
                            snapshot.now() < link.firstFailure() + kLinkOnsetWindow;
    return !isScanning || areConnected(rows, names.first, names.second);
}

/// Returns when the link's latest run of failures began, or Instant::min() if it has never failed.
base::Instant findLatestOnset(const PeerLink& link) {
    const auto onset = [](const LinkResults& results) {
        return std::min(results.firstFailure, results.lastFailure);
    };
    return std::max(onset(link.forward), onset(link.back));
}

/// Assigns the nodes of `links` to two sides so that every link runs between the sides. Returns an
/// empty map if there is no such assignment, or more than one.
std::map<std::string, bool> assignSides(const std::vector<const LinkEntry*>& links) {
    std::map<std::string, std::vector<std::string>> peers;
    for (const LinkEntry* entry : links) {
        peers[entry->first.first].push_back(entry->first.second);
        peers[entry->first.second].push_back(entry->first.first);
    }
    std::vector<std::string> queue{peers.begin()->first};
    std::map<std::string, bool> sides{{queue.front(), false}};
    for (std::size_t i = 0; i < queue.size(); ++i) {
        const bool side = sides.at(queue[i]);
        for (const std::string& peer : peers.at(queue[i])) {
            const auto [known, isNew] = sides.emplace(peer, !side);
            if (isNew) {
                queue.push_back(peer);
            } else if (known->second == side) {
                return {};
            }
        }
    }
    return sides.size() == peers.size() ? sides : std::map<std::string, bool>();
}

}  // namespace

NodeGroups findLossyGroups(const LinkTracker& links, base::Instant from,
                           const std::function<bool(const std::string&)>& isEvaluated) {
    std::vector<const LinkEntry*> lossy;
    std::vector<base::Instant> recoveries;
    base::Instant lastOnset = from;
    for (const LinkEntry& entry : links.all()) {
        const auto& [names, link] = entry;
        if (findLatestOnset(link) > from && isEvaluated(names.first) && isEvaluated(names.second)) {
            lossy.push_back(&entry);
            lastOnset = std::max(lastOnset, findLatestOnset(link));
            // If the link is failing, its last recovery may have been the end of a partition.
            if (link.failures() == 0) {
                recoveries.push_back(std::max(link.briefLossAt, link.repairedAt));
            }
        }
    }
    // In a single outage, no link begins to fail after others have recovered.
    if (recoveries.size() < kMinBlockLinks ||
        lastOnset < std::ranges::min(recoveries) + kLinkRetestTime) {
        return {};
    }
    const std::map<std::string, bool> sides = assignSides(lossy);
    double tested = 0;
    double across = 0;
    for (const auto& [names, link] : links.all()) {
        if (std::max(link.lastSuccess(), link.lastFailure()) > from &&
            sides.contains(names.first) && sides.contains(names.second)) {
            ++tested;
            if (sides.at(names.first) != sides.at(names.second)) {
                ++across;
            }
        }
    }
    NodeGroups groups(2);
    for (const auto& [name, side] : sides) {
        groups[side ? 1 : 0].push_back(name);
    }
    std::ranges::stable_sort(groups, std::greater(), std::ranges::size);
    if (groups.back().size() < 2) {
        return {};
    }
    // The number of divisions, times the probability that randomly chosen links all cross this one.
    double logChance = static_cast<double>(sides.size() - 1) * std::log(2.0);
    for (std::size_t i = 0; i < lossy.size(); ++i) {
        logChance += std::log(across / tested);
        --across;
        --tested;
    }
    return logChance <= std::log(kMaxGroupLossChance) ? groups : NodeGroups();
}

LinkPattern readLinkMatrix(const ClusterSnapshot& snapshot, const LinkTracker& links,
                           base::Instant validFrom, RecheckRequests& rechecks,
                           const std::function<bool(const std::string&)>& isEvaluated) {
    const auto isCurrent = [&](const std::string& name, base::Instant failedAt) {
        return isEvaluated(name) &&
               failedAt > findStatus(snapshot, name)->evaluation()->linkFailureCutoff;
    };
    std::vector<const LinkEntry*> failing;
    for (const LinkEntry& entry : links.all()) {
        const auto& [names, link] = entry;
        const bool isFailing = link.failures() > 0 && link.lastFailure() >= validFrom;
        if (isFailing && isCurrent(names.first, link.lastFailure()) &&
            isCurrent(names.second, link.lastFailure())) {
            failing.push_back(&entry);
        }
    }
    LinkPattern pattern;
    if (failing.empty()) {
        return pattern;
    }
    pattern.since = findOnset(failing);
    if (snapshot.now() < pattern.since + kLinkRetestTime) {
        rechecks.add(pattern.since + kLinkRetestTime);
    }
    if (!snapshot.isOneShot() && snapshot.now() < pattern.since + kLinkScanTime) {
        return pattern;
    }
    LinkRows rows;
    for (const auto& [names, link] : links.all()) {
        const bool isWorking = link.failures() == 0 && link.lastSuccess() >= pattern.since;
        if (isWorking && isEvaluated(names.first) && isEvaluated(names.second)) {
            for (const auto& [node, peer] : {names, std::pair(names.second, names.first)}) {
                rows[node].working.insert(peer);
                rows[node].addRecoveries(link);
            }
        }
    }
    for (const LinkEntry* entry : failing) {
        const auto& [names, link] = *entry;
        pattern.lastFailureAt = std::max(pattern.lastFailureAt, link.lastFailure());
        for (const auto& [node, peer] : {names, std::pair(names.second, names.first)}) {
            LinkRow& row = rows[node];
            row.addRecoveries(link);
            if (link.failures() >= kMinLinkFailures) {
                row.failed.insert(peer);
            }
        }
    }
    pattern.groups = readWholeMatrix(rows);
    if (pattern.groups.empty()) {
        pattern.cutOffNodes = takeCutOffNodes(failing, rows);
        readBlocks(snapshot.now(), rows, pattern);
    }
    if (pattern.groups.empty()) {
        std::ranges::copy_if(
            failing, std::back_inserter(pattern.failedLinks),
            [&](const LinkEntry* entry) { return isPersistentFailure(snapshot, rows, *entry); });
    }
    for (const LinkEntry* entry : pattern.failedLinks) {
        const auto& [first, second] = entry->first;
        pattern.peersOfFaultyNodes[first].push_back(second);
        pattern.peersOfFaultyNodes[second].push_back(first);
    }
    std::erase_if(pattern.peersOfFaultyNodes,
                  [](const auto& entry) { return entry.second.size() < kMinRowLinks; });
    return pattern;
}

}  // namespace swimscope::diagnosis
