#pragma once

#include <QtGlobal>
#include <cstdint>
#include <deque>
#include <map>
#include <string>

#include "engine/events/event_record.h"

namespace swimscope::gui {

/// Metrics of a session for the connection banner and the status bar. Times are in milliseconds
/// since the epoch.
class SessionMetrics {
public:
    struct TrafficRate {
        double in = 0;
        double out = 0;
    };

    /// Returns the rate over the last few seconds: packets per second in Join mode, bytes per
    /// second in Observe mode.
    TrafficRate trafficRate() const;
    std::uint32_t healthScore() const { return m_health; }
    /// Returns the number of events dropped before they reached the GUI.
    std::uint64_t droppedEventCount() const { return m_droppedEventCount; }
    std::uint64_t rejectedPacketCount() const { return m_rejectedPacketCount; }
    /// Returns the number of responding observers.
    int observerCount() const { return static_cast<int>(m_responseTimes.size()); }
    /// Takes the latest response of each observer and returns the oldest of these times.
    qint64 oldestResponseTime() const;
    /// Returns the time since which no node has responded, or 0 while connected.
    qint64 connectionLostSince() const { return m_connectionLostSince; }

    /// Returns true if the event has changed a metric.
    bool apply(const events::EventRecord& report, bool isObserving);
    void clearTraffic() { m_traffic.clear(); }
    void clearResponses() { m_responseTimes.clear(); }

private:
    struct TrafficSample {
        base::Instant at{};
        std::uint64_t in = 0;
        std::uint64_t out = 0;
    };

    bool applyStatus(const events::EventRecord& report, const diagnosis::ClusterStatus& status);
    bool finishPollRound(const events::EventRecord& report, const poller::PollProgress& round);
    void addTrafficSample(TrafficSample point);

    std::deque<TrafficSample> m_traffic;
    std::uint32_t m_health = 0;
    std::uint64_t m_droppedEventCount = 0;
    std::uint64_t m_rejectedPacketCount = 0;
    /// Time of the latest response, by observer name, or by address while the name is unknown.
    std::map<std::string, qint64> m_responseTimes;
    qint64 m_connectionLostSince = 0;
};

}  // namespace swimscope::gui
