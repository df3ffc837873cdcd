#include "engine/monitor/diagnosis/rules/application/outage.h"

#include <algorithm>

namespace swimscope::diagnosis {

void dateOutage(const ClusterSnapshot& snapshot, const std::vector<std::string>& failedNodes,
                FindingBuilder& finding) {
    base::Instant last{};
    for (const std::string& name : failedNodes) {
        const MemberStatus* node = findStatus(snapshot, name);
        if (node && node->history()->currentAbsence) {
            last = std::max(last, node->history()->currentAbsence->from);
        } else if (node && node->verdict() != Verdict::Alive) {
            last = std::max(last, node->history()->failedAt.value_or(node->verdictSince()));
        } else {
            return;
        }
    }
    finding.since(last);
}

}  // namespace swimscope::diagnosis
