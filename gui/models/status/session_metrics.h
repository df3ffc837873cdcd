#pragma once

#include <QtGlobal>
#include <cstdint>
#include <deque>
#include <optional>

#include "engine/monitor/events/feed.h"

namespace swimscope::gui {

/// Metrics of a session for the status bar.
class SessionMetrics {
public:
    struct TrafficRate {
        double in = 0;
        double out = 0;
    };

    /// Returns the traffic of the session in the seconds before `now`, in bytes per second.
    TrafficRate trafficRate(base::WallTime now) const;
    std::uint32_t healthScore() const { return m_health; }
    /// Returns the number of events dropped before they reached the GUI.
    std::uint64_t droppedEventCount() const { return m_droppedEventCount; }
    std::uint64_t rejectedPacketCount() const { return m_rejectedByNode + m_rejectedByPoller; }
    /// Returns how the session polls, or nullopt without a session.
    const std::optional<events::PollingState>& pollingState() const { return m_pollingState; }
    bool isPaused() const { return m_pollingState && m_pollingState->isPaused; }
    /// Returns the number of nodes whose member view is current.
    int observerCount() const { return m_observerCount; }
    /// Returns when the latest member view arrived, or nullopt before the first.
    std::optional<base::WallTime> lastPollTime() const { return m_lastPollTime; }
    /// Returns the time since which no node has responded, or nullopt while connected.
    std::optional<base::WallTime> connectionLostSince() const { return m_connectionLostSince; }

    /// Returns true if the event has changed a metric.
    bool apply(const events::FeedRecord& report);
    /// Discards the traffic samples and the polling state.
    void markEnded();

private:
    struct TrafficSample {
        base::WallTime at{};
        std::uint64_t in = 0;
        std::uint64_t out = 0;
    };

    bool applyStatus(const events::FeedRecord& report, const diagnosis::ClusterStatus& status);
    void addTrafficSample(TrafficSample point);

    std::deque<TrafficSample> m_traffic;
    std::uint32_t m_health = 0;
    std::uint64_t m_droppedEventCount = 0;
    std::uint64_t m_rejectedByNode = 0;
    std::uint64_t m_rejectedByPoller = 0;
    std::optional<events::PollingState> m_pollingState;
    int m_observerCount = 0;
    std::optional<base::WallTime> m_lastPollTime;
    std::optional<base::WallTime> m_connectionLostSince;
};

}  // namespace swimscope::gui
