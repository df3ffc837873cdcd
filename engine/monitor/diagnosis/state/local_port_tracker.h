#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "engine/common/base/time.h"
#include "engine/monitor/poller/event.h"

namespace swimscope::diagnosis {

/// Detects a block of the local node's UDP port by comparing that port with the poller's.
///
/// The session reports such a block if the local node receives no packet (InboundUdpChecked). A
/// node on this host is usually exempt from the firewall, so its packets defeat that check.
///
/// A mismatch is a lost direct ping to a node that has acked a whole series of the poller after an
/// earlier lost ping. Packet loss or a broken link would affect the series too. Several mismatches
/// without a direct ack from any node mean that the port is blocked.
///
/// The caller passes only the probes of nodes on other hosts. Not thread-safe.
class LocalPortTracker {
public:
    /// Records a probe of the local node that `node` acked only indirectly or over TCP.
    void handleLostPing(base::Instant now, const std::string& node);
    void handleSeries(const poller::PingSeriesCompleted& series);
    /// Records that other evidence shows a block. The block then lasts until a direct ack, because
    /// acks at the poller's port do not show that it has ended. Has no effect without a lost ping.
    void confirmBlock() { m_isConfirmed = !m_hasAckedSeries.empty(); }
    /// Discards all evidence. Called for a direct ack, and when the local node starts or stops.
    void reset() { *this = {}; }

    bool isBlocked(base::Instant now) const;

private:
    /// For each node with a lost ping, whether its latest series since then had no loss. Has at
    /// most kMaxTracked entries.
    std::map<std::string, bool> m_hasAckedSeries;
    std::size_t m_mismatchCount = 0;
    bool m_isConfirmed = false;
    base::Instant m_lastLossAt{};
};

}  // namespace swimscope::diagnosis
