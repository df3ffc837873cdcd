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
        return !snapshot.isPersistentConflict(node.member, peer, majority, timeout);
    });
    if (stale.empty()) {
        return nullptr;
    }
    FindingBuilder& finding = out.add(node.name()).culprit(node.name());
    for (const std::size_t peer : stale) {
        finding.node(snapshot.responderName(peer))
            .evidence(formatReport(snapshot.responderName(peer), *snapshot.row(node.member, peer)));
    }
    return &finding;
}

/// Reports a node that a minority still lists as alive although it is gone for the majority.
void reportStaleAliveEntry(const ClusterSnapshot& snapshot, const NodeEvidence& node,
                           const ObserversByState& sides, Reporter& out) {
    const Responders down = concatenate(sides.dead, sides.left);
    Responders stale = concatenate(sides.alive, sides.suspect);
    const base::Duration timeout = sides.absent.size() > down.size()
                                       ? estimateAntiEntropyTime(snapshot.memberCount())
                                       : snapshot.gossipPropagationTime();
    FindingBuilder* finding =
        addStaleEntry(snapshot, node, stale, concatenate(down, sides.absent), timeout, out);
    if (!finding) {
        return;
    }
    const Phrase names = formatList(snapshot.responderNames(stale));
    finding->text(phrase("Stale entry: {0} is still listed as alive by {1}", node.name(), names))
        .evidence(phrase("Other member views: {0} dead, {1} left, {2} not listed",
                         sides.dead.size(), sides.left.size(), sides.absent.size()))
        .evidence(phrase("A push/pull can revive the entry on nodes that have reaped it"))
        .advice(phrase("Check why gossip does not reach {0}. Removing {1} on other nodes has no "
                       "lasting effect while any node lists it as alive.",
                       names, node.name()));
}

/// Reports a dead entry that only a minority has not reaped.
void reportUnreapedEntry(const ClusterSnapshot& snapshot, const NodeEvidence& node,
                         const ObserversByState& sides, Reporter& out) {
    Responders stale = concatenate(sides.dead, sides.left);
    const base::Duration timeout =
        kDeadEntryRetention + kReapTimePerMember * static_cast<int>(snapshot.memberCount());
    if (FindingBuilder* finding =
            addStaleEntry(snapshot, node, stale, sides.absent, timeout, out)) {
        finding->severity(Severity::Info)
            .text(phrase("Stale entry: {0} was not reaped by {1}", node.name(),
                         formatList(snapshot.responderNames(stale))))
            .evidence(phrase("Peers never add a node that is already dead to their member lists, "
                             "so this entry cannot spread"))
            .advice(phrase("No action is needed. Reaping may be delayed by a probe round that "
                           "never completes."));
    }
}

void reportStaleMembers(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    for (const NodeEvidence* node :
         context.evidence.nodesWith({}, {Fact::Answers, Fact::IsSwimscope})) {
        const Tally tally = snapshot.matrix().tally(node->member);
        // A node that has never been contacted may be running and reachable for the minority only.
        const bool isGone =
            node->facts.has(Fact::ProcessExited) || node->status.verdict() == Verdict::Left;
        if (!isGone || tally.listedCount() == 0 || tally.alive == tally.total()) {
            continue;
        }
        const ObserversByState sides = snapshot.observersByState(node->member);
        if (tally.liveCount() > 0) {
            reportStaleAliveEntry(snapshot, *node, sides, out);
        } else if (node->status.verdict() == Verdict::Left) {
            reportUnreapedEntry(snapshot, *node, sides, out);
        }
    }
}

}  // namespace

Rule makeStaleMemberRule() {
    using enum Fact;
    return {
        .code = "stale-member",
        .severity = Severity::Warning,
        .explains = kOutageSymptoms,
        .cluster = {.excludedBy = {RecentlyDiverged}, .report = reportStaleMembers},
        .page = Headline::Page::MemberViews,
    };
}

}  // namespace swimscope::diagnosis
