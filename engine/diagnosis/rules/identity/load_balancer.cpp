#include <algorithm>
#include <set>

#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// Reports each address that leads to nodes which advertise other addresses.
void reportLoadBalancers(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    for (const auto& [endpoint, periods] : context.store.names.periods()) {
        std::set<std::string> names;
        for (const AddressHistory::Period& period : periods) {
            if (!period.isAdvertised && snapshot.now() < period.last + kAddressEvidenceTime) {
                names.insert(period.name);
            }
        }
        // A single node that responds only here may have a wrong advertise address instead.
        const Reachability* only =
            names.size() == 1 ? snapshot.reachability().find(*names.begin()) : nullptr;
        if ((names.size() < 2 && !(only && only->respondsAsAdvertised)) ||
            !context.store.tracker.findUniqueMemberByAddress(endpoint).empty() ||
            std::ranges::any_of(periods, &AddressHistory::Period::isAdvertised)) {
            continue;
        }
        const std::string address = endpoint.toString();
        const std::vector<std::string> backends(names.begin(), names.end());
        out.add(address)
            .nodes(backends)
            .text(only ? phrase("Port forward or load balancer: {0}", address)
                       : phrase("Load balancer: {0}", address))
            .evidence(phrase("Nodes that respond at this address but advertise another: {0}",
                             formatList(backends, 12)))
            .advice(phrase("Use this address only as a seed. Connect to each node at its own "
                           "address to be sure which node responds."));
    }
}

EndpointMessage describeLoadBalancer(const poller::EndpointCheckResult& check) {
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
        .cluster = {.report = reportLoadBalancers},
        .endpoint = {.requiresAll = {NameVaries},
                     .excludedBy = {SharedAddress},
                     .report = describeLoadBalancer},
    };
}

}  // namespace swimscope::diagnosis
