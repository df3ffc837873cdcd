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

/// Detects Serf agents that keep a stale leave intent for a live node. The node returned after a
/// force-leave and never received the intent, so these agents list it as "leaving" forever. Member
/// lists do not show this, but the agents' status Lamport times do. Only a missed intent makes
/// an agent's time for the node higher than the node's own time.
class LeaveIntentChecker {
public:
    void handleView(const poller::MemberView& view, const apps::SerfPushPull& state);
    void collectFindings(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;

private:
    struct Intent {
        std::uint64_t ltime = 0;
        base::Instant since{};
        /// True if the member never received the leave intent: a later poll of the member still
        /// showed a Lamport time below the intent's.
        bool missedByMember = false;
    };

    void recordLamportTime(const std::string& member, std::uint64_t ltime, base::Instant at);

    /// For each Serf agent, the Lamport time of its latest join or leave intent, as reported by the
    /// agent itself.
    std::map<std::string, std::uint64_t, std::less<>> m_selfTimes;
    /// For each member, the highest status Lamport time that any agent reported for it before the
    /// member itself was polled.
    std::map<std::string, Intent, std::less<>> m_reportedTimes;
    /// For each agent, the members whose status Lamport time at that agent is later than the time
    /// that the member reports for itself.
    std::map<std::string, std::map<std::string, Intent>, std::less<>> m_intents;
};

}  // namespace swimscope::diagnosis
