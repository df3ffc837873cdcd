#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

using Responders = std::vector<std::size_t>;

Responders concatenate(Responders first, const Responders& second) {
    first.insert(first.end(), second.begin(), second.end());
    return first;
}

/// Starts the finding with the `stale` responders that persistently disagree with the `majority`.
/// Returns null if there are none.
FindingBuilder* addStaleEntry(const ClusterSnapshot& snapshot, const NodeEvidence& node,
                              Responders& stale, const Responders& majority, base::Duration timeout,
                              Reporter& out) {
    if (majority.size() <= stale.size()) {
        return nullptr;
    }
    std::erase_if(stale, [&](std::size_t peer) {
        return !confirmConflict(snapshot, node.member, peer, majority, timeout, out.rechecks());
    });
    if (stale.empty()) {
        return nullptr;
    }
    FindingBuilder& finding = out.add(node.name()).culprit(node.name());
    for (const std::size_t peer : stale) {
        finding.affected(snapshot.responderName(peer))
            .evidence(formatReport(snapshot.responderName(peer), *snapshot.row(node.member, peer)));
    }
    return &finding;
}

/// Reports a node that a minority still lists as alive although it is gone for the majority.
void reportStaleAliveEntry(const RuleContext& context, const NodeEvidence& node,
                           const ObserversByState& sides, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const Responders down = concatenate(sides.dead, sides.left);
    Responders stale = concatenate(sides.alive, sides.suspect);
    std::erase_if(stale, [&](std::size_t peer) {
        return context.isExcludedFromGossip(snapshot.responderName(peer));
    });
    // A peer that missed the gossip soon detects the failure with its own probes.
    const base::Duration detectionTime = snapshot.isOneShot() ? base::Duration() : kRejoinTime;
    const base::Duration timeout = sides.absent.size() > down.size()
                                       ? estimateAntiEntropyTime(snapshot.memberCount())
                                       : snapshot.gossipPropagationTime() + detectionTime;
    FindingBuilder* finding =
        addStaleEntry(snapshot, node, stale, concatenate(down, sides.absent), timeout, out);
    if (!finding) {
        return;
    }
    const Phrase names = formatList(snapshot.responderNames(stale));
    finding->since(node.status.verdictSince())
        .routineFor(estimateAntiEntropyTime(snapshot.memberCount()))
        .text(phrase("Stale entry: {0} is still listed as alive by {1}", node.name(), names))
        .evidence(phrase("Other member views: {0} dead, {1} left, {2} not listed",
                         sides.dead.size(), sides.left.size(), sides.absent.size()))
        .evidence(phrase("A push/pull can revive the entry on nodes that have reaped it"))
        .advice(phrase("Check why gossip does not reach {0}. Removing {1} on other nodes has no "
                       "lasting effect while any node lists it as alive.",
                       names, node.name()));
}

void reportStaleMembers(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    reportProductFindings(context, out);
    for (const NodeEvidence* node :
         context.evidence.nodesWith({}, {Fact::Answers, Fact::IsSwimscope})) {
        const Tally tally = snapshot.matrix().tally(node->member);
        // A node that has never been contacted may be running and reachable for the minority only.
        const bool isGone =
            node->facts.has(Fact::ProcessExited) || node->status.verdict() == Verdict::Left;
        if (isGone && tally.liveCount() > 0 && tally.alive < tally.total()) {
            reportStaleAliveEntry(context, *node, snapshot.observersByState(node->member), out);
        }
    }
}

}  // namespace

Rule makeStaleMemberRule() {
    using enum Fact;
    return {
        .code = "stale-member",
        .severity = Severity::Warning,
        .explains = kNoContactSymptoms,
        .cluster = {.excludedBy = {RecentlyDiverged}, .report = reportStaleMembers},
        .effect = NodeEffect::Silence,
        .page = Headline::Page::MemberViews,
    };
}

}  // namespace swimscope::diagnosis
