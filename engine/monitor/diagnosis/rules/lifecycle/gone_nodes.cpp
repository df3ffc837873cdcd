#include "engine/monitor/diagnosis/rules/lifecycle/gone_nodes.h"

#include "engine/monitor/diagnosis/status/finding_subject.h"

namespace swimscope::diagnosis {

namespace {

/// Returns why the absence of `gone` is a warning, or an empty phrase.
Phrase describeImpactOfGoneNodes(const RuleContext& context,
                                 const std::vector<const NodeEvidence*>& gone) {
    std::vector<std::string> servers;
    for (const NodeEvidence* node : gone) {
        if (node->status.role()->isServer()) {
            servers.emplace_back(node->name());
        }
    }
    if (!servers.empty()) {
        return phrase("Missing servers: {0}", formatList(servers));
    }
    std::size_t remaining = 0;
    for (std::size_t member = 0; member < context.snapshot.memberCount(); ++member) {
        if (isLivePeer(context.snapshot.status(member))) {
            ++remaining;
        }
    }
    const std::size_t total = remaining + gone.size();
    if (3 * gone.size() > total) {
        return phrase("More than a third of the nodes are gone: {0} of {1}", gone.size(), total);
    }
    if (const std::size_t expected = context.store.expectedNodeCount; remaining < expected) {
        return phrase("Too few nodes: {0} alive, {1} expected", remaining, expected);
    }
    return {};
}

}  // namespace

bool isGoneNode(const MemberStatus& status, const Facts& facts) {
    return status.isGoneUnobserved() &&
           !facts.hasAny({Fact::Answers, Fact::IsVisitor, Fact::HasSuccessor});
}

void reportGoneNodes(const RuleContext& context, Reporter& out) {
    std::vector<const NodeEvidence*> gone = context.evidence.nodesWith({Fact::FailureConfirmed});
    std::erase_if(gone,
                  [](const NodeEvidence* node) { return !isGoneNode(node->status, node->facts); });
    if (gone.empty()) {
        return;
    }
    const std::vector<std::string> names = listNames(gone);
    FindingBuilder& finding = out.add(kGoneNodesSubject);
    finding.culprits(names)
        .sinceVerdict(gone.front()->status)
        .text(phrase("Gone while not observed: {0}", formatList(names, 3)))
        .evidence(phrase("Alive when last observed. The member lists no longer show whether a "
                         "leave or a failure followed."))
        .advice(phrase("Check whether {0} should be running. The logs of the remaining nodes "
                       "record whether a leave or a failure occurred.",
                       formatList(names)));
    if (const Phrase impact = describeImpactOfGoneNodes(context, gone); impact.empty()) {
        finding.severity(Severity::Info);
    } else {
        finding.evidence(impact);
    }
    for (const NodeEvidence* node : gone) {
        finding.evidence(node->impact);
    }
}

}  // namespace swimscope::diagnosis
