#include <algorithm>

#include "engine/monitor/diagnosis/rules/rule.h"
#include "engine/node/swim/membership/transition.h"

namespace swimscope::diagnosis {

namespace {

/// Reports a running node that peers mark dead at an incarnation higher than its own. The node has
/// not received the suspicion, so it never raises its incarnation to refute it.
void reportStaleIncarnation(const ClusterSnapshot& snapshot, const NodeEvidence& node,
                            Reporter& out) {
    const auto self = snapshot.findResponder(node.name());
    const ObserversByState sides = snapshot.observersByState(node.member);
    if (!self || !sides.selfRow) {
        return;
    }
    std::vector<std::string> reporters;
    std::uint32_t incarnation = 0;
    for (const std::size_t peer : sides.dead) {
        const std::uint32_t reported = snapshot.row(node.member, peer)->incarnation;
        if (reported <= sides.selfRow->incarnation) {
            continue;
        }
        if (confirmConflict(snapshot, node.member, peer, {*self}, snapshot.gossipPropagationTime(),
                            out.rechecks())) {
            reporters.push_back(snapshot.responderName(peer));
            incarnation = std::max(incarnation, reported);
        }
    }
    if (reporters.empty()) {
        return;
    }
    const std::string_view name = node.name();
    out.add(name)
        .culprit(name)
        .affected(reporters)
        .text(phrase("Stale incarnation: {0} is running but is marked dead", name))
        .evidence(phrase("The node is marked dead at incarnation {0} but is still at incarnation "
                         "{1}, so it never received the suspicion",
                         incarnation, sides.selfRow->incarnation))
        .advice(
            incarnation == swim::kMaxIncarnation
                ? phrase("Restart {0} after its peers have reaped it, which takes about a minute. "
                         "The node cannot refute because the incarnation is at its maximum.",
                         name)
                : phrase("Rejoin {0} through {1}, so that the node receives its dead entry and "
                         "refutes it.",
                         name, reporters.front()));
}

void reportStaleIncarnations(const RuleContext& context, Reporter& out) {
    using enum Fact;
    for (const NodeEvidence* node : context.evidence.nodesWith(
             {ReportedDead, Answers},
             {Rejoining, Restarted, AddressRejected, AddressContested, AddressInvalid,
              RespondsElsewhere, MinorityKey, PeerLinksFail})) {
        reportStaleIncarnation(context.snapshot, *node, out);
    }
}

}  // namespace

Rule makeStaleIncarnationRule() {
    using enum Fact;
    return {
        .code = "stale-incarnation",
        .severity = Severity::Warning,
        .explains = {ReportedDead, ReportedSuspect, Missing},
        .cluster = {.excludedBy = {GroupsDiverged}, .report = reportStaleIncarnations},
        .probes = {Probe::Poll},
        .page = Headline::Page::MemberViews,
    };
}

}  // namespace swimscope::diagnosis
