#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "engine/poller/activity.h"
#include "engine/poller/pending_acks.h"

namespace swimscope::poller {

/// Asks each live member in turn to ping this host. The ping reveals the member's name, advertised
/// address and sequence number. The growth of the sequence number gives the probe rate, and a
/// decrease indicates a restart. The ping is not acked, so the following nack reveals the member's
/// probe timeout. The result is emitted when the nack arrives or times out.
class ReverseProbeActivity final : public Activity {
public:
    using Activity::Activity;

    bool handleCommand(base::Instant now, PollerCommandId id,
                       const PollerCommand& command) override;
    void stop(base::Instant now) override;
    bool handleNack(base::Instant now, const base::Endpoint& from, const wire::Nack& nack) override;
    bool handlePing(base::Instant now, const base::Endpoint& from, const wire::Ping& ping) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;

private:
    struct PendingProbe {
        std::string name;
        base::Endpoint address;
        std::string token;
        /// Number of requests sent to the member, including this one.
        std::uint64_t requests = 0;
        /// Arrival time of the member's ping.
        std::optional<base::Instant> pingedAt;
        ReverseProbeReceived result;
    };
    struct PreviousProbe {
        std::uint32_t seqNo = 0;
        std::uint64_t requests = 0;
        base::Instant time{};
        /// Sequence number of the poller's request.
        std::uint32_t requestSeqNo = 0;
        base::Endpoint address;
    };

    void sendNextProbe(base::Instant now);
    void compareWithPreviousProbe(base::Instant now, std::uint32_t number, PendingProbe& pending);
    void finish(const PendingProbe& pending);

    std::optional<PollerCommandId> m_id;
    base::Duration m_interval{};
    base::Duration m_spacing{};
    std::size_t m_sentCount = 0;
    base::Instant m_next{};
    /// Name of the most recently probed member.
    std::string m_lastTarget;
    PendingAcks<PendingProbe> m_pending;
    std::map<std::string, PreviousProbe> m_last;
    std::size_t m_missedCount = 0;
    bool m_suppressWarning = false;
};

}  // namespace swimscope::poller
