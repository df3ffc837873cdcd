#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportAddressFamily(const RuleContext& context, Reporter& out) {
    using enum Fact;
    const std::vector<const NodeEvidence*> nodes =
        context.evidence.nodesWith({OtherFamily}, {AddressInvalid, ProcessExited});
    if (nodes.empty()) {
        return;
    }
    const int version = nodes.front()->status.address().ip.isV6() ? 6 : 4;
    const Phrase names = formatList(listNames(nodes));
    FindingBuilder& finding = out.add("");
    if (nodes.front()->facts.hasAny(
            {ReportedDead, ReportedSuspect, Missing, Reaped, RepeatedRefutes})) {
        finding
            .text(phrase("Mixed IP versions: peers cannot reach {0} over IPv{1}", names, version))
            .advice(phrase("Set advertise addresses of one IP version on all nodes, or check that "
                           "every host has IPv{0} connectivity.",
                           version));
    } else {
        finding.text(phrase("No IPv{0} route from this host to {1}", version, names))
            .advice(phrase("Check the IPv{0} connectivity of this host and of the other nodes. If "
                           "they lack it, set advertise addresses of one IP version on all nodes.",
                           version));
    }
    for (const NodeEvidence* node : nodes) {
        finding.culprit(node->name())
            .evidence(
                phrase("{0} advertises {1}", node->name(), node->status.address().toString()));
    }
}

}  // namespace

Rule makeAddressFamilyRule() {
    using enum Fact;
    return {
        .code = "address-family",
        .severity = Severity::Warning,
        .explains = kNoContactSymptoms | Facts{RepeatedRefutes},
        .cluster = {.report = reportAddressFamily},
        .clearTime = kSporadicSampleTime,
    };
}

}  // namespace swimscope::diagnosis
