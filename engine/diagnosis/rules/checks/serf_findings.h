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

/// What Serf's state of an agent lacks that others have: clocks that lag behind, and members that
/// were made to leave and that it still lists as failed.
///
/// News takes its time, so an agent lacks something only when another had it long enough before
/// the agent was asked, and the agent lacked it twice in a row.
class SerfFindings {
public:
    void handleView(const poller::MemberView& view, const apps::SerfPushPull& state);

    void find(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;
    /// Some agent lists it as left: its death in the tables is an operator's will.
    bool wasForcedToLeave(std::string_view node) const;

private:
    /// Serf's Lamport clocks: of members, user events and queries.
    static constexpr std::size_t kClocks = 3;
    /// The furthest that a clock was anywhere, since when, in which answer it was last seen, and
    /// who showed it first.
    struct ClockPeak {
        base::Instant since{};
        std::uint64_t seen = 0;
        std::uint64_t clock = 0;
        std::string agent;
    };
    /// How far behind the furthest clock an agent was when it was asked, and where its own was.
    struct Lag {
        std::uint64_t ticks = 0;
        std::uint64_t clock = 0;
        std::string leader;
    };
    using FirstSeenMap = std::map<std::string, base::Instant, std::less<>>;
    struct Agent {
        base::Instant polledAt{};
        std::size_t views = 0;
        /// In its last answer and in the one before.
        std::array<Lag, kClocks> lags;
        std::array<Lag, kClocks> previousLags;
        /// Members by when they were first seen so: left; and known to Serf, not left, and not
        /// alive in the same answer's table.
        FirstSeenMap left;
        FirstSeenMap failed;
    };

    Lag measureLag(std::size_t clockIndex, std::uint64_t clock, const poller::MemberView& view);
    void findLaggingClocks(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;
    void findStaleMembers(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;
    void findStaleFailed(const ClusterSnapshot& snapshot, const std::string& node,
                         std::vector<Finding>& out) const;
    /// Made to leave, and not yet forgotten by memberlist below Serf.
    void findUnreaped(const ClusterSnapshot& snapshot, std::size_t member,
                      std::vector<Finding>& out) const;
    std::vector<std::string> agentsListingLeft(const ClusterSnapshot& snapshot,
                                               const std::string& node) const;

    std::map<std::string, Agent, std::less<>> m_agents;
    /// Answers so far, of all agents.
    std::uint64_t m_responseCount = 0;
    /// In order of time and of clocks.
    std::array<std::deque<ClockPeak>, kClocks> m_peaks;
};

}  // namespace swimscope::diagnosis
