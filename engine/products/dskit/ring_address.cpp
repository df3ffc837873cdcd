#include <map>
#include <set>

#include "engine/monitor/diagnosis/state/addresses.h"
#include "engine/products/dskit/ring_rules.h"

namespace swimscope::products {

namespace {

/// Returns true if the node has been polled, but has never responded at its advertised address.
bool isGossipAddressInDoubt(const RuleContext& context, const std::string& node) {
    const Reachability* reach = context.snapshot.reachability().find(node);
    return reach && !reach->respondsAsAdvertised() &&
           !context.evidence.cluster.hasAny({Fact::Forwarded, Fact::NoneRespondsAsAdvertised});
}

void reportRingAddress(const std::string& key, const std::string& address, const Phrase& title,
                       const std::vector<std::string>& nodes, Reporter& out) {
    FindingBuilder& finding = out.add(nodes.size() == 1 ? nodes.front() : address);
    for (const std::string& node : nodes) {
        finding.culprit(node);
    }
    finding.text(title)
        .evidence(phrase("Requests for these instances in {0} are sent to {1}, which is not the "
                         "address that identifies them in gossip",
                         key, address))
        .advice(phrase("Set instance_addr or instance_interface_names on {0}, so that each "
                       "instance registers a unique address that its peers can reach.",
                       formatList(nodes)));
}

/// `reported` contains the nodes that have a finding, which covers all rings.
void reportRingAddresses(const RuleContext& context, const std::string& key,
                         const RingTracker::Ring& ring, std::set<std::string>& reported,
                         Reporter& out) {
    std::map<std::string, std::vector<std::string>> byAddress;
    std::set<std::string> gossipAddresses;
    std::set<base::IpAddress> hosts;
    for (const auto& [id, instance] : ring.instances) {
        // An entry keeps the address of a dead process until its successor sends a heartbeat.
        const bool mayBeOutdated =
            instance.isStale() || instance.heartbeatSince <= instance.nodeSince;
        const bool isDeparting = instance.hasLeft() || instance.entry.state == "LEAVING";
        if (!instance.liveAddress || isDeparting || mayBeOutdated) {
            continue;
        }
        const base::IpAddress& ip = instance.liveAddress->ip;
        byAddress[instance.entry.address].push_back(instance.node);
        // All loopback addresses belong to one host.
        hosts.insert(ip.isLoopback() ? base::IpAddress() : ip);
        if (const auto own = base::Endpoint::parse(instance.entry.address); own && own->ip == ip) {
            gossipAddresses.insert(instance.entry.address);
        }
    }
    for (const auto& [address, nodes] : byAddress) {
        const auto endpoint = base::Endpoint::parse(address);
        const Phrase names = formatList(nodes, 3);
        const bool hasUnroutableIp =
            endpoint && (endpoint->ip.isLoopback() || endpoint->ip.isUnspecified());
        const bool differsFromGossip = endpoint && !gossipAddresses.contains(address);
        // If no instance uses its gossip address, the cluster may have a second network.
        const bool isUnexpected =
            differsFromGossip && (!gossipAddresses.empty() || findHostLocalNetwork(endpoint->ip));
        Phrase title;
        if (address.starts_with("localhost:") || hasUnroutableIp) {
            title = phrase("Unroutable ring address: {0} ({1})", names, address);
        } else if (nodes.size() > 1) {
            title = phrase("Shared ring address: {0} ({1})", names, address);
        } else if (isUnexpected && !isGossipAddressInDoubt(context, nodes.front())) {
            title = phrase("Unexpected ring address: {0} ({1})", names, address);
        }
        if (hosts.size() > 1 && !title.empty() && !reported.contains(nodes.front())) {
            reported.insert(nodes.front());
            reportRingAddress(key, address, title, nodes, out);
        }
    }
}

void reportAllRingAddresses(const RuleContext& context, Reporter& out) {
    // The entry of a shared ID has the address of either process, which is not their fault.
    std::set<std::string> reported;
    for (const auto& [id, responders] :
         findSharedInstanceIds(context.snapshot, findDskit(context))) {
        for (const std::size_t responder : responders) {
            reported.insert(context.snapshot.responderName(responder));
        }
    }
    for (const RingStatus& ring : findDskit(context).rings()) {
        reportRingAddresses(context, ring.key, findDskit(context).tracker().rings().at(ring.key),
                            reported, out);
    }
}

}  // namespace

/// A heartbeat that advances proves that the process runs. If the other instances register their
/// gossip IP address, the address in the ring is the right one.
void reportWrongGossipAddresses(const RuleContext& context, const DskitTracker& dskit,
                                Reporter& out) {
    if (dskit.rings().empty()) {
        return;
    }
    std::vector<std::pair<const RingTracker::Instance*, const MemberStatus*>> differing;
    bool hasMatchingInstance = false;
    for (const auto& [id, instance] :
         dskit.tracker().rings().at(dskit.rings().front().key).instances) {
        const auto registered = base::Endpoint::parse(instance.entry.address);
        const MemberStatus* node = findStatus(context.snapshot, instance.node);
        const Facts facts = context.factsOf(instance.node);
        if (!registered || !node || node->address().ip.empty()) {
            continue;
        }
        const bool sendsHeartbeats =
            instance.step && instance.heartbeat == RingTracker::Heartbeat::Current;
        const bool isUnreachable = facts.hasAll({Fact::FetchFailed, Fact::NeverResponded});
        if (registered->ip == node->address().ip) {
            if (facts.has(Fact::MemberList)) {
                hasMatchingInstance = true;
            }
        } else if (sendsHeartbeats && isUnreachable && !facts.has(Fact::AddressInvalid)) {
            differing.emplace_back(&instance, node);
        }
    }
    for (std::size_t i = 0; hasMatchingInstance && i < differing.size(); ++i) {
        const auto [instance, node] = differing[i];
        out.add(node->name())
            .culprit(node->name())
            .text(phrase("Unreachable advertise address: {0} ({1})", node->name(),
                         node->address().toString()))
            .evidence(phrase("The node keeps sending heartbeats, and its ring address is {0}",
                             instance->entry.address))
            .advice(phrase(
                "Set memberlist.advertise_addr of {0} to an address that its peers can reach.",
                node->name()));
    }
}

Rule makeRingAddressRule() {
    return {
        .code = "ring-address",
        .severity = Severity::Warning,
        .cluster = {.report = reportAllRingAddresses},
    };
}

}  // namespace swimscope::products
