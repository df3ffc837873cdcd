#include "engine/monitor/diagnosis/status/cluster_status.h"

#include <algorithm>

namespace swimscope::diagnosis {

const MemberStatus* ClusterStatus::find(std::string_view name) const {
    std::size_t low = 0;
    for (std::size_t high = members.size(); low < high;) {
        const std::size_t middle = low + (high - low) / 2;
        if (members[middle].name() < name) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < members.size() && members[low].name() == name ? &members[low] : nullptr;
}

bool ClusterStatus::hasUndecidedCause() const {
    return std::ranges::any_of(findings,
                               [](const Finding& finding) { return !finding.candidates.empty(); });
}

std::vector<poller::MemberViewRef> ClusterStatus::applicationViews() const {
    std::vector<poller::MemberViewRef> views;
    for (std::size_t i = 0; i < matrix.observers().size(); ++i) {
        const MemberStatus* member = find(matrix.observers()[i].text());
        if (matrix.isResponding(i) && !(member && member->runsSwimscope())) {
            views.push_back(matrix.view(i));
        }
    }
    return views;
}

RaftRole ClusterStatus::findRaftRole(std::string_view name) const {
    for (const PoolSummary& pool : pools) {
        for (const RaftSummary& raft : pool.raft) {
            if (!name.empty() && raft.leader == name) {
                return RaftRole::Leader;
            }
            // Without a leader, the list can include servers that were removed.
            if (!raft.leader.empty() && std::ranges::count(raft.peers, name) > 0) {
                return RaftRole::Peer;
            }
        }
    }
    return RaftRole::None;
}

bool ClusterStatus::hasPendingCheck() const {
    return std::ranges::find(checks, Check::State::Pending, &Check::state) != checks.end();
}

ClusterStatusRef markOutdated(const ClusterStatus& status, base::Phrase reason) {
    auto outdated = std::make_shared<ClusterStatus>(status);
    outdated->isPaused = true;
    // Otherwise, the last known node states would be displayed as current.
    outdated->connectionLostSince = status.connectionLostSince.value_or(status.at);
    outdated->headline = {};
    outdated->headline.health = Health::Warning;
    outdated->headline.text = std::move(reason);
    outdated->headline.since = status.at;
    return outdated;
}

}  // namespace swimscope::diagnosis
