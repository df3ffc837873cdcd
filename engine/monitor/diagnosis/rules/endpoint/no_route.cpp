#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeNoRoute(const CheckedEndpoint& check) {
    const poller::CheckResponse& first = check.first();
    if (first.failure == io::Failure::NoNetwork ||
        first.failure == io::Failure::AddressUnavailable) {
        return {
            phrase("No route from this host to {0}: {1}.", check.address.toString(), first.detail),
            phrase("Check this host's network connection, VPN and routes, and that the address is "
                   "not a broadcast address."),
            &first};
    }
    return {phrase("Cannot connect to {0}: {1}.", check.address.toString(), first.detail),
            phrase("Check the address, routing and firewalls. If the host is down, use the address "
                   "of another node."),
            &first};
}

}  // namespace

Rule makeNoRouteRule() {
    using enum Fact;
    return {
        .code = "no-route",
        .severity = Severity::Warning,
        .endpoint = {.requiresAny = {NoRoute, NoNetwork},
                     .excludedBy = {UdpAck, Forbidden},
                     .report = describeNoRoute},
    };
}

}  // namespace swimscope::diagnosis
