#include <algorithm>
#include <map>

#include "engine/diagnosis/rules/application/outage.h"
#include "engine/diagnosis/rules/application/server_split.h"
#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportMissingQuorum(const ClusterSnapshot& snapshot, const Pool& pool, const ServerSet& set,
                         FindingBuilder& finding) {
    const std::vector<std::string> missing = listMissingServers(set);
    finding.culprits(missing).culprits(set.unjoined).affected(set.untagged).affected(set.alive);
    const std::string& application = pool.summary.application;
    if (set.quorum == ServerSet::Quorum::NeverElected) {
        finding.markStartUnobserved()
            .text(phrase("No quorum in {0}: {1} has never elected a leader", set.site, application))
            .evidence(formatLabeledNames(phrase("Servers alive"), set.alive))
            .evidence(set.expect > 0 ? phrase("Servers expected: {0}", set.expect)
                                     : phrase("No server has bootstrap_expect set"));
        if (!set.unjoined.empty()) {
            finding.evidence(formatLabeledNames(
                phrase("Servers that are running but have not joined"), set.unjoined));
        }
        addQuorumAdvice(
            pool,
            phrase("Check that all expected servers have joined, have the same bootstrap_expect "
                   "and can reach each other's RPC port."),
            finding);
        return;
    }
    if (set.alive.empty()) {
        finding.text(phrase("No quorum in {0}: no {1} server is alive", set.site, application));
    } else {
        finding.text(
            phrase("No quorum in {0}: too few {1} servers are alive", set.site, application));
    }
    dateOutage(snapshot, missing, finding);
    for (Phrase& line : describeServers(pool, set)) {
        finding.evidence(std::move(line));
    }
    addQuorumAdvice(
        pool,
        phrase("Check that the missing servers are running, have their data directories and can "
               "reach their peers. Do not run force-leave, because only a leader can remove a "
               "server from Raft."),
        finding);
}

void reportSplitServers(const RuleContext& context, const Pool& pool, const ServerSet& set,
                        Reporter& out) {
    const ServerSplit split(context, pool, set);
    if (split.isSplit() && split.majority().empty()) {
        split.describe(out.add(set.key).text(
            phrase("No quorum in {0}: no group has a majority of the servers", set.site)));
    }
}

void reportQuorumLoss(const RuleContext& context, Reporter& out) {
    for (const Pool& pool : context.evidence.pools) {
        for (const ServerSet& set : pool.serverSets) {
            if (set.quorum == ServerSet::Quorum::Lost ||
                (set.quorum == ServerSet::Quorum::NeverElected && !set.hasBootstrapConflict)) {
                reportMissingQuorum(context.snapshot, pool, set, out.add(set.key));
            } else if (context.evidence.cluster.has(Fact::PoolPartitioned)) {
                reportSplitServers(context, pool, set, out);
            }
        }
    }
}

}  // namespace

Rule makeNoQuorumRule() {
    return {
        .code = "no-quorum",
        .severity = Severity::Critical,
        .kind = RuleKind::Outage,
        .cluster = {.report = reportQuorumLoss},
        .detection = Detection::Prompt,
    };
}

}  // namespace swimscope::diagnosis
