#include "engine/monitor/diagnosis/findings/finding_context.h"

#include <algorithm>

#include "engine/monitor/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {

base::Duration FindingContext::findStartMargin(const Finding& finding) const {
    const base::Instant since = finding.since;
    // This host's access fails when the gap begins.
    if (isAccessFault(finding.cause)) {
        const base::Duration margin = periods.findStartMargin(since, {});
        return margin == kUnboundedMargin ? margin : base::Duration();
    }
    const auto wasObserved = [&](const std::string& node) {
        return conditions.wasSeenToFail(node, since);
    };
    const bool wereSeenToFail =
        !finding.nodes.empty() && std::ranges::all_of(finding.nodes, wasObserved);
    // Even a sampled symptom dates the failure of a node that had responded until then.
    const bool isPrompt = findRule(finding.cause).detection == Detection::Prompt ||
                          (isSymptom(finding.cause) && wereSeenToFail);
    const auto nodeCount =
        static_cast<std::int64_t>(conditions.observations().snapshot.memberCount());
    const base::Duration detectionTime =
        isPrompt ? kCheckDuration : kSamplingTime + nodeCount * kSamplingTimePerNode;
    if (!periods.isAfterGap(since, detectionTime)) {
        if (finding.startMargin == kUnboundedMargin) {
            return kUnboundedMargin;
        }
        if (isPrompt && wereSeenToFail) {
            return {};
        }
    }
    return periods.findStartMargin(since, detectionTime);
}

}  // namespace swimscope::diagnosis
