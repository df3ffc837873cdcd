#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeUdpBlocked(const poller::EndpointCheckResult& check) {
    const auto& failed = check.unnamedPing.sendError;
    return {!failed ? phrase("The node at {0} responds over TCP but not over UDP.",
                             check.address.toString())
                    : phrase("The node at {0} responds over TCP but not over UDP ({1}).",
                             check.address.toString(), failed->reason),
            phrase("Allow UDP on the same port in both directions. A TCP port forward does not "
                   "carry UDP, so if you use one, polling works but pings do not."),
            &check.first()};
}

}  // namespace

Rule makeUdpBlockedRule() {
    using enum Fact;
    return {
        .code = "udp-blocked",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedSuspect, ReportedDead, NoAck, PingLoss, LinkDown, RepeatedRefutes},
        .endpoint = {.requiresAll = {MemberList, NoAck},
                     .excludedBy = {UdpAck, Forbidden},
                     .report = describeUdpBlocked},
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
