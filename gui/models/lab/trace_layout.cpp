#include "gui/models/lab/trace_layout.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace swimscope::gui {

namespace {

/// The sequence diagram normally has a lane only for the nodes involved with the traced node. If
/// that leaves fewer than two lanes, it shows up to this many nodes instead.
constexpr std::size_t kFallbackLanes = 12;

bool isNotAlive(std::optional<swim::State> state) {
    return state && *state != swim::State::Alive;
}

/// Returns true for the message kinds that make up a probe. The traced node also receives gossip
/// about other nodes, which must not be drawn as part of a probe.
bool isProbeMessage(sim::MessageKind kind) {
    return kind == sim::MessageKind::Ping || kind == sim::MessageKind::IndirectPing ||
           kind == sim::MessageKind::Ack || kind == sim::MessageKind::Nack;
}

/// A host's involvement in the trace, used to select and order the lanes.
struct HostActivity {
    bool participates = false;
    std::optional<base::Instant> firstSuspicionAt;
    std::optional<base::Instant> firstMessageAt;
};

class TraceLayoutBuilder {
public:
    TraceLayoutBuilder(const sim::MessageTrace& trace, LaneFilter filter)
        : m_trace(trace), m_filter(filter) {}

    TraceLayout build() {
        collectStateActivity();
        collectMessageActivity();
        chooseLanes();
        buildLaneSpans();
        buildArrows();
        buildAnnotations();
        countSuspicions();
        findFailedProbe();
        return std::move(m_layout);
    }

private:
    sim::HostId subject() const { return m_trace.window.subject; }
    base::Instant startTime() const { return m_trace.window.from; }

    void collectStateActivity() {
        std::map<sim::HostId, std::optional<swim::State>> before;
        for (const sim::TraceStateChange& report : m_trace.stateChanges) {
            HostActivity& activity = m_activity[report.observer];
            const auto known = before.find(report.observer);
            const bool changed = known != before.end() && known->second != report.state;
            activity.participates = activity.participates || changed || isNotAlive(report.state);
            if (isNotAlive(report.state) && !activity.firstSuspicionAt) {
                activity.firstSuspicionAt = report.at;
                recordSuspicion(report);
            }
            before[report.observer] = report.state;
        }
        m_layout.hosts = static_cast<int>(m_activity.size());
    }

    void recordSuspicion(const sim::TraceStateChange& report) {
        m_layout.quiet = false;
        if (m_firstSuspecter == sim::kNoHost && report.observer != subject()) {
            m_firstSuspecter = report.observer;
        }
    }

    void collectMessageActivity() {
        for (const sim::TraceMessage& message : m_trace.messages) {
            if (message.arrival && !message.lost) {
                m_delays.push_back(*message.arrival - message.sent);
            }
            if (!message.aboutSubject) {
                continue;
            }
            for (const sim::HostId host : {message.from, message.to}) {
                if (const auto activity = m_activity.find(host); activity != m_activity.end()) {
                    activity->second.participates = true;
                    activity->second.firstMessageAt =
                        activity->second.firstMessageAt.value_or(message.sent);
                }
            }
            if (message.kind == sim::MessageKind::IndirectPing && message.from != subject()) {
                m_helpers[message.from].insert(message.to);
            }
        }
        std::nth_element(m_delays.begin(),
                         m_delays.begin() + static_cast<std::ptrdiff_t>(m_delays.size() / 2),
                         m_delays.end());
        m_medianDelay = m_delays.empty() ? (m_trace.window.to - startTime()) / 100
                                         : m_delays[m_delays.size() / 2];
    }

    /// Returns the sort key of a host's lane. The node that first suspected the traced node comes
    /// first, followed by the nodes that relayed its indirect probes, and then the traced node. The
    /// remaining nodes are ordered by the time of their first suspicion or message.
    auto laneSortKey(sim::HostId host) const {
        const HostActivity& activity = m_activity.at(host);
        const auto helpers = m_helpers.find(m_firstSuspecter);
        const bool helps = helpers != m_helpers.end() && helpers->second.contains(host);
        int group = 3;
        if (host == m_firstSuspecter) {
            group = 0;
        } else if (host == subject()) {
            group = 2;
        } else if (helps) {
            group = 1;
        }
        return std::tuple(group, activity.firstSuspicionAt.value_or(base::Instant::max()),
                          activity.firstMessageAt.value_or(base::Instant::max()), host);
    }

    void chooseLanes() {
        std::vector<sim::HostId> hosts;
        for (const auto& [host, activity] : m_activity) {
            if (m_filter == LaneFilter::All || activity.participates || host == subject()) {
                hosts.push_back(host);
            }
        }
        if (hosts.size() < 2) {
            hosts.clear();
            for (const auto& [host, activity] : m_activity) {
                if (hosts.size() < kFallbackLanes || host == subject()) {
                    hosts.push_back(host);
                }
            }
        }
        std::sort(hosts.begin(), hosts.end(),
                  [this](sim::HostId a, sim::HostId b) { return laneSortKey(a) < laneSortKey(b); });
        for (const sim::HostId host : hosts) {
            m_laneByHost[host] = static_cast<int>(m_layout.lanes.size());
            m_layout.lanes.push_back({host, {}, {}});
        }
        m_layout.subjectLane = laneIndex(subject());
    }

    int laneIndex(sim::HostId host) const {
        const auto found = m_laneByHost.find(host);
        return found == m_laneByHost.end() ? -1 : found->second;
    }

    void buildLaneSpans() {
        const base::Instant until = m_trace.until;
        for (const sim::TraceStateChange& report : m_trace.stateChanges) {
            if (const int lane = laneIndex(report.observer); lane >= 0) {
                auto& spans = m_layout.lanes[static_cast<std::size_t>(lane)].reportedStates;
                if (!spans.empty()) {
                    spans.back().to = report.at;
                }
                spans.push_back({report.at, until, report.state, report.incarnation});
            }
        }
        for (const sim::TraceStatusChange& actualState : m_trace.statusChanges) {
            if (const int lane = laneIndex(actualState.host); lane >= 0) {
                auto& spans = m_layout.lanes[static_cast<std::size_t>(lane)].actualStates;
                if (!spans.empty()) {
                    spans.back().to = actualState.at;
                }
                spans.push_back({actualState.at, until, actualState.status});
            }
        }
    }

    static ArrowRole classifyArrow(const sim::TraceMessage& message) {
        if (message.update) {
            return isNotAlive(message.update->state) ? ArrowRole::Suspicion : ArrowRole::Alive;
        }
        return message.aboutSubject ? ArrowRole::Probe : ArrowRole::Unrelated;
    }

    void buildArrows() {
        for (std::size_t i = 0; i < m_trace.messages.size(); ++i) {
            const sim::TraceMessage& message = m_trace.messages[i];
            TraceArrow arrow{i,  laneIndex(message.from), laneIndex(message.to), message.sent,
                             {}, classifyArrow(message)};
            m_layout.quiet = m_layout.quiet && !isNotAlive(gossipedState(message));
            if (arrow.from < 0 || arrow.to < 0 || arrow.from == arrow.to) {
                continue;
            }
            arrow.end = message.arrival.value_or(message.sent + m_medianDelay);
            arrow.isPrimary = arrow.role == ArrowRole::Probe && isProbeMessage(message.kind);
            m_layout.arrows.push_back(arrow);
        }
        markFirstDeliveries();
        const auto depth = [](const TraceArrow& arrow) {
            if (arrow.role == ArrowRole::Unrelated) {
                return 0;
            }
            if (arrow.isPrimary) {
                return 2;
            }
            return 1;
        };
        std::stable_sort(
            m_layout.arrows.begin(), m_layout.arrows.end(),
            [depth](const TraceArrow& a, const TraceArrow& b) { return depth(a) < depth(b); });
        limitArrows();
    }

    /// Marks an arrow in the sequence diagram as primary, as opposed to redundant gossip, if its
    /// message is the first to deliver a given state update to its recipient. Updates that the
    /// recipient already had at the start of the trace are skipped.
    void markFirstDeliveries() {
        using Delivery = std::tuple<sim::HostId, swim::State, std::uint32_t>;
        std::map<Delivery, TraceArrow*> first;
        std::set<Delivery> known;
        std::set<sim::HostId> seen;
        for (const sim::TraceStateChange& report : m_trace.stateChanges) {
            if (seen.insert(report.observer).second && report.state) {
                known.emplace(report.observer, *report.state, report.incarnation);
            }
        }
        for (TraceArrow& arrow : m_layout.arrows) {
            const sim::TraceMessage& message = m_trace.messages[arrow.message];
            if (!message.update || message.lost || !message.arrival) {
                continue;
            }
            const Delivery delivery(message.to, message.update->state, message.update->incarnation);
            TraceArrow*& before = first[delivery];
            if (!known.contains(delivery) && (before == nullptr || arrow.end < before->end)) {
                before = &arrow;
            }
        }
        for (const auto& [delivery, arrow] : first) {
            if (arrow != nullptr) {
                arrow->isPrimary = true;
            }
        }
    }

    void limitArrows() {
        auto& arrows = m_layout.arrows;
        if (arrows.size() <= kMaxArrows) {
            return;
        }
        const auto firstRelated = std::find_if(
            arrows.begin(), arrows.end(),
            [](const TraceArrow& arrow) { return arrow.role != ArrowRole::Unrelated; });
        const std::size_t before = arrows.size();
        arrows.erase(arrows.begin(), firstRelated);
        arrows.resize(std::min(arrows.size(), kMaxArrows));
        m_layout.omittedArrows = before - arrows.size();
    }

    static std::optional<swim::State> gossipedState(const sim::TraceMessage& message) {
        return message.update ? std::optional(message.update->state) : std::nullopt;
    }

    void buildAnnotations() {
        for (const TraceArrow& arrow : m_layout.arrows) {
            const sim::TraceMessage& message = m_trace.messages[arrow.message];
            const bool probe = message.kind == sim::MessageKind::Ping ||
                               message.kind == sim::MessageKind::IndirectPing;
            if (message.lost && message.aboutSubject && probe) {
                m_layout.annotations.push_back({TraceAnnotation::Kind::LostProbe,
                                                arrow.from,
                                                message.sent,
                                                message.probeSeqNo,
                                                {},
                                                arrow.message});
            }
        }
        annotateStateChanges();
        annotateActualStates();
        std::stable_sort(
            m_layout.annotations.begin(), m_layout.annotations.end(),
            [](const TraceAnnotation& a, const TraceAnnotation& b) { return a.at < b.at; });
    }

    /// Adds an annotation for the first report of each of the states suspect, dead and left, and
    /// for every refutation by the traced node.
    void annotateStateChanges() {
        std::set<swim::State> annotated;
        std::optional<std::uint32_t> ownIncarnation;
        for (const sim::TraceStateChange& report : m_trace.stateChanges) {
            const int lane = laneIndex(report.observer);
            if (report.observer == subject()) {
                if (report.state && ownIncarnation && report.incarnation > *ownIncarnation) {
                    addAnnotation(TraceAnnotation::Kind::Refutes, lane, report.at,
                                  report.incarnation);
                }
                ownIncarnation = report.state ? std::optional(report.incarnation) : ownIncarnation;
            } else if (isNotAlive(report.state) && report.at > startTime() &&
                       annotated.insert(*report.state).second) {
                auto kind = TraceAnnotation::Kind::Leaves;
                if (*report.state == swim::State::Suspect) {
                    kind = TraceAnnotation::Kind::Suspects;
                } else if (*report.state == swim::State::Dead) {
                    kind = TraceAnnotation::Kind::Dies;
                }
                addAnnotation(kind, lane, report.at, 0);
            }
        }
    }

    void addAnnotation(TraceAnnotation::Kind kind, int lane, base::Instant at,
                       std::uint32_t number) {
        m_layout.annotations.push_back({kind, lane, at, number, {}, 0});
    }

    void annotateActualStates() {
        for (std::size_t lane = 0; lane < m_layout.lanes.size(); ++lane) {
            for (const ActualStateSpan& span : m_layout.lanes[lane].actualStates) {
                const bool isNormal = span.actualState == sim::HostStatus::Running ||
                                      span.actualState == sim::HostStatus::NotStarted;
                if (!isNormal) {
                    m_layout.annotations.push_back({TraceAnnotation::Kind::ActualState,
                                                    static_cast<int>(lane), span.from, 0,
                                                    span.actualState, 0});
                }
            }
        }
    }

    void countSuspicions() {
        std::map<sim::HostId, std::optional<swim::State>> lastStates;
        SuspicionCount count{startTime(), 0, 0};
        const auto add = [&count](std::optional<swim::State> state, int by) {
            count.suspect += state == swim::State::Suspect ? by : 0;
            count.dead += state == swim::State::Dead ? by : 0;
        };
        for (const sim::TraceStateChange& report : m_trace.stateChanges) {
            if (report.observer == subject()) {
                continue;
            }
            auto& before = lastStates[report.observer];
            add(before, -1);
            add(report.state, 1);
            before = report.state;
            count.at = report.at;
            if (!m_layout.suspicionCounts.empty() &&
                m_layout.suspicionCounts.back().at == count.at) {
                m_layout.suspicionCounts.back() = count;
            } else {
                m_layout.suspicionCounts.push_back(count);
            }
        }
    }

    /// Finds the failed probe that caused the first suspicion. This is the last ping that the
    /// suspecting node sent to the traced node before the suspicion began.
    void findFailedProbe() {
        const auto activity = m_activity.find(m_firstSuspecter);
        if (activity == m_activity.end() || *activity->second.firstSuspicionAt <= startTime()) {
            return;
        }
        const base::Instant firstSuspicionAt = *activity->second.firstSuspicionAt;
        for (const sim::TraceMessage& message : m_trace.messages) {
            if (message.kind == sim::MessageKind::Ping && message.from == m_firstSuspecter &&
                message.to == subject() && message.sent < firstSuspicionAt) {
                m_layout.probe = FailedProbeSpan{m_firstSuspecter, message.sent, firstSuspicionAt};
            }
        }
    }

    const sim::MessageTrace& m_trace;
    LaneFilter m_filter;
    TraceLayout m_layout;
    std::map<sim::HostId, HostActivity> m_activity;
    std::map<sim::HostId, std::set<sim::HostId>> m_helpers;
    std::map<sim::HostId, int> m_laneByHost;
    std::vector<base::Duration> m_delays;
    base::Duration m_medianDelay{};
    sim::HostId m_firstSuspecter = sim::kNoHost;
};

}  // namespace

TraceLayout layoutTrace(const sim::MessageTrace& trace, LaneFilter filter) {
    return TraceLayoutBuilder(trace, filter).build();
}

}  // namespace swimscope::gui
