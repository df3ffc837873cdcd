#include <algorithm>
#include <map>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/causes/causes.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

namespace {

/// Reports a partition found by indirect probes between all pairs of nodes. Member lists may not
/// show it, because a node that reaches all groups, such as the local node, relays their gossip.
bool detectPartitionFromProbes(const RuleContext& context, Hypotheses& out) {
    const auto partition =
        std::find_if(context.store.badLinks.begin(), context.store.badLinks.end(),
                     [](const Finding& link) { return link.cause == CauseCode::Partition; });
    if (partition == context.store.badLinks.end()) {
        return false;
    }
    out.addConfirmed(*partition);
    return true;
}

}  // namespace

void runAllRules(const RuleContext& context, Hypotheses& out) {
    // A partition already explains widespread suspicions, so skip the rules for mutual and false
    // suspicions if there is one.
    const bool measured = detectPartitionFromProbes(context, out);
    const bool partition = measured || context.partitions.isPartitioned();
    const bool mutual = !partition && detectMutualSuspicions(context, out);
    if (!mutual && !measured) {
        detectPartitions(context, out);
    }
    if (!partition && !mutual) {
        detectFalseSuspicions(context, out);
    }
    for (const Finding& link : context.store.badLinks) {
        out.addCandidate(link);
    }
}

}  // namespace swimscope::diagnosis
