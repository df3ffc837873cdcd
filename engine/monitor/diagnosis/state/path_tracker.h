#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/monitor/poller/event.h"

namespace swimscope::diagnosis {

/// A sample of lost and successful round trips.
struct LossCount {
    std::size_t sent = 0;
    std::size_t lost = 0;
    /// Number of separate runs of consecutive losses.
    std::size_t runs = 0;

    /// Returns the fraction that was lost, or 0 for an empty sample.
    double rate() const;
    /// Returns true if the loss is significantly above the fraction `background`, which must be
    /// between 0 and 1 exclusive, and is not one short outage.
    bool isSignificant(double background) const;
    /// Returns true if the rate is significantly higher than in `other` (two-proportion z-test).
    bool exceeds(const LossCount& other) const;
    LossCount& operator+=(const LossCount& other);
};

/// The statistics of one ping series.
struct SeriesSummary {
    /// When the first and the last ping were sent.
    base::Instant from{};
    base::Instant until{};
    /// Excludes outages, which are long runs of lost pings, unless the acks are late.
    LossCount loss = {};
    bool hasOutage = false;
    /// The lower quartile of the RTTs, which stalls do not affect. Empty if no ping was acked.
    std::optional<base::Duration> rtt = {};
    std::vector<poller::PeerProbe> peers = {};
};

/// A period in which a node queued pings, and after which it acked them together.
struct Stall {
    base::Instant endedAt{};
    base::Duration duration{};
};

/// The measurements of the path between this host and one node.
struct PathRecord {
    /// Oldest first, at most kSeriesHistory each.
    std::deque<SeriesSummary> series;
    std::deque<Stall> stalls;
    /// When a routine ping was last lost, and when one was last acked late.
    std::optional<base::Instant> lostAt;
    std::optional<base::Instant> lateAt;
    /// The time of the last lost ping, whether routine or in a series.
    base::Instant lastLossAt{};
    /// The time of the last ping with a late ack, whether routine or in a series.
    base::Instant lastDelayAt{};
    /// The latest conclusive result of padded pings, and its time.
    std::optional<poller::PaddedPingsCompleted> padded;
    base::Instant paddedAt{};
};

/// Stores the results of ping series and padded pings by node name, or by address if the node is
/// unidentified. A node has a record only if it was probed or missed a ping. At most kMaxTracked
/// records are stored.
class PathTracker {
public:
    void handlePing(base::Instant now, const poller::PingCompleted& ping);
    void handleSeries(const poller::PingSeriesCompleted& series);
    void handlePaddedPings(base::Instant now, const poller::PaddedPingsCompleted& padded);
    /// Records a measurement of a node's probe timeout, if there is one.
    void handleProbeTimeout(std::optional<base::Duration> timeout);
    void remove(const std::string& node) { m_records.erase(node); }

    /// Returns the median of the measured probe timeouts, or kDefaultProbeTimeout.
    base::Duration probeTimeout() const;
    /// Returns true if `rtt` exceeds the probe timeout and is unusual for this cluster.
    bool isLate(base::Duration rtt) const;
    const PathRecord* find(std::string_view node) const;
    const std::map<std::string, PathRecord, std::less<>>& all() const { return m_records; }

private:
    PathRecord* findOrAdd(const std::string& node, const base::Endpoint& address);

    std::map<std::string, PathRecord, std::less<>> m_records;
    /// The latest kRttHistory measurements of all nodes.
    std::deque<base::Duration> m_rtts;
    std::deque<base::Duration> m_probeTimeouts;
};

}  // namespace swimscope::diagnosis
