#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeLocalFirewall(const CheckedEndpoint& check) {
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

void reportLocalFirewall(const RuleContext& context, Reporter& out) {
    const std::vector<std::string>& names = context.evidence.paths.forbiddenNodes;
    out.add("")
        .text(phrase("Firewall on this host blocks traffic to {0}", formatList(names)))
        .evidence(phrase("The operating system rejected outbound traffic: {0}",
                         context.snapshot.reachability().find(names.front())->failure()->reason))
        .advice(
            phrase("Allow outbound TCP and UDP to the gossip port of {0} in this host's firewall. "
                   "The same rules can block a node that runs on this host.",
                   formatList(names)))
        .affected(names);
}

}  // namespace

Rule makeLocalFirewallRule() {
    using enum Fact;
    return {
        .code = "local-firewall",
        .severity = Severity::Critical,
        .kind = RuleKind::Access,
        .explains = {ReportedDead, ReportedSuspect, FetchFailed, NoAck, PingLoss},
        .cluster = {.requiresAll = {SendsForbidden}, .report = reportLocalFirewall},
        .endpoint = {.requiresAll = {Forbidden}, .report = describeLocalFirewall},
        .candidate = {.name = phrase("firewall on this host"),
                      .requiresAny = {ReachedByPeers},
                      .excludedBy = {UdpAck, TcpAck, Answers},
                      .check = phrase("Firewall rules and routes of this host")},
        .detection = Detection::Prompt,
    };
}

}  // namespace swimscope::diagnosis
