#include "gui/models/status/session_metrics.h"

#include <algorithm>
#include <utility>

#include "gui/models/common/event_access.h"
#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

namespace {

/// Time window over which traffic rates are averaged.
constexpr base::Duration kRateWindow = std::chrono::seconds(5);

/// Maximum expected delay between the arrival of a poll response and the event that reports it.
constexpr qint64 kMaxEventDelayMs = 500;

}  // namespace

SessionMetrics::TrafficRate SessionMetrics::trafficRate() const {
    if (m_traffic.size() < 2) {
        return {};
    }
    const TrafficSample& first = m_traffic.front();
    const TrafficSample& last = m_traffic.back();
    const double seconds = base::toSeconds(last.at - first.at);
    return seconds > 0 ? TrafficRate{static_cast<double>(last.in - first.in) / seconds,
                                     static_cast<double>(last.out - first.out) / seconds}
                       : TrafficRate();
}

qint64 SessionMetrics::oldestResponseTime() const {
    qint64 oldest = 0;
    for (const auto& [observer, at] : m_responseTimes) {
        oldest = oldest == 0 ? at : std::min(oldest, at);
    }
    return oldest;
}

bool SessionMetrics::apply(const events::EventRecord& report, bool isObserving) {
    if (const auto* node = eventAs<events::NodeMetrics>(report)) {
        addTrafficSample({report.instant, node->counters->packetsIn, node->counters->packetsOut});
        m_droppedEventCount = node->dropped;
        m_rejectedPacketCount = node->counters->rejected;
        m_health = node->counters->health;
    } else if (const auto* polls = eventAs<events::PollerMetrics>(report); polls && isObserving) {
        addTrafficSample({report.instant, polls->bytesReceived, polls->bytesSent});
        m_rejectedPacketCount = polls->rejected;
    } else if (const auto* health = eventAs<swim::HealthChanged>(report)) {
        m_health = health->score;
    } else if (eventAs<events::ViewpointChanged>(report)) {
        m_traffic.clear();
        m_health = 0;
    } else if (const auto* fetched = eventAs<poller::FetchSucceeded>(report)) {
        m_responseTimes[diagnosis::observerKey(*fetched->view)] = wallTime(report);
    } else if (const auto* round = eventAs<poller::PollProgress>(report)) {
        return round->done && round->answered > 0 && finishPollRound(report, *round);
    } else {
        const auto* update = eventAs<events::StatusUpdated>(report);
        return update != nullptr && applyStatus(report, *update->status);
    }
    return true;
}

bool SessionMetrics::applyStatus(const events::EventRecord& report,
                                 const diagnosis::ClusterStatus& status) {
    std::erase_if(m_responseTimes, [&status](const auto& item) {
        const diagnosis::MemberStatus* member = status.find(item.first);
        return member != nullptr && member->verdict() == diagnosis::Verdict::Left;
    });
    const auto& lostSince = status.connectionLostSince;
    const qint64 since = lostSince ? WallClock::fromEvent(report).toWallTime(*lostSince) : 0;
    return std::exchange(m_connectionLostSince, since) != since;
}

/// Removes the observers that did not respond in this poll round.
bool SessionMetrics::finishPollRound(const events::EventRecord& report,
                                     const poller::PollProgress& round) {
    const qint64 begin =
        WallClock::fromEvent(report).toWallTime(report.instant - round.elapsed) - kMaxEventDelayMs;
    return std::erase_if(m_responseTimes, [&](const auto& item) { return item.second < begin; }) >
           0;
}

void SessionMetrics::addTrafficSample(TrafficSample point) {
    // A restarted node's counters begin at zero again.
    if (!m_traffic.empty() && (point.at < m_traffic.back().at || point.in < m_traffic.back().in ||
                               point.out < m_traffic.back().out)) {
        m_traffic.clear();
    }
    m_traffic.push_back(point);
    while (m_traffic.size() > 2 && point.at - m_traffic[1].at >= kRateWindow) {
        m_traffic.pop_front();
    }
}

}  // namespace swimscope::gui
