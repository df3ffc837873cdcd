#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "engine/apps/serf/serf_message.h"
#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/state/cluster_snapshot.h"
#include "engine/poller/member_view.h"

namespace swimscope::diagnosis {

/// Serf agents that hold an order that a living member should leave, which it never heard: it came
/// back after somebody had forced it to, and they call it "leaving" for ever. Tables show nothing
/// of it; the status times of the agents do (apps::hasStaleLeaveIntent).
class StaleLeaveIntents {
public:
    void handleView(const poller::MemberView& view, const apps::SerfPushPull& state);
    void find(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;

private:
    struct Intent {
        std::uint64_t ltime = 0;
        base::Instant since{};
        /// The member was asked since, and had an earlier time: it never heard of the order.
        bool missedByMember = false;
    };

    void recordReportedTime(const std::string& member, std::uint64_t ltime, base::Instant at);

    /// The time that each agent gives for itself.
    std::map<std::string, std::uint64_t, std::less<>> m_selfTimes;
    /// The latest time that anybody gave for a member before it was asked itself.
    std::map<std::string, Intent, std::less<>> m_reportedTimes;
    /// By agent, members for whom it has a later time than they have themselves.
    std::map<std::string, std::map<std::string, Intent>, std::less<>> m_intents;
};

}  // namespace swimscope::diagnosis
