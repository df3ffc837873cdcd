#include "engine/monitor/diagnosis/state/local_port_tracker.h"

#include <algorithm>
#include <chrono>

#include "engine/monitor/diagnosis/limits.h"

namespace swimscope::diagnosis {

namespace {

/// A lossy path occasionally passes a whole series, so one mismatch is not enough.
constexpr std::size_t kMinPortMismatches = 4;

/// The evidence expires, because no direct ack can arrive after the last remote node has left.
constexpr base::Duration kPortEvidenceLifetime = std::chrono::seconds(60);

}  // namespace

void LocalPortTracker::handleLostPing(base::Instant now, const std::string& node) {
    m_lastLossAt = now;
    const auto known = m_hasAckedSeries.find(node);
    if (known != m_hasAckedSeries.end() && known->second) {
        ++m_mismatchCount;
    } else if (m_hasAckedSeries.size() < kMaxTracked) {
        m_hasAckedSeries.try_emplace(node, false);
    }
}

void LocalPortTracker::handleSeries(const poller::PingSeriesCompleted& series) {
    const auto known = m_hasAckedSeries.find(series.node);
    if (known == m_hasAckedSeries.end() || series.pings.empty()) {
        return;
    }
    known->second = std::ranges::all_of(
        series.pings, [](const poller::PingSample& ping) { return ping.rtt.has_value(); });
}

bool LocalPortTracker::isBlocked(base::Instant now) const {
    const bool hasEvidence = m_isConfirmed || m_mismatchCount >= kMinPortMismatches;
    return hasEvidence && now < m_lastLossAt + kPortEvidenceLifetime;
}

}  // namespace swimscope::diagnosis
