#include <map>

#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportBootstrapConflict(const ClusterSnapshot& snapshot, const Pool& pool,
                             const ServerSet& set, FindingBuilder& finding) {
    if (set.bootstrapping.size() > 1) {
        for (const std::string& name : set.bootstrapping) {
            finding.culprit(name);
        }
        finding.severity(Severity::Critical)
            .text(phrase("Bootstrap mismatch: several servers in {0} bootstrap alone", set.site))
            .evidence(formatLabeledNames(phrase("In bootstrap mode"), set.bootstrapping))
            .evidence(phrase("Each of these servers can lead a separate Raft cluster"))
            .advice(phrase("Set bootstrap_expect to the number of servers instead of bootstrap "
                           "mode. Separate Raft clusters do not merge, so compare the output of "
                           "this command on each server: {0}",
                           pool.product->traits().servers->raftPeersCommand));
        return;
    }
    std::map<std::string, std::vector<std::string>> byValue;
    for (const std::string& name : set.alive) {
        if (const std::string& expect = findStatus(snapshot, name)->role()->expect;
            !expect.empty()) {
            byValue[expect].push_back(name);
            if (expect != std::to_string(set.expect)) {
                finding.culprit(name);
            }
        }
    }
    for (const auto& [expect, names] : byValue) {
        finding.evidence(phrase("{0}: bootstrap_expect is {1}", formatList(names), expect));
    }
    if (pool.hasNeverElected) {
        finding.severity(Severity::Critical).evidence(phrase("No leader has been announced"));
    }
    finding.affected(set.alive)
        .text(phrase("Bootstrap mismatch: bootstrap_expect differs in {0}", set.site))
        .advice(phrase("Set the same bootstrap_expect on all servers. A new cluster elects no "
                       "leader while the values differ."));
}

void reportBootstrapConflicts(const RuleContext& context, Reporter& out) {
    for (const Pool& pool : context.evidence.pools) {
        for (const ServerSet& set : pool.serverSets) {
            if (set.hasBootstrapConflict) {
                reportBootstrapConflict(context.snapshot, pool, set, out.add(set.key));
            }
        }
    }
}

}  // namespace

Rule makeBootstrapMismatchRule() {
    return {
        .code = "bootstrap-mismatch",
        .severity = Severity::Warning,
        .cluster = {.report = reportBootstrapConflicts},
    };
}

}  // namespace swimscope::diagnosis
