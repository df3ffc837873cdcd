#include "engine/monitor/diagnosis/evidence/recheck.h"

#include <algorithm>

#include "engine/monitor/diagnosis/state/cluster_snapshot.h"

namespace swimscope::diagnosis {

namespace {

/// A conflict is not rechecked if the change needs longer than this to spread, so that a one-time
/// poll does not wait too long.
constexpr base::Duration kMaxRecheckDelay = std::chrono::seconds(10);

}  // namespace

void RecheckRequests::add(base::Instant due) {
    m_latest = std::max(m_latest.value_or(due), due);
}

void RecheckRequests::merge(const RecheckRequests& other) {
    if (other.m_latest) {
        add(*other.m_latest);
    }
}

bool confirmConflict(const ClusterSnapshot& snapshot, std::size_t member, std::size_t responder,
                     const std::vector<std::size_t>& peers, base::Duration timeout,
                     RecheckRequests& rechecks) {
    if (peers.empty()) {
        return false;
    }
    base::Instant reportedAt = base::Instant::max();
    for (const std::size_t peer : peers) {
        reportedAt = std::min(reportedAt, snapshot.reportStartTime(member, peer));
    }
    const base::Instant due =
        std::max(reportedAt, snapshot.reportStartTime(member, responder)) + timeout;
    const auto wasPolledAgain = [&](std::size_t node) {
        return snapshot.view(node).requestedAt >= due;
    };
    const auto confirmingPeers = std::ranges::count_if(peers, wasPolledAgain);
    if (wasPolledAgain(responder) && 2 * confirmingPeers >= std::ssize(peers)) {
        return true;
    }
    if (timeout <= kMaxRecheckDelay) {
        rechecks.add(due);
    }
    return false;
}

}  // namespace swimscope::diagnosis
