#include <map>
#include <set>

#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportRingAddresses(const std::string& key, const RingTracker::Ring& ring, Reporter& out) {
    std::map<std::string, std::vector<std::string>> byAddress;
    std::set<base::IpAddress> hosts;
    for (const auto& [id, instance] : ring.instances) {
        // A dead instance keeps its address, which another instance may have reused.
        if (instance.liveAddress && instance.entry.state != "LEFT" &&
            instance.heartbeat != RingTracker::Heartbeat::Stopped) {
            byAddress[instance.entry.address].push_back(instance.node);
            // All loopback addresses belong to one host.
            hosts.insert(instance.liveAddress->ip.isLoopback() ? base::IpAddress()
                                                               : instance.liveAddress->ip);
        }
    }
    for (const auto& [address, nodes] : byAddress) {
        const auto endpoint = base::Endpoint::parse(address);
        const bool isLocal =
            address.starts_with("localhost:") ||
            (endpoint && (endpoint->ip.isLoopback() || endpoint->ip.isUnspecified()));
        if (hosts.size() < 2 || (!isLocal && nodes.size() < 2)) {
            continue;
        }
        FindingBuilder& finding = out.add(key + "|" + address);
        for (const std::string& node : nodes) {
            finding.culprit(node);
        }
        finding
            .text(isLocal
                      ? phrase("Unroutable ring address: {0} ({1})", formatList(nodes, 3), address)
                      : phrase("Shared ring address: {0} ({1})", formatList(nodes, 3), address))
            .evidence(phrase("Requests for these instances in {0} are sent to {1}, which does not "
                             "identify their hosts",
                             key, address))
            .advice(phrase("Set instance_addr or instance_interface_names so that each instance "
                           "registers a unique address that its peers can reach."));
    }
}

void reportAllRingAddresses(const RuleContext& context, Reporter& out) {
    for (const auto& [key, ring] : context.store.appStates.ringHealth().rings()) {
        reportRingAddresses(key, ring, out);
    }
}

}  // namespace

Rule makeRingAddressRule() {
    return {
        .code = "ring-address",
        .severity = Severity::Warning,
        .cluster = {.report = reportAllRingAddresses},
    };
}

}  // namespace swimscope::diagnosis
