#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportChangedNodeId(const RuleContext&, const NodeEvidence& node, FindingBuilder& finding) {
    const MemberHistory& history = *node.status.history();
    // A graceful leave removes the old ID from the catalog and from Raft.
    if (!history.absences.empty() && history.absences.back().graceful) {
        finding.severity(Severity::Info);
    }
    finding.since(history.nodeIdChangedAt)
        .text(phrase("Node ID changed: {0}", node.name()))
        .evidence(phrase("The ID was {0} and is now {1}", history.previousNodeId,
                         node.status.role()->nodeId))
        .evidence(node.status.role()->isServer()
                      ? phrase("The ID is the server's Raft identity, so it is now a new server")
                      : phrase("The catalog may reject the name while it belongs to the old ID"))
        .advice(phrase("Check that the data directory of {0} is persistent and that no other host "
                       "uses this node name.",
                       node.name()));
}

}  // namespace

Rule makeNodeIdChangedRule() {
    using enum Fact;
    return {
        .code = "node-id-changed",
        .severity = Severity::Warning,
        .node = {.requiresAll = {NodeIdReplaced}, .report = reportChangedNodeId},
        .detection = Detection::Prompt,
    };
}

}  // namespace swimscope::diagnosis
