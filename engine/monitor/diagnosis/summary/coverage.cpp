#include "engine/monitor/diagnosis/summary/coverage.h"

#include <algorithm>
#include <set>

#include "engine/monitor/diagnosis/ping/ping_statistics.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/status/udp_testing.h"
#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

/// The push/pull interval of memberlist's LAN preset, after which a lost update is usually
/// repaired.
constexpr std::chrono::seconds kLastingStateDifference{30};

/// Counts the members with one of `verdicts`, other than the local node, whose Reachability
/// satisfies `predicate`.
template <typename Predicate>
std::size_t countNodes(const ClusterStatus& status, const ObservationStore& store,
                       std::initializer_list<Verdict> verdicts, Predicate predicate) {
    return static_cast<std::size_t>(
        std::ranges::count_if(store.reachability.all(), [&](const auto& entry) {
            if (!predicate(entry.second) || entry.first == store.self) {
                return false;
            }
            const MemberStatus* member = status.find(entry.first);
            return member != nullptr && std::ranges::count(verdicts, member->verdict()) > 0;
        }));
}

template <typename Predicate>
std::size_t countAliveNodes(const ClusterStatus& status, const ObservationStore& store,
                            Predicate predicate) {
    return countNodes(status, store, {Verdict::Alive}, predicate);
}

/// Counts among the members that are expected to respond.
template <typename Predicate>
std::size_t countLiveNodes(const ClusterStatus& status, const ObservationStore& store,
                           Predicate predicate) {
    return countNodes(status, store, {Verdict::Alive, Verdict::Suspect, Verdict::Unknown},
                      predicate);
}

/// Builds the checks of one evaluation.
class CheckLister {
public:
    CheckLister(const ClusterStatus& status, const ObservationStore& store)
        : m_status(status),
          m_store(store),
          m_liveCount(status.counts.alive + status.counts.suspect + status.counts.disputed +
                      status.counts.unknown) {}

    std::vector<Check> list(const LinkCoverage& links, const std::vector<Check>& productChecks) {
        m_checks = productChecks;
        if (std::optional<Check> agent = m_store.agent.check(m_status.matrix)) {
            m_checks.push_back(*std::move(agent));
        }
        addMemberViews();
        if (m_status.isForwarded) {
            add(Kind::SkippedNodes, State::NotChecked,
                phrase("Other nodes not polled: a port forward reaches only one node. To poll all "
                       "nodes, connect through a host or pod of the cluster."));
        } else if (const std::size_t skipped = m_status.skippedNodeCount; skipped > 0) {
            add(Kind::SkippedNodes, State::NotChecked,
                counted(skipped, "{0} node not polled: outside the seeds' subnets",
                        "{0} nodes not polled: outside the seeds' subnets"));
        }
        addPods();
        addUdpChecks(links);
        addUserState();
        addBroadcasts();
        std::ranges::stable_sort(m_checks, {}, &Check::kind);
        return std::move(m_checks);
    }

private:
    using Kind = Check::Kind;
    using State = Check::State;

    void add(Kind kind, State state, Phrase text) {
        m_checks.push_back({kind, state, std::move(text)});
    }

    /// Returns the state of a check whose probes have covered `done` of `total` items.
    State rateProbes(std::size_t done, std::size_t total) const {
        if (done >= total) {
            return State::Checked;
        }
        if (m_store.probingSince) {
            const base::Instant start =
                std::max(*m_store.probingSince, m_store.firstResponseAt.value_or(m_status.at));
            if (m_status.at < start + kCheckDuration) {
                return State::Pending;
            }
        }
        return done > 0 ? State::Partial : State::NotChecked;
    }

    /// Returns the alive nodes whose last poll failed. An ack does not replace a member list. Omits
    /// Swimscope nodes, which are not part of the monitored service.
    std::vector<std::string> listUnreadNodes() const {
        std::vector<std::string> names;
        if (m_status.isForwarded) {
            return names;
        }
        for (const auto& [name, reach] : m_store.reachability.all()) {
            const MemberStatus* member = reach.isFetchFailing() ? m_status.find(name) : nullptr;
            if (member && member->verdict() == Verdict::Alive && !member->isVisitor()) {
                names.push_back(name);
            }
        }
        return names;
    }

    void addMemberViews() {
        const ViewMatrix& matrix = m_status.matrix;
        const std::size_t views = matrix.responderCount();
        if (views == 0) {
            const bool isAlone = m_status.members.size() == 1 && m_status.find(m_store.self);
            add(Kind::MemberViews,
                m_store.cadence.hasCompletedRound() ? State::NotChecked : State::Pending,
                isAlone ? phrase("Member views: no peer to poll")
                        : phrase("Member views: none is current"));
            return;
        }
        base::Instant oldest = m_status.at;
        for (std::size_t i = 0; i < matrix.observers().size(); ++i) {
            if (matrix.isResponding(i)) {
                oldest = std::min(oldest, matrix.view(i)->receivedAt);
            }
        }
        const std::size_t total = std::max(views, m_liveCount);
        const Phrase age =
            formatDuration(std::max<base::Duration>(m_status.at - oldest, std::chrono::seconds(1)));
        Phrase text = phrase("Member views: {0} of {1}, up to {2} old", views,
                             formatObserverCount(total), age);
        const std::size_t failed = countLiveNodes(
            m_status, m_store, [](const Reachability& reach) { return reach.isFetchFailing(); });
        const bool canPollAll =
            failed == 0 && m_status.skippedNodeCount == 0 && !m_status.isForwarded;
        if (views < total && canPollAll) {
            text = phrase("Member views: a sample of {0} of {1}, up to {2} old", views,
                          formatObserverCount(total), age);
        }
        if (m_status.undecidedUntil) {
            add(Kind::MemberViews, State::Pending,
                phrase("{0}; polling again to confirm an observation", text));
            return;
        }
        if (const std::vector<std::string> unread = listUnreadNodes(); !unread.empty()) {
            add(Kind::MemberViews, State::Failed,
                phrase("{0}; cannot poll {1}", text, formatList(unread)));
            return;
        }
        const bool hasSample =
            m_store.cadence.hasCompletedRound() && !m_store.cadence.isCoveringSkipped();
        const State incomplete = hasSample ? State::Partial : State::Pending;
        // A given address that is still being polled may reveal further nodes or a fault.
        const bool isRoundOver = m_store.cadence.hasCompletedRound() || m_store.cadence.isOneShot();
        add(Kind::MemberViews, views == total && isRoundOver ? State::Checked : incomplete, text);
    }

    void addPods() {
        const PodTracker& pods = m_store.pods;
        if (!pods.list.error.empty()) {
            add(Kind::Pods, State::NotChecked,
                phrase("Pod list not refreshed: {0}", pods.list.error));
            return;
        }
        if (pods.list.pods.empty()) {
            return;
        }
        std::set<std::string_view> joined;
        std::vector<std::string> others;
        for (const MemberStatus& member : m_status.members) {
            if (member.verdict() == Verdict::Dead || member.verdict() == Verdict::Left ||
                member.isVisitor()) {
                continue;
            }
            const auto pod = pods.podNames.find(member.name());
            if (pod == pods.podNames.end()) {
                others.emplace_back(member.name());
            } else if (m_status.partitions.empty() || !pods.loneNodes.contains(pod->first)) {
                joined.insert(pod->second);
            }
        }
        std::size_t members = 0;
        std::vector<std::string> starting;
        for (const Pod& pod : pods.list.pods) {
            if (joined.contains(pod.name)) {
                ++members;
            } else if (!pod.isExpected) {
                starting.push_back(pod.name);
            }
        }
        Phrase text =
            phrase("Pods: {0} of {1} running pods are members", members, pods.list.pods.size());
        if (m_status.isEnginePodIsolated) {
            add(Kind::Pods, State::NotChecked,
                phrase("Pods not checked: Swimscope runs in pod {0}, which reaches no other pod",
                       m_status.enginePod));
            return;
        }
        if (!m_status.enginePod.empty()) {
            text = phrase("{0}, checked from pod {1}", text, m_status.enginePod);
        }
        if (!starting.empty()) {
            text = phrase("{0}; started less than a minute ago: {1}", text, formatList(starting));
        }
        if (!others.empty()) {
            text = phrase("{0}; members outside these pods: {1}", text, formatList(others));
        }
        add(Kind::Pods, starting.empty() ? State::Checked : State::Partial, text);
    }

    bool usesOnlyTcp() const {
        const ViewMatrix& matrix = m_status.matrix;
        return !matrix.observers().empty() && matrix.view(0)->tcpOnly;
    }

    void addUdpChecks(const LinkCoverage& links) {
        if (usesOnlyTcp()) {
            add(Kind::Links, State::NotChecked,
                phrase("Links not tested: indirect probes need UDP, which the cluster does "
                       "not use"));
            return;
        }
        if (m_status.isForwarded) {
            add(Kind::Udp, State::NotChecked, phrase("UDP not tested: a port forward has no UDP"));
            add(Kind::Links, State::NotChecked,
                phrase("Links not tested: a port forward has no UDP"));
            return;
        }
        if (m_status.isUdpWithheld) {
            add(Kind::Udp, State::NotChecked,
                appendUdpTestOffer(
                    phrase("UDP not checked: the program is not known to relay broadcasts.")));
            add(Kind::Links, State::NotChecked,
                phrase("Links not tested: indirect probes need UDP"));
            return;
        }
        if (!m_store.probingSince) {
            add(Kind::Udp, State::NotChecked, phrase("UDP not tested: TCP only"));
            add(Kind::Links, State::NotChecked, phrase("Links not tested: TCP only"));
            return;
        }
        addPings();
        if (links.possible > 0) {
            add(Kind::Links, rateProbes(links.tested, links.possible),
                phrase("Links: {0} of {1} tested with indirect probes", links.tested,
                       links.possible));
        }
    }

    void addPings() {
        const std::size_t acking = countAliveNodes(
            m_status, m_store,
            [](const Reachability& reach) { return reach.isAckingPings() || reach.lateAckRtt(); });
        const std::size_t localCount = m_status.find(m_store.self) != nullptr ? 1 : 0;
        const std::size_t total = std::max(acking + localCount, m_liveCount) - localCount;
        if (total == 0) {
            return;
        }
        const std::size_t pinged = countLiveNodes(m_status, m_store, [](const Reachability& reach) {
            return reach.pingState() != Reachability::PingState::Untested || reach.lateAckRtt();
        });
        const Phrase tested = pinged > 0 && pinged < total
                                  ? counted(pinged, "{0} sampled node", "{0} sampled nodes")
                                  : formatObserverCount(total);
        // The rule slow-node compares a node with its peers, so it cannot report a common delay.
        if (const PingStatistics late = collectLateAcks(); 2 * late.ackCount() > acking) {
            add(Kind::Udp, State::Failed,
                phrase("UDP: {0} of {1} acked pings late, after about {2}", late.ackCount(), tested,
                       formatDuration(*late.rttPercentile(50))));
            return;
        }
        const std::size_t silent =
            countAliveNodes(m_status, m_store, [](const Reachability& reach) {
                return reach.pingState() >= Reachability::PingState::Silent && !reach.lateAckRtt();
            });
        // No ping is sent while a join waits for the user, which is no failure of the nodes.
        const State state = pinged == 0 ? State::Pending : rateProbes(acking, total);
        const bool hasFailed =
            state == State::NotChecked || (state == State::Partial && silent > 0);
        add(Kind::Udp, hasFailed ? State::Failed : state,
            phrase("UDP: {0} of {1} acked pings", acking, tested));
    }

    /// Returns one RTT for each alive node whose last ack was late and exceeded the cluster's probe
    /// timeout.
    PingStatistics collectLateAcks() const {
        PingStatistics late;
        const base::Duration timeout = m_store.paths.probeTimeout();
        for (const auto& [name, reach] : m_store.reachability.all()) {
            if (reach.lateAckRtt() <= timeout) {
                continue;
            }
            const MemberStatus* member = m_status.find(name);
            if (member != nullptr && member->verdict() == Verdict::Alive) {
                late.add(reach.lateAckRtt());
            }
        }
        return late;
    }

    /// States what a healthy result omits for an unknown program. Each product has its own such
    /// line.
    void addBroadcasts() {
        const AppStateTracker& states = m_store.appStates;
        if (m_status.matrix.responderCount() > 1 &&
            &states.product() == &states.products().plain()) {
            m_checks.push_back({Kind::Product, State::NotChecked,
                                phrase("Broadcasts not tested: polls do not show whether the "
                                       "program's messages arrive. Check a packet capture."),
                                "broadcasts"});
        }
    }

    /// Compares the state of an unknown application. A difference is not a finding, because nodes
    /// may differ on purpose.
    void addUserState() {
        const AppStateTracker& states = m_store.appStates;
        if (states.versions().empty() || &states.product() != &states.products().plain()) {
            return;
        }
        const std::vector<poller::MemberViewRef> views = m_status.applicationViews();
        std::set<std::uint32_t> digests;
        std::size_t nodes = 0;
        base::Instant lastChange = m_store.firstResponseAt.value_or(m_status.at);
        base::Instant oldestPoll = m_status.at;
        for (const poller::MemberViewRef& view : views) {
            if (const auto known = states.versions().find(ObserverKey(*view));
                known != states.versions().end()) {
                digests.insert(known->second.digest);
                lastChange = std::max(lastChange, known->second.since);
            } else if (view->partial) {
                continue;
            } else {
                digests.insert(StateVersion().digest);
            }
            oldestPoll = std::min(oldestPoll, view->receivedAt);
            ++nodes;
        }
        if (nodes < 2) {
            return;
        }
        const State state = nodes == views.size() ? State::Checked : State::Partial;
        const bool isLasting =
            m_status.at >= states.differsSince().value_or(m_status.at) + kMaxConvergenceTime;
        const bool isEqual = digests.size() == 1 && !isLasting;
        if (isEqual && haveDifferentStateBytes(views)) {
            add(Kind::UserState, state,
                phrase("Application state: equal on {0} nodes (the same entries in another order "
                       "or encoding)",
                       nodes));
        } else if (isEqual) {
            add(Kind::UserState, state, phrase("Application state: equal on {0} nodes", nodes));
        } else if (oldestPoll - lastChange >= kLastingStateDifference) {
            add(Kind::UserState, State::Partial,
                phrase("Application state differs: {0} versions on {1} nodes, unchanged for {2}",
                       digests.size(), nodes, formatDuration(oldestPoll - lastChange)));
        } else if (isLasting) {
            add(Kind::UserState, State::Partial,
                phrase(
                    "Application state differs and keeps changing: no poll in {0} found it equal "
                    "on all nodes",
                    formatDuration(m_status.at - *states.differsSince())));
        } else {
            add(Kind::UserState, State::Partial,
                phrase("Application state: {0} versions on {1} nodes; an update may still be "
                       "spreading",
                       digests.size(), nodes));
        }
    }

    const ClusterStatus& m_status;
    const ObservationStore& m_store;
    /// Number of members that are expected to respond.
    const std::size_t m_liveCount;
    std::vector<Check> m_checks;
};

}  // namespace

std::vector<Check> listChecks(const ClusterStatus& status, const ObservationStore& store,
                              const LinkCoverage& links, const std::vector<Check>& productChecks) {
    return status.members.empty() ? std::vector<Check>()
                                  : CheckLister(status, store).list(links, productChecks);
}

std::size_t countFailedPolls(const ClusterStatus& status, const ObservationStore& store) {
    if (status.isForwarded) {
        return 0;
    }
    // A Swimscope node in a program's cluster answers only the polls of members.
    return static_cast<std::size_t>(
        std::ranges::count_if(store.reachability.all(), [&status](const auto& entry) {
            const MemberStatus* member =
                entry.second.isFetchFailing() ? status.find(entry.first) : nullptr;
            return member && member->verdict() == Verdict::Alive && !member->isVisitor();
        }));
}

}  // namespace swimscope::diagnosis
