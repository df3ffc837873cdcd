#include "engine/diagnosis/rules/checks/link_checker.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// Number of consecutive probe rounds in which a link must fail before it is reported, if the
/// reverse direction works. kFailuresIfDelivered applies instead if a separate test showed that
/// packets do arrive in the failing direction.
constexpr std::uint32_t kFailuresInARow = 2;
constexpr std::uint32_t kFailuresIfDelivered = 3;
/// Maximum time to wait for the one-way tests, which show in which direction a failed link drops
/// packets. They run only after all pairs of nodes have been probed.
constexpr base::Duration kOneWayTestDelay = 30s;
/// A node that fails to reach at least this many peers gets one finding instead of one per link.
constexpr std::size_t kMinFailedPeers = 3;
/// With more nodes than this, the search for a node that bridges a partition is skipped.
constexpr std::size_t kMaxBridgeSearchNodes = 64;

std::string pairKey(const std::string& a, const std::string& b) {
    return a < b ? a + "|" + b : b + "|" + a;
}

/// Returns how many of a node's `links` can fail by chance at normal packet loss.
std::size_t maxRandomFailures(std::size_t links) {
    const double typical = kNormalLoss * static_cast<double>(links);
    return static_cast<std::size_t>(1 + typical + 3 * std::sqrt(typical));
}

}  // namespace

std::optional<std::uint32_t> LinkChecker::findOrAddId(const std::string& name) {
    if (const auto known = m_ids.find(name); known != m_ids.end()) {
        return known->second;
    }
    if (m_names.size() >= kMaxTracked) {
        return std::nullopt;
    }
    const auto id = static_cast<std::uint32_t>(m_names.size());
    m_names.push_back(name);
    m_ids.emplace(name, id);
    return id;
}

void LinkChecker::handleLinkProbe(base::Instant now, const poller::LinkProbed& probe) {
    const auto from = findOrAddId(probe.from);
    const auto to = findOrAddId(probe.to);
    if (!from || !to) {
        return;
    }
    if (probe.verdict == poller::LinkProbed::Verdict::HelperUnresponsive || probe.isInconclusive) {
        m_unresponsiveHelpers.insert(*from);
        return;
    }
    if (!probe.oneWayDelivered) {
        m_unresponsiveHelpers.erase(*from);
    }
    const std::uint64_t key = std::uint64_t{*from} << 32 | *to;
    if (m_links.size() >= kMaxLinks && m_links.count(key) == 0) {
        return;
    }
    Link& link = m_links[key];
    link.from = *from;
    link.to = *to;
    link.last = now;
    // A one-way test checks packet delivery in a single direction. If that test failed, treat the
    // link as failing even if the earlier probe succeeded.
    const bool lost = probe.oneWayDelivered && !*probe.oneWayDelivered;
    if (probe.verdict == poller::LinkProbed::Verdict::Reachable && !lost) {
        link.failures = 0;
        link.oneWayDelivered.reset();
        link.hasSucceeded = true;
        return;
    }
    if (link.failures == 0) {
        link.firstFailure = now;
    }
    if (probe.oneWayDelivered) {
        // This event is the result of a one-way test, which checks a single direction after a probe
        // has failed. That probe failure is already counted, so do not count it again.
        link.oneWayDelivered = probe.oneWayDelivered;
        link.failures = std::max(link.failures, 1u);
    } else {
        // Another probe failed. Keep the result of the last single-direction delivery test, which
        // stays valid until that test is repeated.
        ++link.failures;
    }
}

LinkCoverage LinkChecker::coverage(const ClusterSnapshot& snapshot) const {
    const VerdictCounts& counts = snapshot.memberIndex().counts;
    const std::size_t live = counts.alive + counts.suspect + counts.disputed;
    const std::size_t possible = live < 2 ? 0 : live * (live - 1);
    return {std::min(m_links.size(), possible), possible};
}

const LinkChecker::Link* LinkChecker::findLink(std::uint32_t from, std::uint32_t to) const {
    const auto known = m_links.find(std::uint64_t{from} << 32 | to);
    return known == m_links.end() ? nullptr : &known->second;
}

/// Returns false if a link failure is expected, for example because one end is dead or the ends are
/// in different partition groups.
bool LinkChecker::shouldReport(const ClusterSnapshot& snapshot, const Partitions& partitions,
                               const Link& link) const {
    for (const std::uint32_t end : {link.from, link.to}) {
        const auto member = snapshot.matrix().findMember(m_names[end]);
        const Reachability* reach = snapshot.reachability().find(m_names[end]);
        if (!member || snapshot.verdict(*member) == Verdict::Dead ||
            snapshot.verdict(*member) == Verdict::Left || snapshot.usesMinorityKey(m_names[end]) ||
            (reach && reach->hasAmbiguousAddress())) {
            return false;
        }
        const auto& from = snapshot.status(*member).evaluation()->linkFailureCutoff;
        if (from && link.last <= *from) {
            return false;
        }
    }
    const auto from = snapshot.findResponder(m_names[link.from]);
    const auto to = snapshot.findResponder(m_names[link.to]);
    return !from || !to || partitions.groupIndex(*from) == partitions.groupIndex(*to);
}

void LinkChecker::collectFindings(const ClusterSnapshot& snapshot, const Partitions& partitions,
                                  std::vector<Finding>& out) const {
    std::vector<const Link*> bad;
    for (const auto& entry : m_links) {
        if (entry.second.failures > 0 && shouldReport(snapshot, partitions, entry.second)) {
            bad.push_back(&entry.second);
        }
    }
    if (!bad.empty() && !partitions.isPartitioned() && detectPartition(snapshot, out)) {
        return;
    }
    std::sort(bad.begin(), bad.end(), [this](const Link* a, const Link* b) {
        const int from = m_names[a->from].compare(m_names[b->from]);
        return from != 0 ? from < 0 : m_names[a->to] < m_names[b->to];
    });
    reportBadLinks(snapshot, bad, out);
}

/// Returns the groups of nodes with working links inside each group and none between groups,
/// ignoring `excluded`. Member lists may not show such a partition, because a node that reaches
/// several groups relays their gossip.
LinkChecker::Groups LinkChecker::findGroups(const ClusterSnapshot& snapshot,
                                            std::optional<std::uint32_t> excluded) const {
    std::vector<std::uint32_t> group(m_names.size());
    std::vector<bool> counts(m_names.size(), false);
    for (std::uint32_t id = 0; id < m_names.size(); ++id) {
        const auto member = snapshot.matrix().findMember(m_names[id]);
        group[id] = id;
        counts[id] = member && id != excluded && !snapshot.status(*member).isSwimscopeNode() &&
                     snapshot.verdict(*member) != Verdict::Dead &&
                     snapshot.verdict(*member) != Verdict::Left;
    }
    std::size_t failing = 0;
    for (const auto& entry : m_links) {
        const Link& current = entry.second;
        if (!counts[current.from] || !counts[current.to]) {
            continue;
        }
        if (current.failures > 0) {
            ++failing;
        } else if (group[current.from] != group[current.to]) {
            const std::uint32_t old = group[current.to];
            std::replace(group.begin(), group.end(), old, group[current.from]);
        }
    }
    std::map<std::uint32_t, std::vector<std::string>> byGroup;
    for (std::uint32_t id = 0; id < m_names.size(); ++id) {
        if (counts[id]) {
            byGroup[group[id]].push_back(m_names[id]);
        }
    }
    Groups result;
    std::size_t across = 0;
    std::size_t members = 0;
    for (auto& [first, names] : byGroup) {
        // A group of one node is not a partition. That node is reported separately as isolated.
        if (names.size() < 2) {
            return {};
        }
        across += members * names.size();
        members += names.size();
        std::sort(names.begin(), names.end());
        result.push_back(std::move(names));
    }
    std::stable_sort(result.begin(), result.end(),
                     [](const auto& a, const auto& b) { return a.size() > b.size(); });
    // Require that every cross-group pair was probed in at least one direction.
    return result.size() > 1 && failing >= across ? result : Groups();
}

/// Returns the groups of a partition that a single node bridges.
LinkChecker::Groups LinkChecker::findBridgedGroups(const ClusterSnapshot& snapshot) const {
    if (m_names.size() > kMaxBridgeSearchNodes) {
        return {};
    }
    std::vector<bool> fails(m_names.size(), false);
    for (const auto& entry : m_links) {
        if (entry.second.failures > 0) {
            fails[entry.second.from] = fails[entry.second.to] = true;
        }
    }
    for (std::uint32_t id = 0; id < m_names.size(); ++id) {
        Groups groups = fails[id] ? Groups() : findGroups(snapshot, id);
        if (!groups.empty()) {
            return groups;
        }
    }
    return {};
}

bool LinkChecker::detectPartition(const ClusterSnapshot& snapshot,
                                  std::vector<Finding>& out) const {
    Groups groups = findGroups(snapshot, std::nullopt);
    if (groups.empty()) {
        groups = findBridgedGroups(snapshot);
    }
    if (groups.empty()) {
        return false;
    }
    FindingBuilder finding(CauseCode::Partition, Severity::Critical, "cluster");
    finding.text(formatPartition(groups))
        .evidence(phrase("All pairs were probed, and every ping between the groups failed"))
        .evidence(phrase("A node that can reach several groups relays gossip between them, which "
                         "causes repeated mutual suspicions"))
        .advice(phrase("Check routing and firewalls between the groups."));
    for (std::size_t i = 0; i < groups.size(); ++i) {
        finding.evidence(phrase("Group {0}: {1}", i + 1, formatList(groups[i], 12)));
    }
    for (auto group = groups.rbegin(); group != groups.rend(); ++group) {
        finding.nodes(*group);
    }
    out.push_back(finding.build());
    return true;
}

void LinkChecker::reportPacketLoss(const std::string& name, std::size_t partners,
                                   std::vector<Finding>& out) const {
    FindingBuilder finding(CauseCode::PacketLoss, Severity::Warning, name);
    finding.text(phrase("High UDP packet loss: {0}", name))
        .evidence(phrase("Pings between this node and {0} peers fail, but its other links work",
                         partners))
        .advice(phrase("Check the network interface, link and load on {0}. Packet loss causes "
                       "peers to suspect the node intermittently.",
                       name))
        .culprit(name);
    out.push_back(finding.build());
}

/// Reports nodes with no or few working links. Returns one flag per node ID. A set flag means that
/// the node's links should not be reported individually.
std::vector<bool> LinkChecker::detectIsolatedNodes(const ClusterSnapshot& snapshot,
                                                   const std::vector<const Link*>& bad,
                                                   std::vector<Finding>& out) const {
    std::vector<bool> isolated(m_names.size(), false);
    if (bad.empty()) {
        return isolated;
    }
    std::vector<std::size_t> good(m_names.size(), 0);
    std::vector<std::vector<std::uint32_t>> partners(m_names.size());
    std::vector<base::Instant> failsSince(m_names.size(), base::Instant::max());
    for (const Link* link : bad) {
        // Do not count a link that is known to drop packets in only one direction. That is a fault
        // of the link, not packet loss at one of its nodes.
        const Link* back = this->findLink(link->to, link->from);
        if (!back || !findOneWayFailure(*link, *back)) {
            partners[link->from].push_back(link->to);
            partners[link->to].push_back(link->from);
        }
        for (const std::uint32_t end : {link->from, link->to}) {
            failsSince[end] = std::min(failsSince[end], link->firstFailure);
        }
    }
    // Count each node's working links. Ignore links that were last probed before the node's first
    // failure, because they may have failed since.
    for (const auto& entry : m_links) {
        for (const std::uint32_t end : {entry.second.from, entry.second.to}) {
            if (entry.second.failures == 0 && entry.second.last >= failsSince[end]) {
                ++good[end];
            }
        }
    }
    for (std::uint32_t id = 0; id < m_names.size(); ++id) {
        std::sort(partners[id].begin(), partners[id].end());
        partners[id].erase(std::unique(partners[id].begin(), partners[id].end()),
                           partners[id].end());
        const bool isSilentHelper = m_unresponsiveHelpers.contains(id) && good[id] == 0;
        if (partners[id].size() < (isSilentHelper ? 1 : kMinFailedPeers)) {
            continue;
        }
        if (2 * (partners[id].size() + good[id]) < m_names.size()) {
            // Wait until more of the node's links have been probed. Reporting its failed links
            // individually would hide that the node itself is the cause.
            isolated[id] = true;
            continue;
        }
        if (good[id] > 0) {
            // Report packet loss if the node is part of nearly every failed link while its other
            // links work.
            const auto involved = std::count_if(bad.begin(), bad.end(), [id](const Link* link) {
                return link->from == id || link->to == id;
            });
            const std::size_t all = partners[id].size() + good[id];
            if (5 * static_cast<std::size_t>(involved) >= 4 * bad.size() &&
                partners[id].size() > maxRandomFailures(all)) {
                isolated[id] = true;
                reportPacketLoss(m_names[id], partners[id].size(), out);
            }
            continue;
        }
        isolated[id] = true;
        // With heavy packet loss, all of a node's links can fail once by chance. Report the node as
        // isolated only after each link has failed repeatedly.
        const bool again = std::all_of(bad.begin(), bad.end(), [id](const Link* link) {
            return (link->from != id && link->to != id) || link->failures >= kFailuresInARow;
        });
        if (!again && !snapshot.isOneShot()) {
            continue;
        }
        out.push_back(makeIsolationFinding(snapshot, id, partners[id].size(), failsSince[id]));
    }
    return isolated;
}

Finding LinkChecker::makeIsolationFinding(const ClusterSnapshot& snapshot, std::uint32_t id,
                                          std::size_t peerCount, base::Instant since) const {
    const std::string& name = m_names[id];
    const Reachability* reach = snapshot.reachability().find(name);
    const bool isSilentHelper = m_unresponsiveHelpers.contains(id);
    const Phrase members = counted(peerCount, "{0} node", "{0} nodes");
    if (isSilentHelper && reach && reach->fetchedAt && !reach->isFetchFailing() &&
        !(reach->udpAckAt >= since)) {
        return makeUdpBlockedFinding(name)
            .evidence(phrase("Pings from {0} do not reach {1}", members, name))
            .build();
    }
    return FindingBuilder(CauseCode::Isolated, Severity::Critical, name)
        .text(isSilentHelper
                  ? phrase("Node isolated: {0} (unreachable from {1})", name, members)
                  : phrase("Node isolated: {0} (no connectivity to or from {1})", name, members))
        .node(name)
        .evidence(phrase("Every indirect probe between this node and its peers failed"))
        .advice(phrase("Check the network connection of {0}, starting with UDP.", name))
        .build();
}

void LinkChecker::reportBadLinks(const ClusterSnapshot& snapshot,
                                 const std::vector<const Link*>& bad,
                                 std::vector<Finding>& out) const {
    const std::vector<bool> isolated = detectIsolatedNodes(snapshot, bad, out);
    for (const Link* link : bad) {
        if (!isolated[link->from] && !isolated[link->to]) {
            reportLinkFailure(snapshot, *link, out);
        }
    }
}

bool LinkChecker::hasPassedOneWayTest(const Link& link) {
    return link.oneWayDelivered && *link.oneWayDelivered;
}

bool LinkChecker::hasFailedOneWayTest(const Link& link) {
    return link.oneWayDelivered && !*link.oneWayDelivered;
}

/// Compares the two directions of a link. If the one-way test failed in one direction and passed in
/// the other, returns the failed direction. Otherwise returns null.
const LinkChecker::Link* LinkChecker::findOneWayFailure(const Link& a, const Link& b) {
    if (hasFailedOneWayTest(a) && hasPassedOneWayTest(b)) {
        return &a;
    }
    return hasFailedOneWayTest(b) && hasPassedOneWayTest(a) ? &b : nullptr;
}

void LinkChecker::reportLinkFailure(const ClusterSnapshot& snapshot, const Link& bad,
                                    std::vector<Finding>& out) const {
    const Link* back = findLink(bad.to, bad.from);
    // Probes fail from both ends even if only one direction is broken, because the ack needs the
    // reverse path. Wait for the one-way tests, which identify the broken direction and run after
    // all pairs have been probed.
    if (!snapshot.isOneShot() && back && back->failures > 0 && !bad.oneWayDelivered &&
        !back->oneWayDelivered &&
        snapshot.now() < std::min(bad.firstFailure, back->firstFailure) + kOneWayTestDelay) {
        return;
    }
    // Ignore a reverse measurement that predates this failure.
    const bool current = back && back->last >= bad.firstFailure;
    if (current && back->failures > 0) {
        // On a link that worked before, the probes from both ends and the single-direction test can
        // all be lost by chance. Treat the failure as persistent only after a further failed probe.
        const bool isPersistent = bad.failures + back->failures > kFailuresInARow;
        if (const Link* cut = findOneWayFailure(bad, *back)) {
            if (snapshot.isOneShot() || isPersistent || !(bad.hasSucceeded || back->hasSucceeded)) {
                reportOneWayLink(*cut, out);
            }
        } else if ((!hasPassedOneWayTest(bad) || !hasPassedOneWayTest(*back)) &&
                   (snapshot.isOneShot() ||
                    (hasFailedOneWayTest(bad) && hasFailedOneWayTest(*back)) || isPersistent)) {
            reportBrokenLink(bad, back, out);
        }
        return;
    }
    // The probe failed from only one end, which may be chance, so require repeated failures.
    // Require more of them if a separate test showed that packets do arrive in this direction.
    const std::uint32_t enough = hasPassedOneWayTest(bad) ? kFailuresIfDelivered : kFailuresInARow;
    if (bad.failures >= enough) {
        current ? reportAsymmetricLink(bad, out) : reportBrokenLink(bad, nullptr, out);
    }
}

FindingBuilder LinkChecker::makeLinkFinding(CauseCode kind, const Link& link,
                                            const std::string& subject) const {
    FindingBuilder finding(kind, Severity::Warning, subject);
    finding.node(m_names[link.from])
        .node(m_names[link.to])
        .since(link.firstFailure)
        .evidence(link.hasSucceeded
                      ? phrase("{0} (this link worked earlier)", formatProbeFailure(link))
                      : formatProbeFailure(link));
    return finding;
}

Phrase LinkChecker::formatProbeFailure(const Link& link) const {
    const std::string& from = m_names[link.from];
    const std::string& to = m_names[link.to];
    return link.failures > 1
               ? phrase("Indirect probe from {0} to {1} failed in {2} consecutive rounds", from, to,
                        link.failures)
               : phrase("Indirect probe from {0} to {1} failed", from, to);
}

void LinkChecker::reportOneWayLink(const Link& cut, std::vector<Finding>& out) const {
    const std::string& from = m_names[cut.from];
    const std::string& to = m_names[cut.to];
    FindingBuilder finding = makeLinkFinding(CauseCode::LinkOneWay, cut, from + ">" + to);
    finding.text(phrase("One-way link: packets from {0} to {1} are dropped", from, to))
        .evidence(phrase("One-way tests show that the reverse direction works, but pings fail from "
                         "both ends because an ack needs both directions"))
        .advice(phrase("Check firewalls and routing from {0} to {1}. Nodes with a one-way link "
                       "repeatedly suspect each other.",
                       from, to));
    out.push_back(finding.build());
}

void LinkChecker::reportAsymmetricLink(const Link& bad, std::vector<Finding>& out) const {
    const std::string& from = m_names[bad.from];
    const std::string& to = m_names[bad.to];
    FindingBuilder finding = makeLinkFinding(CauseCode::LinkOneWay, bad, from + ">" + to);
    finding.text(phrase("Asymmetric link: {0} cannot reach {1}, but {1} can reach {0}", from, to))
        .evidence(phrase("Indirect probe from {0} to {1} succeeded", to, from))
        .advice(phrase("Check for a stateful firewall that drops traffic initiated by {0} but "
                       "allows traffic initiated by {1}.",
                       from, to));
    out.push_back(finding.build());
}

/// Reports a broken link. `back` is null if the reverse direction has no current measurement.
void LinkChecker::reportBrokenLink(const Link& bad, const Link* back,
                                   std::vector<Finding>& out) const {
    const std::string& from = m_names[bad.from];
    const std::string& to = m_names[bad.to];
    FindingBuilder finding = makeLinkFinding(CauseCode::LinkBroken, bad, pairKey(from, to));
    finding
        .text(back ? phrase("Link down: {0} and {1} cannot reach each other", from, to)
                   : phrase("Link down: {0} cannot reach {1} (reverse not measured yet)", from, to))
        .advice(phrase("Check firewalls and routing between {0} and {1}. Other nodes relay their "
                       "gossip, but every probe between them has to be indirect.",
                       from, to));
    if (back) {
        finding.evidence(formatProbeFailure(*back));
    }
    out.push_back(finding.build());
}

}  // namespace swimscope::diagnosis
