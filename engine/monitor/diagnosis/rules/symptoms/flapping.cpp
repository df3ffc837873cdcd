#include "engine/monitor/diagnosis/state/flapping.h"

#include <functional>
#include <map>

#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// Reports one finding for all flapping nodes. A node that is cut off at times suspects its peers,
/// so they refute too. The node that recovers most often is listed first.
void reportFlappingNodes(const RuleContext& context, Reporter& out) {
    std::multimap<std::int64_t, const Symptom*, std::greater<>> byRecoveries;
    for (const Symptom* symptom : context.unexplained) {
        if (symptom->kind == Fact::RepeatedRefutes) {
            byRecoveries.emplace(countRecoveries(*findStatus(context.snapshot, symptom->node),
                                                 context.snapshot.now()),
                                 symptom);
        }
    }
    if (byRecoveries.empty()) {
        return;
    }
    const std::int64_t most = byRecoveries.begin()->first;
    const std::string& worst = byRecoveries.begin()->second->node;
    const bool standsOut =
        !context.evidence.cluster.has(Fact::MutualSuspicions) &&
        std::all_of(std::next(byRecoveries.begin()), byRecoveries.end(), [&](const auto& entry) {
            return most >= 2 * entry.first || entry.second->other == worst;
        });
    FindingBuilder& finding = out.add("");
    if (standsOut) {
        finding.text(phrase("Node flapping: {0} (repeatedly suspected, refutes each time)", worst));
        if (context.evidence.factsOf(context.snapshot, worst).has(Fact::FetchFailed)) {
            finding.advice(
                phrase("Check that the firewall of {0} admits all peers. The node is "
                       "running, but this host cannot poll it either.",
                       worst));
        }
        finding.advice(
            phrase("Check the load on {0} and the network between that node and its peers. Probes "
                   "are lost, or their acks arrive after the probe timeout.",
                   worst));
    } else {
        // Clean paths from this host do not exclude loss between the nodes.
        finding.text(phrase("Several nodes flapping (repeated suspicions and refutations)"))
            .advice(phrase("Check the network of {0} and the other flapping nodes for packet loss "
                           "and short outages, and check for load that affects all of them.",
                           worst))
            .candidate({CauseCode::PacketLoss, phrase("Indirect probes between all groups")});
    }
    for (const auto& [recoveries, symptom] : byRecoveries) {
        if (standsOut && symptom->node != worst) {
            finding.affected(symptom->node);
        } else {
            const MemberStatus& status = *findStatus(context.snapshot, symptom->node);
            finding.culprit(symptom->node)
                .events(listRecoveries(status, context.snapshot.now(), base::Instant::min()));
        }
    }
}

}  // namespace

Rule makeFlappingRule() {
    using enum Fact;
    return {
        .code = "flapping",
        .severity = Severity::Warning,
        .kind = RuleKind::Symptom,
        .explains = {ReportedDead, ReportedSuspect, Missing, NoAck, PingLoss, LinkDown,
                     RepeatedRefutes},
        .cluster = {.report = reportFlappingNodes},
        .probes = {Probe::Poll, Probe::PingSeries, Probe::IndirectProbes},
        .fireTime = kAfterEffectTime,
        .clearTime = kSporadicSampleTime,
        .overloadSign = OverloadSign::WithOtherCauses,
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
