#include "engine/diagnosis/rules/checks/address_checker.h"

#include <algorithm>
#include <set>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/addresses.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// How long a gossiped address is compared with the member lists.
constexpr base::Duration kGossipedAddressTtl = 2min;
constexpr std::size_t kMinMismatches = 2;

bool isUndialable(const base::Endpoint& address) {
    return address.ip.empty() || address.ip.isUnspecified();
}

void reportAddressConflict(std::string_view name, const std::vector<ReportedAddress>& addresses,
                           std::vector<Finding>& out) {
    FindingBuilder finding(CauseCode::DuplicateName, Severity::Warning, name);
    finding
        .text(phrase("Address conflict: {0} is listed at {1} and {2}", name,
                     addresses[0].address.toString(), addresses[1].address.toString()))
        .advice(
            phrase("Check whether a node is running at both addresses. If so, rename one of them. "
                   "Otherwise, the node has moved and some peers still list its old address."))
        .node(name);
    for (const ReportedAddress& candidate : addresses) {
        finding
            .evidence(phrase("{0}: {1}", candidate.address.toString(), candidate.formatSources(12)))
            .nodes(candidate.reporters);
    }
    out.push_back(finding.build());
}

/// Reports a node that responds at the address known to its peers but advertises a different one.
void reportAdvertiseMismatch(std::string_view name, const base::Endpoint& advertised,
                             const base::Endpoint& answers, std::vector<Finding>& out) {
    FindingBuilder finding(CauseCode::BehindNat, Severity::Warning, name);
    finding.text(phrase("NAT or wrong advertise address: {0}", name))
        .evidence(phrase("{0} responds at {1} but advertises {2}", name, answers.toString(),
                         advertised.toString()))
        .advice(phrase("Check the advertise address of {0} and any NAT in front of the node. New "
                       "peers will try to reach the node at {1}.",
                       name, advertised.toString()))
        .culprit(name);
    out.push_back(finding.build());
}

void reportUndialableAddress(std::string_view name, const base::Endpoint& address, bool loopback,
                             std::vector<Finding>& out) {
    FindingBuilder finding(CauseCode::BadAdvertiseAddress, Severity::Warning, name);
    finding
        .text(loopback ? phrase("Loopback advertise address: {0} ({1})", name, address.toString())
                       : phrase("Invalid advertise address: {0} ({1})", name, address.toString()))
        .evidence(phrase("Other nodes use routable addresses and cannot reach this address"))
        .advice(phrase("Set the advertise address of {0} to one that its peers can reach.", name))
        .node(name);
    out.push_back(finding.build());
}

}  // namespace

void AddressChecker::handleGossip(base::Instant now, const poller::GossipReceived& gossip) {
    if (gossip.kind != poller::GossipKind::Alive || (m_gossipedAddresses.size() >= kMaxTracked &&
                                                     m_gossipedAddresses.count(gossip.node) == 0)) {
        return;
    }
    m_gossipedAddresses[gossip.node] = GossipedAddress{gossip.address, gossip.sender, now};
}

void AddressChecker::handleReverseProbe(const poller::ReverseProbeReceived& probe) {
    if (m_probeSources.size() >= kMaxTracked && m_probeSources.count(probe.node) == 0) {
        return;
    }
    ProbeSource& probeSource = m_probeSources[probe.node];
    const base::Endpoint source{probe.source.ip.unmapped(), probe.source.port};
    const bool wrong =
        probe.advertisedAddress.ip.unmapped() != source.ip || probe.advertisedName != probe.node;
    const bool same = probeSource.claimed == probe.advertisedAddress &&
                      probeSource.source.ip == source.ip &&
                      probeSource.name == probe.advertisedName;
    probeSource.mismatches = !wrong ? 0 : same ? probeSource.mismatches + 1 : 1;
    probeSource.claimed = probe.advertisedAddress;
    probeSource.source = source;
    probeSource.name = probe.advertisedName;
}

void AddressChecker::detectSourceMismatches(const ClusterSnapshot& snapshot,
                                            std::vector<Finding>& out) const {
    std::set<std::string> explained;
    for (const Finding& finding : out) {
        if (finding.cause == CauseCode::SwappedAddresses ||
            finding.cause == CauseCode::BadAdvertiseAddress ||
            finding.cause == CauseCode::DuplicateAddress || finding.cause == CauseCode::BehindNat) {
            explained.insert(finding.nodes.begin(), finding.nodes.end());
        }
    }
    for (const auto& entry : m_probeSources) {
        const std::string& node = entry.first;
        const ProbeSource& probeSource = entry.second;
        const bool taken = std::any_of(snapshot.reachability().all().begin(),
                                       snapshot.reachability().all().end(), [&](const auto& other) {
                                           return other.first != node &&
                                                  other.second.stableAddress == probeSource.claimed;
                                       });
        if (probeSource.mismatches < kMinMismatches || explained.contains(node) || taken) {
            continue;
        }
        if (probeSource.name != node && !probeSource.name.empty()) {
            // A different node responded than expected. If both names are listed at the same
            // address, the process has restarted under a new name, which another rule reports.
            const auto successor = snapshot.matrix().findMember(probeSource.name);
            const auto predecessor = snapshot.matrix().findMember(node);
            if (successor && predecessor &&
                snapshot.status(*successor).address() == snapshot.status(*predecessor).address()) {
                continue;
            }
            FindingBuilder finding(CauseCode::AnotherName, Severity::Warning, node + "|name");
            finding
                .text(phrase("Unexpected node: {1} responds at the address of {0}", node,
                             probeSource.name))
                .evidence(phrase("A ping from {0} had the sender name {1}",
                                 probeSource.source.toString(), probeSource.name))
                .advice(phrase("Check the advertise addresses of both nodes. The address was "
                               "reassigned or is advertised by mistake."))
                .node(node)
                .node(probeSource.name);
            out.push_back(finding.build());
            continue;
        }
        FindingBuilder finding(CauseCode::BehindNat, Severity::Warning, node);
        finding.text(phrase("NAT or wrong advertise address: {0}", node))
            .evidence(phrase("{0} consecutive pings came from {1}, but the node advertises {2}",
                             probeSource.mismatches, probeSource.source.toString(),
                             probeSource.claimed.toString()))
            .advice(phrase("Check the node's advertise address and any NAT in front of it. Peers "
                           "send their responses to the advertised address."))
            .node(node);
        out.push_back(finding.build());
    }
}

void AddressChecker::detectAddressConflict(const ClusterSnapshot& snapshot, std::size_t member,
                                           std::vector<Finding>& out) const {
    const std::string_view name = snapshot.memberName(member);
    if (snapshot.matrix().hasAddressConflict(member)) {
        const std::vector<ReportedAddress> listedAt = reportedAddresses(snapshot, member);
        const auto advertised = advertisedAddress(snapshot, member);
        const Reachability* reach = snapshot.reachability().find(name);
        // The node is listed at several addresses. If it advertises one address but responds at
        // another, it is a single process. Two processes would each advertise their own address.
        if (listedAt.size() > 1 && advertised && reach && reach->unadvertisedAddress) {
            return reportAdvertiseMismatch(name, *advertised, *reach->unadvertisedAddress, out);
        }
        if (listedAt.size() > 1) {
            return reportAddressConflict(name, listedAt, out);
        }
    }
    const base::Endpoint address = snapshot.status(member).address();
    const auto alive = m_gossipedAddresses.find(name);
    if (alive != m_gossipedAddresses.end() &&
        snapshot.now() < alive->second.at + kGossipedAddressTtl &&
        snapshot.now() > alive->second.at + snapshot.gossipPropagationTime() &&
        !alive->second.address.isSameAddress(address)) {
        // Skip a gossiped address that is undialable or belongs to another node. Such an address
        // soon appears in the member lists, and the checks of those lists report it.
        const auto& all = snapshot.reachability().all();
        const bool taken = std::any_of(all.begin(), all.end(), [&](const auto& other) {
            return other.first != name && other.second.stableAddress == alive->second.address;
        });
        if (taken || alive->second.address.ip.isLoopback()) {
            return;
        }
        if (alive->second.sender == name) {
            return reportAdvertiseMismatch(name, alive->second.address, address, out);
        }
        reportAddressConflict(
            name,
            {{address, {}, phrase("member lists")},
             {alive->second.address, {}, phrase("gossip from {0}", alive->second.sender)}},
            out);
    }
}

/// Returns the members that may have more than one known address.
std::set<std::size_t> AddressChecker::findMultiAddressCandidates(
    const ClusterSnapshot& snapshot) const {
    std::set<std::size_t> members;
    for (const std::size_t member : snapshot.matrix().conflictingMembers()) {
        if (snapshot.matrix().hasAddressConflict(member)) {
            members.insert(member);
        }
    }
    const auto add = [&](const std::string& name) {
        if (const auto member = snapshot.matrix().findMember(name)) {
            members.insert(*member);
        }
    };
    std::ranges::for_each(snapshot.matrix().observers(), add);
    for (const auto& entry : m_gossipedAddresses) {
        add(entry.first);
    }
    return members;
}

void AddressChecker::collectFindings(const ClusterSnapshot& snapshot,
                                     std::vector<Finding>& out) const {
    const auto& names = snapshot.matrix().members();
    const MemberIndex& memberIndex = snapshot.memberIndex();
    const std::set<std::size_t> compared = findMultiAddressCandidates(snapshot);
    const auto findOtherAddresses = [&](std::size_t member) {
        if (compared.contains(member) && snapshot.verdict(member) != Verdict::Dead &&
            !snapshot.status(member).isSwimscopeNode() &&
            !detectAddressCollision(snapshot, member, out)) {
            detectAddressConflict(snapshot, member, out);
        }
    };
    std::set<std::size_t> unusual = compared;
    unusual.insert(memberIndex.undialableOrAbsent.begin(), memberIndex.undialableOrAbsent.end());
    std::set<std::size_t> loopback;
    std::size_t elsewhere =
        names.size() - memberIndex.undialableOrAbsent.size() - memberIndex.loopbackCount;
    for (const std::size_t member : unusual) {
        const std::string_view name = names[member];
        const MemberStatus& status = snapshot.status(member);
        elsewhere -= isDialablePeer(status) && !status.address().ip.isLoopback() ? 1 : 0;
        if (status.verdict() == Verdict::Left || !status.wasEverListed()) {
            continue;
        }
        // Check dead nodes too, because an undialable address can be the reason that peers mark a
        // node dead.
        const base::Endpoint listedAt = status.address();
        const base::Endpoint advertised = advertisedAddress(snapshot, member).value_or(listedAt);
        if (isUndialable(advertised) || isUndialable(listedAt)) {
            reportUndialableAddress(name, isUndialable(advertised) ? advertised : listedAt,
                                    /*loopback=*/false, out);
        } else if (advertised.ip.isLoopback() || listedAt.ip.isLoopback()) {
            loopback.insert(member);
        } else {
            // Count the nodes with a non-loopback address, because loopback addresses are a fault
            // only if such nodes exist. Omit dead nodes and Swimscope's own nodes, which do not
            // indicate which network the cluster uses.
            elsewhere += status.verdict() != Verdict::Dead && !status.isSwimscopeNode() ? 1 : 0;
            findOtherAddresses(member);
        }
    }
    const bool mixed = elsewhere > 0 && memberIndex.loopbackCount > 0;
    for (std::size_t member = 0; mixed && member < names.size(); ++member) {
        if (snapshot.status(member).address().ip.isLoopback() && !unusual.contains(member)) {
            loopback.insert(member);
        }
    }
    for (const std::size_t member : loopback) {
        const bool isObserver = snapshot.matrix().selfColumn(member).has_value();
        const auto responder = isObserver ? snapshot.findResponder(names[member]) : std::nullopt;
        const bool polledRemotely = responder &&
                                    !snapshot.view(*responder).address.ip.isLoopback() &&
                                    snapshot.responderCount() > 1;
        if (elsewhere > 0 || polledRemotely) {
            const auto advertised = advertisedAddress(snapshot, member);
            reportUndialableAddress(names[member],
                                    advertised && advertised->ip.isLoopback()
                                        ? *advertised
                                        : snapshot.status(member).address(),
                                    /*loopback=*/true, out);
        } else {
            findOtherAddresses(member);
        }
    }
    detectSourceMismatches(snapshot, out);
}

}  // namespace swimscope::diagnosis
