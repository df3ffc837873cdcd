#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportOneWayLinks(const RuleContext& context, Reporter& out) {
    const LinkPattern& links = context.evidence.connectivity.links;
    for (const auto* entry : links.failedLinks) {
        const auto& [names, link] = *entry;
        const LinkResults* failed = link.findOnlyFailedDirection();
        if (!failed || links.touchesFaultyNode(*entry)) {
            continue;
        }
        const auto [from, to] =
            failed == &link.forward ? names : std::pair(names.second, names.first);
        FindingBuilder& finding = out.add(from + ">" + to).culprit(from).culprit(to);
        finding.link({from, to, /*isOneWay=*/true}).sampledAt(link.lastFailure());
        if (link.forward.failures > 0 && link.back.failures > 0) {
            finding.text(phrase("One-way link: packets from {0} to {1} are dropped", from, to))
                .evidence(phrase("One-way tests show that the reverse direction works, but pings "
                                 "fail from both ends because an ack needs both directions"))
                .advice(phrase("Check firewalls and routing from {0} to {1}.", from, to));
        } else {
            finding
                .text(phrase("Asymmetric link: {0} cannot reach {1}, but {1} can reach {0}", from,
                             to))
                .evidence(phrase("Indirect probe from {0} to {1} succeeded", to, from))
                .advice(phrase("Check for a stateful firewall that drops traffic initiated by {0} "
                               "but allows traffic initiated by {1}.",
                               from, to));
        }
    }
}

}  // namespace

Rule makeLinkOneWayRule() {
    using enum Fact;
    return {
        .code = "link-one-way",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, LinkDown, RepeatedRefutes},
        .cluster = {.excludedBy = {AllPathsLossy, GroupsCutOff}, .report = reportOneWayLinks},
        .candidate = {.name = phrase("one-way link"),
                      .requiresAny = {LinkDown},
                      .excludedBy = {PeerLinksFail, GroupsDiverged},
                      .check = phrase("One-way tests of the link")},
        .probes = {Probe::IndirectProbes},
        .retest = checkLinkRetest,
        .clearTime = kSporadicSampleTime,
        .overloadSign = OverloadSign::WithOtherCauses,
        .page = Headline::Page::Connectivity,
    };
}

}  // namespace swimscope::diagnosis
