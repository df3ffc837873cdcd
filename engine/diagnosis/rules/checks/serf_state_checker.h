#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "engine/apps/serf/serf_message.h"
#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/state/cluster_snapshot.h"
#include "engine/poller/member_view.h"

namespace swimscope::diagnosis {

/// Detects Serf agents with outdated state: lagging Lamport clocks, and force-left nodes that an
/// agent still lists as failed.
///
/// Gossip takes time, so an agent is reported only if another agent had the update well before the
/// poll and the agent lacked it in two consecutive polls.
class SerfStateChecker {
public:
    void handleView(const poller::MemberView& view, const apps::SerfPushPull& state);

    void collectFindings(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;
    /// Returns true if some agent lists `node` as left. If memberlist marks such a node dead, an
    /// operator removed it on purpose.
    bool wasForcedToLeave(std::string_view node) const;

private:
    /// Number of Serf Lamport clocks: member, user event and query.
    static constexpr std::size_t kClocks = 3;
    /// The highest value of a Lamport clock on any agent. `since` is when the value was reached,
    /// and `agent` is the first agent that reported it. `seen` is the value of m_responseCount at
    /// the last response that confirmed it.
    struct LamportClockPeak {
        base::Instant since{};
        std::uint64_t seen = 0;
        std::uint64_t clock = 0;
        std::string agent;
    };
    /// The lag of one agent's clock at the time of a poll. `ticks` is the distance to the highest
    /// value on any agent. `clock` is the agent's own value.
    struct ClockLag {
        std::uint64_t ticks = 0;
        std::uint64_t clock = 0;
        std::string leader;
    };
    using FirstSeenMap = std::map<std::string, base::Instant, std::less<>>;
    struct Agent {
        base::Instant polledAt{};
        std::size_t views = 0;
        /// The lags in the latest and in the previous response.
        std::array<ClockLag, kClocks> lags;
        std::array<ClockLag, kClocks> previousLags;
        /// When each member was first seen as left or as failed. Failed means known to Serf, not
        /// left, and not live in the agent's member list.
        FirstSeenMap left;
        FirstSeenMap failed;
    };

    ClockLag measureLag(std::size_t clockIndex, std::uint64_t clock,
                        const poller::MemberView& view);
    void detectLaggingClocks(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;
    void detectStaleMembers(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;
    void detectStaleFailedEntry(const ClusterSnapshot& snapshot, const std::string& node,
                                std::vector<Finding>& out) const;
    /// Reports a force-left node that memberlist has not reaped yet.
    void detectUnreapedEntry(const ClusterSnapshot& snapshot, std::size_t member,
                             std::vector<Finding>& out) const;
    std::vector<std::string> findLeaveReporters(const ClusterSnapshot& snapshot,
                                                const std::string& node) const;

    std::map<std::string, Agent, std::less<>> m_agents;
    /// Total number of responses from all agents.
    std::uint64_t m_responseCount = 0;
    /// For each clock, its peaks in ascending order of time and value.
    std::array<std::deque<LamportClockPeak>, kClocks> m_peaks;
};

}  // namespace swimscope::diagnosis
