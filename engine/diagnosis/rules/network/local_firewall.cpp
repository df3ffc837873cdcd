#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeLocalFirewall(const poller::EndpointCheckResult& check) {
    const bool table = check.first().reply == poller::CheckReply::MemberList;
    return {
        table
            ? phrase("The firewall on this host blocks UDP packets to {0}.",
                     check.address.toString())
            : phrase("The firewall on this host blocks traffic to {0}.", check.address.toString()),
        phrase("Allow outbound TCP and UDP to this port. To list the current rules, run 'nft list "
               "ruleset' or 'iptables -L OUTPUT'."),
        &check.first()};
}

}  // namespace

Rule makeLocalFirewallRule() {
    using enum Fact;
    return {
        .code = "local-firewall",
        .severity = Severity::Critical,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, FetchFailed, NoAck, PingLoss},
        .endpoint = {.requiresAll = {Forbidden}, .report = describeLocalFirewall},
    };
}

}  // namespace swimscope::diagnosis
