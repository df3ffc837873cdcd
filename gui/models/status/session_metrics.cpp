#include "gui/models/status/session_metrics.h"

#include <algorithm>
#include <tuple>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

namespace {

/// Time window over which traffic rates are averaged. It spans two rounds at the default interval.
constexpr std::chrono::seconds kRateWindow{10};

}  // namespace

SessionMetrics::TrafficRate SessionMetrics::trafficRate(base::WallTime now) const {
    // Counters are reported only while they change, so no recent sample means no traffic.
    if (m_traffic.size() < 2 || timeBetween(m_traffic.back().at, now) >= kRateWindow) {
        return {};
    }
    const TrafficSample& first = m_traffic.front();
    const TrafficSample& last = m_traffic.back();
    const double seconds = base::toSeconds(timeBetween(first.at, std::max(now, last.at)));
    if (seconds <= 0) {
        return {};
    }
    return {static_cast<double>(last.in - first.in) / seconds,
            static_cast<double>(last.out - first.out) / seconds};
}

bool SessionMetrics::apply(const events::FeedRecord& report) {
    if (const auto* node = report.as<events::NodeMetrics>()) {
        m_droppedEventCount = node->dropped;
        m_rejectedByNode = node->counters->rejected;
        m_health = node->counters->health;
    } else if (const auto* polls = report.as<events::PollerMetrics>()) {
        addTrafficSample({wallTime(report), polls->totalBytesReceived, polls->totalBytesSent});
        m_rejectedByPoller = polls->rejected;
    } else if (const auto* state = report.asChangeOf(events::SessionUpdate::Part::Polling)) {
        m_pollingState = state->polling;
    } else {
        const auto* update = report.as<events::StatusUpdate>();
        return update != nullptr && applyStatus(report, *update->status);
    }
    return true;
}

void SessionMetrics::markEnded() {
    m_traffic.clear();
    m_pollingState.reset();
}

bool SessionMetrics::applyStatus(const events::FeedRecord& report,
                                 const diagnosis::ClusterStatus& status) {
    const auto before = std::tuple(m_observerCount, m_connectionLostSince);
    const WallClock clock = WallClock::fromRecord(report);
    for (std::size_t i = 0; i < status.matrix.observers().size(); ++i) {
        const base::WallTime received = clock.toWallTime(status.matrix.view(i)->receivedAt);
        m_lastPollTime = std::max(m_lastPollTime.value_or(received), received);
    }
    m_observerCount = static_cast<int>(status.matrix.responderCount());
    m_connectionLostSince.reset();
    if (status.connectionLostSince) {
        m_connectionLostSince = clock.toWallTime(*status.connectionLostSince);
    }
    return before != std::tuple(m_observerCount, m_connectionLostSince);
}

void SessionMetrics::addTrafficSample(TrafficSample point) {
    // The counters of a restarted engine begin at zero again.
    if (!m_traffic.empty()) {
        const TrafficSample& last = m_traffic.back();
        const bool hasRestarted = point.at < last.at || point.in < last.in || point.out < last.out;
        if (hasRestarted) {
            m_traffic.clear();
        }
    }
    m_traffic.push_back(point);
    while (m_traffic.size() > 2 && timeBetween(m_traffic[1].at, point.at) >= kRateWindow) {
        m_traffic.pop_front();
    }
}

}  // namespace swimscope::gui
