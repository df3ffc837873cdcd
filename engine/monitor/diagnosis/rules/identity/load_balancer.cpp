#include <algorithm>
#include <set>

#include "engine/monitor/diagnosis/rules/network/group_text.h"
#include "engine/monitor/diagnosis/state/addresses.h"

namespace swimscope::diagnosis {

namespace {

/// Returns true if the node of `period` is the only one that responds at its advertised address.
bool ownsAdvertisedAddress(const RuleContext& context, const AddressHistory::Period& period) {
    return context.store.names.lastResponderName(*period.otherAddress) == period.name &&
           !hasSharedAddress(context.snapshot, context.store.names,
                             *context.snapshot.matrix().findMember(period.name));
}

/// Reports each address that leads to nodes which advertise other addresses.
void reportLoadBalancers(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    for (const auto& [endpoint, periods] : context.store.names.periods()) {
        std::set<std::string> names;
        const AddressHistory::Period* latest = nullptr;
        for (const AddressHistory::Period& period : periods) {
            if (period.otherAddress && snapshot.now() < period.last + kAddressEvidenceTime &&
                findStatus(snapshot, period.name)) {
                names.insert(period.name);
                latest = &period;
            }
        }
        // A single node that responds only here may have a wrong advertise address instead.
        if (!latest || (names.size() == 1 && !ownsAdvertisedAddress(context, *latest))) {
            continue;
        }
        const bool isNodeAddress =
            !context.store.tracker.findUniqueMemberByAddress(endpoint).empty() ||
            std::ranges::any_of(periods, &AddressHistory::Period::isAdvertised);
        // A node of this host that listens on all interfaces also responds on loopback.
        const base::Endpoint& advertised = *latest->otherAddress;
        const bool isLocalNode =
            !advertised.ip.isLoopback() && snapshot.reachability().isOnThisHost(advertised);
        const bool isLocalListener =
            isLocalNode && endpoint.ip.isLoopback() && endpoint.port == advertised.port;
        if (isNodeAddress || isLocalListener) {
            continue;
        }
        const std::string address = endpoint.toString();
        FindingBuilder& finding = out.add(address).sampledAt(latest->last);
        finding.evidence(phrase("Nodes that respond at this address but advertise another: {0}",
                                formatList({names.begin(), names.end()}, 12)));
        if (context.evidence.connectivity.commonAddress == endpoint) {
            finding.severity(Severity::Warning)
                .text(phrase("Load balancer for unrelated nodes: {0}", address))
                .advice(phrase("Check the join addresses of {0}. If the groups are separate "
                               "clusters, connect to each one separately.",
                               formatList(context.evidence.connectivity.groups.back())));
            addGroups(context, finding);
            continue;
        }
        finding
            .text(names.size() == 1 ? phrase("Second address of a node: {0}", address)
                                    : phrase("Load balancer: {0}", address))
            .advice(phrase("Use this address only as a seed. Connect to each node at its own "
                           "address to be sure which node responds."));
    }
}

/// A seed is not polled regularly, so its evidence can expire without a new response.
Retest checkLoadBalancerRetest(const RuleContext& context, const Finding& finding) {
    const auto isRecent = [&context](const AddressHistory::Period& period) {
        return context.snapshot.now() < period.last + kAddressEvidenceTime;
    };
    for (const auto& [endpoint, periods] : context.store.names.periods()) {
        if (endpoint.toString() == finding.subject && std::ranges::any_of(periods, isRecent)) {
            return Retest::Done;
        }
    }
    return Retest::Off;
}

EndpointMessage describeLoadBalancer(const CheckedEndpoint& check) {
    return {phrase("{0} is a load balancer. Each connection reaches a different node.",
                   check.address.toString()),
            phrase("Use this address only as a seed. To inspect a specific node, connect to that "
                   "node's address."),
            &check.first()};
}

}  // namespace

Rule makeLoadBalancerRule() {
    using enum Fact;
    return {
        .code = "load-balancer",
        .severity = Severity::Info,
        .explains = {Missing, Reaped},
        .cluster = {.report = reportLoadBalancers},
        .endpoint = {.requiresAll = {NameVaries},
                     .excludedBy = {SharedAddress},
                     .report = describeLoadBalancer},
        .retest = checkLoadBalancerRetest,
        .maxSampleAge = kAddressEvidenceTime,
    };
}

}  // namespace swimscope::diagnosis
