#include "engine/diagnosis/rules/checks/serf_state_checker.h"

#include <algorithm>
#include <utility>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

namespace {

/// A recorded peak of a Serf Lamport clock is discarded if no agent has reported it for this many
/// poll rounds. The clocks reset when the whole cluster restarts, so an old peak would make every
/// agent appear to lag.
constexpr std::uint64_t kClockRounds = 4;
/// Minimum time between two recorded clock peaks, and maximum number of peaks kept per clock. A
/// peak is the highest value of the clock on any agent at that time.
constexpr base::Duration kClockStep = std::chrono::milliseconds(250);
constexpr std::size_t kClockSteps = 64;
/// Minimum number of ticks by which an agent's Lamport clock must lag to be reported. A smaller lag
/// is normal, because gossip may lose a few events until the next push/pull.
constexpr std::uint64_t kClockLag = 16;

}  // namespace

void SerfStateChecker::handleView(const poller::MemberView& view, const apps::SerfPushPull& state) {
    if (m_agents.size() >= kMaxTracked && m_agents.count(view.observer) == 0) {
        return;
    }
    Agent& agent = m_agents[view.observer];
    ++agent.views;
    ++m_responseCount;
    agent.polledAt = view.requestedAt;
    agent.previousLags = std::move(agent.lags);
    agent.lags = {measureLag(0, state.ltime, view), measureLag(1, state.eventLTime, view),
                  measureLag(2, state.queryLTime, view)};
    const auto keep = [&view](const FirstSeenMap& before, FirstSeenMap& after,
                              const std::string& name) {
        const auto known = before.find(name);
        if (after.size() < kMaxStateRecords) {
            after.emplace(name, known == before.end() ? view.receivedAt : known->second);
        }
    };
    FirstSeenMap left;
    for (const std::string& name : state.leftMembers) {
        keep(agent.left, left, name);
    }
    FirstSeenMap failed;
    for (const auto& [name, ltime] : state.statusLTimes) {
        const poller::ViewRow* row = view.find(name);
        const bool present = row && wire::isLiveState(row->state);
        if (!present && left.count(name) == 0) {
            keep(agent.failed, failed, name);
        }
    }
    agent.left = std::move(left);
    agent.failed = std::move(failed);
}

void SerfStateChecker::collectFindings(const ClusterSnapshot& snapshot,
                                       std::vector<Finding>& out) const {
    detectLaggingClocks(snapshot, out);
    detectStaleMembers(snapshot, out);
}

/// Records the agent's clock value and returns how far the agent lags behind. The lag is measured
/// against the highest clock value that is old enough to have reached the agent by gossip before
/// the poll.
SerfStateChecker::ClockLag SerfStateChecker::measureLag(std::size_t clockIndex, std::uint64_t clock,
                                                        const poller::MemberView& view) {
    std::deque<LamportClockPeak>& peaks = m_peaks[clockIndex];
    const base::Instant reportedAt =
        view.requestedAt - estimateGossipPropagationTime(view.rows.size());
    const auto known = std::find_if(
        peaks.rbegin(), peaks.rend(),
        [reportedAt](const LamportClockPeak& entry) { return entry.since <= reportedAt; });
    ClockLag lag{0, clock, {}};
    if (known != peaks.rend() && known->clock > clock) {
        lag.ticks = known->clock - clock;
        lag.leader = known->agent;
    }
    // Drop the highest recorded clock values if no agent has reported them recently, because
    // Lamport clocks reset when the whole cluster restarts.
    while (!peaks.empty() && peaks.back().seen + kClockRounds * m_agents.size() < m_responseCount) {
        peaks.pop_back();
    }
    if (peaks.size() > 1 && peaks.back().clock < clock &&
        view.receivedAt < peaks.back().since + kClockStep) {
        peaks.back() = {peaks.back().since, m_responseCount, clock, view.observer};
    } else if (peaks.empty() || peaks.back().clock < clock) {
        peaks.push_back({view.receivedAt, m_responseCount, clock, view.observer});
    } else if (const auto confirmed = std::find_if(
                   peaks.rbegin(), peaks.rend(),
                   [clock](const LamportClockPeak& entry) { return entry.clock <= clock; });
               confirmed != peaks.rend()) {
        confirmed->seen = m_responseCount;
    }
    if (peaks.size() > kClockSteps) {
        peaks.pop_front();
    }
    return lag;
}

void SerfStateChecker::detectLaggingClocks(const ClusterSnapshot& snapshot,
                                           std::vector<Finding>& out) const {
    struct ClockDescription {
        const char* name;
        /// Message template that takes the agent, its lag and the leading agent.
        base::Template<3> lags;
    };
    constexpr ClockDescription kClockKinds[kClocks] = {
        {"member",
         base::Template<3>("Missed joins and leaves: {0} (member clock is {1} behind {2})")},
        {"event", base::Template<3>("Missed user events: {0} (event clock is {1} behind {2})")},
        {"query", base::Template<3>("Missed queries: {0} (query clock is {1} behind {2})")}};
    // Find the highest current value of each Lamport clock. A recorded maximum above that value
    // dates from before a cluster restart and must not count as lag.
    std::array<std::uint64_t, kClocks> newest{};
    for (const auto& [name, agent] : m_agents) {
        for (std::size_t clockIndex = 0; snapshot.findResponder(name) && clockIndex < kClocks;
             ++clockIndex) {
            newest[clockIndex] = std::max(newest[clockIndex], agent.lags[clockIndex].clock);
        }
    }
    for (const auto& [name, agent] : m_agents) {
        if (agent.views < 2 || !snapshot.findResponder(name)) {
            continue;
        }
        for (std::size_t clockIndex = 0; clockIndex < kClocks; ++clockIndex) {
            const ClockDescription& kind = kClockKinds[clockIndex];
            const ClockLag& lag =
                agent.lags[clockIndex].ticks <= agent.previousLags[clockIndex].ticks
                    ? agent.lags[clockIndex]
                    : agent.previousLags[clockIndex];
            if (lag.ticks < kClockLag ||
                newest[clockIndex] < agent.lags[clockIndex].clock + kClockLag) {
                continue;
            }
            FindingBuilder finding(CauseCode::StateDiverged, Severity::Warning,
                                   name + "|" + kind.name);
            finding.text(phrase(kind.lags, name, lag.ticks, lag.leader))
                .evidence(phrase(
                    "The agent's Lamport clock is at {0} and was behind in the last two polls",
                    agent.lags[clockIndex].clock))
                .advice(phrase("Check that {0} is receiving gossip. Without gossip, the agent is "
                               "updated only by occasional push/pull syncs.",
                               name))
                .node(name);
            out.push_back(finding.build());
        }
    }
}

void SerfStateChecker::detectStaleMembers(const ClusterSnapshot& snapshot,
                                          std::vector<Finding>& out) const {
    FirstSeenMap names;
    for (const auto& entry : m_agents) {
        names.insert(entry.second.failed.begin(), entry.second.failed.end());
    }
    for (const auto& entry : names) {
        detectStaleFailedEntry(snapshot, entry.first, out);
    }
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const std::string_view node = snapshot.matrix().members()[member];
        if (names.count(node) == 0 && wasForcedToLeave(node)) {
            detectUnreapedEntry(snapshot, member, out);
        }
    }
}

bool SerfStateChecker::wasForcedToLeave(std::string_view node) const {
    return std::any_of(m_agents.begin(), m_agents.end(), [&](const auto& entry) {
        return entry.second.left.find(node) != entry.second.left.end();
    });
}

std::vector<std::string> SerfStateChecker::findLeaveReporters(const ClusterSnapshot& snapshot,
                                                              const std::string& node) const {
    std::vector<std::string> names;
    for (const auto& [name, agent] : m_agents) {
        if (agent.left.count(node) != 0 && snapshot.findResponder(name)) {
            names.push_back(name);
        }
    }
    return names;
}

void SerfStateChecker::detectUnreapedEntry(const ClusterSnapshot& snapshot, std::size_t member,
                                           std::vector<Finding>& out) const {
    const std::string_view node = snapshot.matrix().members()[member];
    const ObserversByState sides = snapshot.observersByState(member);
    if (sides.dead.empty() || sides.liveCount() > 0 || sides.selfRow) {
        return;
    }
    const std::vector<std::string> reporters = snapshot.responderNames(sides.dead);
    FindingBuilder finding(CauseCode::StaleMember, Severity::Info, node);
    finding.text(plural(reporters.size(),
                        "Stale entry: {0} was forced to leave, but {1} lists it as dead",
                        "Stale entry: {0} was forced to leave, but {1} list it as dead", node,
                        formatList(reporters)));
    for (const std::size_t reporter : sides.dead) {
        finding.evidence(
            formatReport(snapshot.responderName(reporter), *snapshot.row(member, reporter)));
    }
    finding
        .evidence(formatLabeledNames(phrase("Listed as left by"),
                                     findLeaveReporters(snapshot, std::string(node))))
        .evidence(phrase("No node lists the entry as alive, so it cannot be revived"))
        .advice(phrase("No action is needed. Dead entries are reaped after 30 to 60 seconds."))
        .node(node)
        .nodes(reporters);
    out.push_back(finding.build());
}

void SerfStateChecker::detectStaleFailedEntry(const ClusterSnapshot& snapshot,
                                              const std::string& node,
                                              std::vector<Finding>& out) const {
    std::vector<std::string> reporters;
    const std::vector<std::string> departed = findLeaveReporters(snapshot, node);
    base::Instant reportedAt = base::Instant::max();
    for (const std::string& name : departed) {
        reportedAt = std::min(reportedAt, m_agents.find(name)->second.left.find(node)->second);
    }
    for (const auto& [name, agent] : m_agents) {
        const auto failed = agent.failed.find(node);
        if (failed == agent.failed.end() || !snapshot.findResponder(name) || departed.empty()) {
            continue;
        }
        const base::Instant due =
            std::max(reportedAt, failed->second) + snapshot.gossipPropagationTime();
        if (agent.views > 1 && agent.polledAt >= due) {
            reporters.push_back(name);
        } else {
            snapshot.requestRecheck(due);
        }
    }
    if (reporters.empty() || departed.size() < reporters.size()) {
        return;
    }
    FindingBuilder finding(CauseCode::StaleMember, Severity::Warning, node);
    finding
        .text(plural(reporters.size(),
                     "Stale entry: {0} has left, but {1} still lists it as failed",
                     "Stale entry: {0} has left, but {1} still list it as failed", node,
                     formatList(reporters)))
        .evidence(formatLabeledNames(phrase("Listed as left by"), departed))
        .evidence(plural(reporters.size(),
                         "{0} keeps trying to reconnect to the node and would readmit it",
                         "{0} keep trying to reconnect to the node and would readmit it",
                         formatList(reporters, 16)))
        .advice(
            phrase("Check that {0} is permanently gone. If it is, run force-leave for it on {1}.",
                   node, reporters[0]))
        .node(node)
        .nodes(reporters);
    out.push_back(finding.build());
}

}  // namespace swimscope::diagnosis
