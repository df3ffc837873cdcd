#pragma once

#include <map>
#include <string>

#include "engine/poller/path/path_probe.h"

namespace swimscope::poller {

/// Runs one SendPingSeries command.
class PingSeries final : public PathProbe {
public:
    PingSeries(base::Instant now, PollerContext& context, const SendPingSeries& command);

    bool handleAck(base::Instant now, std::uint32_t seqNo) override;
    bool handleNack(std::uint32_t seqNo) override;
    std::optional<PollerEvent> advance(base::Instant now) override;
    base::Instant deadline() const override { return m_next; }

private:
    void requestIndirectProbe(base::Instant now);
    bool recordPeerReply(std::uint32_t seqNo, bool isAcked);

    PollerContext& m_context;
    PingSeriesCompleted m_result;
    base::Instant m_startedAt;
    base::Instant m_next;
    base::Instant m_lastAckAt;
    base::Instant m_nextPeerProbe = base::Instant::min();
    /// True once a ping at the planned end of the series has been acked.
    bool m_isComplete = false;
    /// By sequence number: the index of each pending ping, and the target of each indirect probe.
    std::map<std::uint32_t, std::size_t> m_pendingPings;
    std::map<std::uint32_t, std::string> m_pendingPeers;
};

}  // namespace swimscope::poller
