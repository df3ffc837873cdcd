#include "engine/diagnosis/findings/finding_context.h"

#include <algorithm>

#include "engine/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {

base::Duration FindingContext::findStartMargin(const Finding& finding) const {
    const base::Instant since = finding.since;
    // This host's access fails when the gap begins.
    if (isAccessFault(finding.cause)) {
        const base::Duration margin = periods.findStartMargin(since, {});
        return margin == kUnboundedMargin ? margin : base::Duration();
    }
    const bool isPrompt = findRule(finding.cause).detection == Detection::Prompt;
    const auto nodeCount =
        static_cast<std::int64_t>(conditions.observations().snapshot.memberCount());
    const base::Duration detectionTime =
        isPrompt ? kCheckDuration : kSamplingTime + nodeCount * kSamplingTimePerNode;
    if (!periods.isAfterGap(since, detectionTime)) {
        if (finding.startMargin == kUnboundedMargin) {
            return kUnboundedMargin;
        }
        const auto wasObserved = [&](const std::string& node) {
            return conditions.wasSeenToFail(node, since);
        };
        if (isPrompt && !finding.nodes.empty() && std::ranges::all_of(finding.nodes, wasObserved)) {
            return {};
        }
    }
    return periods.findStartMargin(since, detectionTime);
}

}  // namespace swimscope::diagnosis
