#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportForeignAgents(const RuleContext& context, Reporter& out) {
    for (const ForeignAgent& agent : context.evidence.foreignAgents) {
        FindingBuilder& finding = out.add(agent.node).culprit(agent.node);
        const ProductTraits& traits = agent.product->traits();
        if (traits.servers->hasRegions) {
            finding
                .text(phrase("Region mismatch: {0} is in {1}, not {2}", agent.node, agent.site,
                             agent.expectedSite))
                .evidence(phrase(
                    "Each region has too few servers, and their total equals bootstrap_expect"))
                .advice(phrase("Set the region of {0} to {1}.", agent.node, agent.expectedSite));
        } else {
            finding
                .text(phrase("Datacenter mismatch: {0} is in {1}, not {2}", agent.node, agent.site,
                             agent.expectedSite))
                .evidence(phrase("{0} agents reject a LAN peer whose dc tag differs from their own",
                                 traits.name))
                .advice(phrase("Set the datacenter of {0} to {1}. If {2} is intended, join the "
                               "agent to the servers of that datacenter.",
                               agent.node, agent.expectedSite, agent.site));
        }
    }
}

}  // namespace

Rule makeDatacenterMismatchRule() {
    using enum Fact;
    return {
        .code = "datacenter-mismatch",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, LinkDown},
        .cluster = {.report = reportForeignAgents},
        .effect = NodeEffect::Disputes,
    };
}

}  // namespace swimscope::diagnosis
