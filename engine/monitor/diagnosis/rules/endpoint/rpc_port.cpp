#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeNonGossipPort(const CheckedEndpoint& check) {
    const ProductPort* port = check.knownPort();
    const std::string product(port ? port->program : "");
    return {port && port->use == PortService::Commands
                ? phrase("{0} appears to be the {1} RPC port, not the gossip port.",
                         check.address.toString(), product)
                : phrase("{0} appears to be a {1} port, but not the gossip port.",
                         check.address.toString(), product),
            formatGossipPortAdvice(check), &check.first()};
}

}  // namespace

Rule makeRpcPortRule() {
    using enum Fact;
    return {
        .code = "rpc-port",
        .severity = Severity::Warning,
        .endpoint = {.requiresAll = {OtherPort},
                     .requiresAny = {Closed, Unresponsive, UnknownProtocol},
                     .excludedBy = {UdpAck, TcpAck, LabelMismatch, LabelNotExpected, Http, Tls,
                                    Dskit},
                     .report = describeNonGossipPort},
    };
}

}  // namespace swimscope::diagnosis
