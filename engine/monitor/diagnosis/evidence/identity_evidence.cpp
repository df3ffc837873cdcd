#include <algorithm>
#include <map>
#include <tuple>

#include "engine/common/base/allow_list.h"
#include "engine/monitor/diagnosis/evidence/evidence.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/state/addresses.h"
#include "engine/monitor/diagnosis/state/flapping.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

bool isComparable(const MemberStatus& status) {
    if (status.isVisitor() || status.verdict() == Verdict::Left) {
        return false;
    }
    return status.wasEverListed() ||
           (!status.address().ip.empty() && status.verdict() != Verdict::Unknown);
}

/// Returns true if peers report the node dead or suspect, or it keeps refuting such reports.
bool isDisputedByPeers(const NodeEvidence& node) {
    return node.facts.hasAny({Fact::ReportedDead, Fact::ReportedSuspect, Fact::Missing,
                              Fact::Reaped, Fact::RepeatedRefutes});
}

/// Returns true if the node responded or refuted a suspicion after `time`.
bool wasRunningAfter(const MemberStatus& status, base::Instant time) {
    const auto& refutations = status.history()->refutations;
    return status.lastResponseTime() > time || (!refutations.empty() && refutations.back() > time);
}

/// Returns the advertised addresses at which their nodes have responded.
std::vector<base::IpAddress> listVerifiedAddresses(const Evidence& evidence) {
    std::vector<base::IpAddress> verified;
    for (const auto& [member, node] : evidence.nodes) {
        if (node.reach && node.reach->respondsAsAdvertised() && !node.status.isVisitor()) {
            verified.push_back(node.status.address().ip);
        }
    }
    return verified;
}

/// Returns true if a node on another host advertises a loopback address and port that a peer
/// advertises too. Processes on one host would need different ports.
bool isLoopbackSharedByHosts(const ClusterSnapshot& snapshot) {
    const auto& collisions = snapshot.memberIndex().addressCollisions;
    return std::ranges::any_of(collisions, [&](std::size_t member) {
        const MemberStatus& status = snapshot.status(member);
        const Reachability* reach = snapshot.reachability().find(status.name());
        const bool isRemote = reach && reach->fetchedAt() && !reach->fetchedFrom().ip.isLoopback();
        const auto sharesAddress = [&](std::size_t peer) {
            return peer != member && isComparable(snapshot.status(peer)) &&
                   snapshot.status(peer).address() == status.address();
        };
        return isRemote && status.address().ip.isLoopback() &&
               std::ranges::any_of(collisions, sharesAddress);
    });
}

/// A cluster that runs entirely on one host is a test setup, so loopback addresses are invalid only
/// in a cluster with several hosts.
void addInvalidAddressFacts(const ClusterSnapshot& snapshot, Evidence& evidence) {
    const MemberIndex& index = snapshot.memberIndex();
    const bool hasSeveralHosts =
        snapshot.memberCount() > index.undialableOrAbsent.size() + index.loopbackCount ||
        isLoopbackSharedByHosts(snapshot);
    for (const std::size_t member : index.undialableOrAbsent) {
        evidence.node(snapshot, member);
    }
    if (hasSeveralHosts && index.loopbackCount > 0) {
        for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
            if (snapshot.status(member).address().ip.isLoopback()) {
                evidence.node(snapshot, member);
            }
        }
    }
    for (auto& [member, node] : evidence.nodes) {
        const bool wasPolled = node.reach && node.reach->fetchedAt();
        const bool isRemote = wasPolled && !node.reach->fetchedFrom().ip.isLoopback() &&
                              snapshot.responderCount() > 1;
        const auto isInvalid = [&](const base::IpAddress& ip) {
            if (ip.isLoopback()) {
                return hasSeveralHosts || isRemote;
            }
            return !isUnicastAddress(ip);
        };
        for (const base::Endpoint& address :
             {node.status.address(), ownAddress(snapshot, member)}) {
            if (isComparable(node.status) && isInvalid(address.ip)) {
                node.facts.add(Fact::AddressInvalid);
                node.invalidAddress = address;
            }
        }
    }
}

/// Adds the facts that follow from the name that responds at the node's address.
void addResponderFacts(const Observations& observed, NodeEvidence& node, Evidence& evidence) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    const AddressHistory& names = observed.store.names;
    const base::Endpoint address = ownAddress(snapshot, node.member);
    const auto contest = [&](std::string_view responder, base::Instant since) {
        node.facts.add(Fact::AddressContested);
        evidence.symptoms.push_back({Fact::Renamed,
                                     std::string(node.name()),
                                     {},
                                     phrase("{0} responds at {1}, the address of {2}", responder,
                                            address.toString(), node.name()),
                                     since});
    };
    const AddressHistory::Period* last = names.findLastPeriod(address);
    const auto pings = names.reverseProbes().find(node.name());
    if (last && last->name != node.name() && last->last > node.status.joinedAt()) {
        const auto other = snapshot.matrix().findMember(last->name);
        const auto* back = other ? names.findLastPeriod(ownAddress(snapshot, *other)) : nullptr;
        const bool respondsAtOtherAddress = back && back->name == node.name();
        node.facts.add(Fact::Swapped,
                       respondsAtOtherAddress && !back->isAdvertised && !last->isAdvertised);
        // A responder that has left no longer uses the address.
        if (!other || snapshot.verdict(*other) != Verdict::Left) {
            // Two hosts with one address take turns, so the latest period is always recent.
            contest(last->name, std::ranges::find(names.periods().at(address), last->name,
                                                  &AddressHistory::Period::name)
                                    ->from);
        }
    } else if (pings != names.reverseProbes().end() &&
               pings->second.repeats >= kMinSourceMismatches) {
        const std::string& sender = pings->second.last.advertisedName;
        if (!sender.empty() && sender != node.name()) {
            contest(sender, pings->second.firstAt);
        }
    }
}

/// Returns true if a peer lists the node at an address where the node responds but that it does not
/// advertise. Peers keep the old address of a node that restarts with a new advertise address.
bool isListedAtUnadvertisedAddress(const ClusterSnapshot& snapshot, const NodeEvidence& node) {
    const bool respondsElsewhere = node.reach && node.reach->unadvertisedAddress();
    if (!respondsElsewhere || !snapshot.matrix().hasAddressConflict(node.member) ||
        ownAddress(snapshot, node.member) == node.reach->unadvertisedAddress()) {
        return false;
    }
    for (std::size_t peer = 0; peer < snapshot.responderCount(); ++peer) {
        const poller::ViewRow* row = snapshot.row(node.member, peer);
        if (row && row->identity->address() == node.reach->unadvertisedAddress()) {
            return true;
        }
    }
    return false;
}

void addAddressMismatch(const ClusterSnapshot& snapshot, NodeEvidence& node, Evidence& evidence) {
    const bool isListedElsewhere = isListedAtUnadvertisedAddress(snapshot, node);
    if (!isListedElsewhere && !node.facts.has(Fact::AddressInvalid)) {
        return;
    }
    node.facts.add(Fact::AddressMismatch);
    const std::string advertised =
        node.invalidAddress.value_or(ownAddress(snapshot, node.member)).toString();
    evidence.symptoms.push_back(
        {Fact::AddressMismatch,
         std::string(node.name()),
         {},
         isListedElsewhere ? phrase("{0} responds at {1} but advertises {2}", node.name(),
                                    node.reach->unadvertisedAddress()->toString(), advertised)
                           : phrase("{0} advertises {1}", node.name(), advertised),
         snapshot.now()});
}

/// Returns true if the node's address `ip` is valid only within one host.
bool hasHostLocalAddress(const NodeEvidence& node, const base::IpAddress& ip,
                         const std::vector<base::IpAddress>& verified) {
    if (const base::Cidr* network = findHostLocalNetwork(ip)) {
        // A responding neighbor shows that the network is routed, and so not local to one host.
        const auto isNeighbor = [&](const base::IpAddress& other) {
            return network->contains(other) || base::Cidr{ip, 24}.contains(other);
        };
        return std::ranges::none_of(verified, isNeighbor) && !node.facts.has(Fact::Refused);
    }
    // Any other address of this host qualifies only if the node is known to be running.
    const bool isRefusedByThisHost =
        node.reach && node.reach->failure() && node.reach->failure()->isRefusedByThisHost;
    return isRefusedByThisHost && !node.status.history()->refutations.empty();
}

void addReachabilityFacts(const ClusterSnapshot& snapshot,
                          const std::vector<base::IpAddress>& verified, NodeEvidence& node) {
    const Reachability* reach = node.reach;
    const base::Endpoint address = ownAddress(snapshot, node.member);
    const bool wasPolled = reach && reach->fetchedAt();
    const bool hasAcked = reach && (reach->udpAckAt() || reach->tcpAckAt());
    node.facts.add(Fact::NeverResponded, !wasPolled && !hasAcked);
    if (reach && reach->respondsAsAdvertised()) {
        if (node.facts.has(Fact::ReportedDead) && snapshot.isResponding(node.member)) {
            for (const std::size_t peer : snapshot.observersByState(node.member).dead) {
                node.facts.add(Fact::AddressRejected,
                               reach->fetchedFrom() == address &&
                                   snapshot.row(node.member, peer)->identity->address() != address);
            }
        }
    } else if (!verified.empty()) {
        node.facts.add(Fact::AddressHostLocal, hasHostLocalAddress(node, address.ip, verified));
        node.facts.add(Fact::RespondsElsewhere,
                       reach && reach->unadvertisedAddress() && snapshot.isResponding(node.member));
    }
}

/// Polls the advertised address of a node that responds at another one. This is needed only without
/// UDP, where the peers probe so rarely that they list an unreachable node as alive for minutes.
void testAdvertisedAddress(const Observations& observed, NodeEvidence& node, Evidence& evidence) {
    if (!node.facts.has(Fact::RespondsElsewhere) || !observed.product().traits().isTcpOnly) {
        return;
    }
    // A port forward suggests that this host has no route to the node.
    if (node.reach->unadvertisedAddress()->ip.isLoopback()) {
        return;
    }
    node.facts.add(Fact::AdvertisedUnreachable, node.reach->advertisedFailures() > 0);
    evidence.probeRequests.push_back(
        {Probe::Poll, std::string(node.name()), ownAddress(observed.snapshot, node.member)});
}

/// Returns true if the node's peers have recently failed to reach it.
bool wasRecentlyDisputed(const NodeEvidence& node, base::Instant now) {
    return isDisputedByPeers(node) || !listRecoveries(node.status, now, now - kFlapExpiry).empty();
}

/// Handles a cluster in which no advertised address works from this host. That is normal behind
/// NAT, so the addresses are wrong only if the peers cannot use them either.
void addClusterAddressFacts(const Observations& observed, Evidence& evidence) {
    const base::Instant now = observed.snapshot.now();
    std::vector<NodeEvidence*> elsewhere;
    for (auto& [member, node] : evidence.nodes) {
        if (!node.reach || node.status.isVisitor() || !observed.snapshot.isResponding(member)) {
            continue;
        }
        const std::optional<base::Endpoint>& address = node.reach->unadvertisedAddress();
        const bool respondsAtRemoteAddress = address && !address->ip.isLoopback();
        if (!respondsAtRemoteAddress || node.reach->isAckingPings() ||
            node.facts.has(Fact::AddressInvalid)) {
            return;
        }
        elsewhere.push_back(&node);
    }
    // The advertised addresses are tested after the first poll.
    if (elsewhere.empty() || now < observed.store.firstResponseAt.value_or(now) + kSettleTime) {
        return;
    }
    evidence.cluster.add(Fact::NoneRespondsAsAdvertised);
    const auto disputed = std::ranges::count_if(
        elsewhere, [now](const auto* node) { return wasRecentlyDisputed(*node, now); });
    const bool hasRecovered = std::ranges::any_of(elsewhere, [now](const auto* node) {
        return !listRecoveries(node->status, now, now - kFlapExpiry).empty();
    });
    // In a partition, the nodes of a group still reach each other, and no node recovers.
    const bool isPartition = observed.partitions.isPartitioned() &&
                             observed.partitions.groups().front().size() > 1 && !hasRecovered;
    for (NodeEvidence* node : elsewhere) {
        node->facts.add(Fact::RespondsElsewhere,
                        2 * disputed >= std::ssize(elsewhere) && !isPartition);
    }
}

/// Returns true if `mover` has changed its advertise address and `other` has not been polled since,
/// so `other` may have changed its address too.
bool mayHaveMovedToo(const ClusterSnapshot& snapshot, const NodeEvidence& mover,
                     const NodeEvidence& other) {
    if (snapshot.isOneShot() || !mover.reach || !other.reach) {
        return false;
    }
    return mover.facts.has(Fact::AddressMismatch) && snapshot.findResponder(other.name()) &&
           other.reach->fetchedAt() < mover.reach->fetchedAt();
}

/// Decides for members that are listed at one address whether they run at the same time or the
/// newest has replaced the others.
void compareAddressUsers(const Observations& observed, std::vector<NodeEvidence*>& users) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    const auto rank = [&snapshot](const NodeEvidence* node) {
        const bool isUp =
            node->status.verdict() != Verdict::Dead && !node->status.history()->currentAbsence;
        return std::tuple(isUp, node->status.joinedAt(), snapshot.isResponding(node->member));
    };
    NodeEvidence& newest = **std::ranges::max_element(users, {}, rank);
    const auto [isUp, joinedAt, isResponding] = rank(&newest);
    const bool alternates = observed.store.names.isShared(newest.status.address());
    const base::Instant arrival = joinedAt.value_or(newest.status.verdictSince());
    const bool hasNewestJoined =
        joinedAt || (isUp && snapshot.matrix().tally(newest.member).alive > 0);
    for (NodeEvidence* node : users) {
        if (node == &newest) {
            continue;
        }
        const bool mayBothHaveMoved =
            mayHaveMovedToo(snapshot, *node, newest) || mayHaveMovedToo(snapshot, newest, *node);
        if (mayBothHaveMoved && !alternates) {
            continue;
        }
        // If monitoring began after the replacement, the former process may still be suspect.
        const bool wasAlreadySuspect =
            node->status.verdict() == Verdict::Suspect && node->status.isStartTimeEstimated();
        const bool isDead =
            node->status.verdict() == Verdict::Dead || (wasAlreadySuspect && !alternates);
        const bool runsToo = wasRunningAfter(node->status, arrival + kRejoinTime) &&
                             wasRunningAfter(node->status, snapshot.now() - kAddressHandoverTime) &&
                             !node->facts.has(Fact::Refused);
        const bool respondsToo = !joinedAt && isResponding && snapshot.isResponding(node->member);
        const bool takesTurns = alternates && !isDead;
        const bool isStillRunning = takesTurns || runsToo || respondsToo;
        const bool isHandover =
            joinedAt > node->status.joinedAt() && snapshot.now() < arrival + kAddressHandoverTime;
        const bool isReplaced = isDead ? hasNewestJoined : isHandover;
        if (isUp && isStillRunning) {
            node->facts.add(Fact::SharedAddress);
            newest.facts.add(Fact::SharedAddress);
            node->facts.add(Fact::AddressContested);
            newest.facts.add(Fact::AddressContested);
        } else if (newest.facts.has(Fact::AddressMismatch)) {
            // The node runs elsewhere, so it has not taken over the address.
            newest.facts.add(Fact::AddressContested);
        } else if (isReplaced) {
            node->facts.add(Fact::HasSuccessor);
            node->successor = newest.name();
        }
    }
}

void addAddressReuseFacts(const Observations& observed, Evidence& evidence) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    std::map<base::Endpoint, std::vector<std::size_t>> byAddress;
    const auto add = [&](std::size_t member) {
        const base::Endpoint address = ownAddress(snapshot, member);
        if (!isComparable(snapshot.status(member)) || address.ip.empty() ||
            address.ip.isUnspecified()) {
            return;
        }
        std::vector<std::size_t>& members = byAddress[address];
        if (members.size() < kMaxComparedAddressUsers && std::ranges::count(members, member) == 0) {
            members.push_back(member);
        }
    };
    std::ranges::for_each(snapshot.memberIndex().addressCollisions, add);
    std::ranges::for_each(snapshot.nontrivialRows(), add);
    for (const auto& [address, members] : byAddress) {
        if (members.size() < 2) {
            continue;
        }
        std::vector<NodeEvidence*> users;
        for (const std::size_t member : members) {
            users.push_back(&evidence.node(snapshot, member));
        }
        const Facts unusable{Fact::AddressInvalid, Fact::AddressHostLocal};
        std::erase_if(users,
                      [&](const NodeEvidence* node) { return node->facts.hasAny(unusable); });
        if (users.size() > 1) {
            compareAddressUsers(observed, users);
        }
    }
}

/// Adds Fact::OtherFamily to the nodes of one IP version if the other version works, and either
/// this host has no route to them or they all run without being reachable for their peers.
void addFamilyFacts(const std::vector<base::IpAddress>& verified, bool isV6, Evidence& evidence) {
    const auto isInFamily = [isV6](const base::IpAddress& ip) {
        return isV6 ? ip.isV6() : ip.isV4();
    };
    std::vector<NodeEvidence*> family;
    std::size_t others = 0;
    for (auto& [member, node] : evidence.nodes) {
        if (isComparable(node.status) && isInFamily(node.status.address().ip)) {
            family.push_back(&node);
        } else if (isComparable(node.status) && node.facts.has(Fact::MemberList)) {
            ++others;
        }
    }
    const bool areAllDisputed =
        others >= family.size() &&
        std::ranges::all_of(family, [](const auto* node) { return isDisputedByPeers(*node); });
    const bool isUnverified = std::ranges::none_of(verified, isInFamily);
    for (NodeEvidence* node : family) {
        const auto& history = *node->status.history();
        const bool lacksRoute = others > 0 && isUnverified && node->facts.has(Fact::NoNetwork);
        const bool isRunning = history.disputedSince || !history.refutations.empty();
        const bool hasStoppedResponding =
            history.currentAbsence && !node->facts.has(Fact::NeverResponded);
        if (areAllDisputed) {
            node->facts.add(Fact::OtherFamily, lacksRoute || (isRunning && !hasStoppedResponding));
        } else {
            node->facts.add(Fact::OtherFamily, lacksRoute && !isDisputedByPeers(*node));
        }
    }
}

}  // namespace

void collectIdentityEvidence(const Observations& observed, Evidence& evidence) {
    addInvalidAddressFacts(observed.snapshot, evidence);
    evidence.duplicateProcesses = findDuplicateProcesses(observed.snapshot, observed.store.names);
    const std::vector<base::IpAddress> verified = listVerifiedAddresses(evidence);
    for (auto& [member, node] : evidence.nodes) {
        if (isComparable(node.status)) {
            addResponderFacts(observed, node, evidence);
            addAddressMismatch(observed.snapshot, node, evidence);
            addReachabilityFacts(observed.snapshot, verified, node);
            testAdvertisedAddress(observed, node, evidence);
        }
    }
    if (verified.empty()) {
        addClusterAddressFacts(observed, evidence);
    }
    addAddressReuseFacts(observed, evidence);
    addFamilyFacts(verified, /*isV6=*/true, evidence);
    addFamilyFacts(verified, /*isV6=*/false, evidence);
}

}  // namespace swimscope::diagnosis
