#pragma once

/// Diagnosis rules. Each rule adds a hypothesis for every possible cause that the evidence does not
/// rule out. A hypothesis includes the node at fault (the culprit), the evidence and advice.
/// likelihood.cpp defines which symptoms each cause explains.
#include "engine/diagnosis/rules/finding_tracker.h"
#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

/// Findings of the rules that have not moved to the registry yet.
struct Hypotheses {
    void addConfirmed(Finding finding, const std::vector<std::string>& = {}) {
        addStandalone(std::move(finding));
    }
    void addStandalone(Finding finding) { findings.push_back(std::move(finding)); }
    void addCandidate(Finding finding, double = 0) { addStandalone(std::move(finding)); }
    void addCandidate(Finding finding, const std::vector<std::string>&, double = 0) {
        addStandalone(std::move(finding));
    }

    std::vector<Finding> findings;
};

/// Detects network partitions and isolated nodes.
void detectPartitions(const RuleContext& context, Hypotheses& out);
/// Returns true if one side of a partition reports `member` dead and the member has not been polled
/// yet. It may be alive on the other side.
bool isPossiblyPartitioned(const RuleContext& context, std::size_t member);
/// Detects nodes that suspect many live peers.
void detectFalseSuspicions(const RuleContext& context, Hypotheses& out);
/// Detects live nodes that keep suspecting each other while no single node is at fault, which
/// indicates broken links. Returns true if a hypothesis was added.
bool detectMutualSuspicions(const RuleContext& context, Hypotheses& out);

/// Runs all rules.
void runAllRules(const RuleContext& context, Hypotheses& out);

}  // namespace swimscope::diagnosis
