#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "engine/poller/activity.h"
#include "engine/poller/pending_acks.h"

namespace swimscope::poller {

/// Asks the living in turn to ping us. The ping shows the member's name, the address that it
/// believes to have, and the number of its pings so far: its slope is how often the member probes,
/// and a fall is a new process. It is not answered, so the nack that follows shows its probe
/// timeout; a pulse is told when that has come, or is overdue.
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
        std::string token;
        /// Requests to the member before and with this one.
        std::uint64_t requests = 0;
        /// When its ping came.
        std::optional<base::Instant> pingedAt;
        ReverseProbeReceived result;
    };
    struct PreviousProbe {
        std::uint32_t seqNo = 0;
        std::uint64_t requests = 0;
        base::Instant time{};
        /// Our number of the request.
        std::uint32_t number = 0;
    };

    void sendNextProbe(base::Instant now);
    void compareWithPrevious(base::Instant now, std::uint32_t number, PendingProbe& pending);
    void finish(const PendingProbe& pending);

    std::optional<PollerCommandId> m_id;
    base::Duration m_interval{};
    base::Instant m_next{};
    /// Who was asked last.
    std::string m_lastTarget;
    PendingAcks<PendingProbe> m_pending;
    std::map<std::string, PreviousProbe> m_last;
    std::size_t m_missedCount = 0;
    bool m_suppressWarning = false;
};

}  // namespace swimscope::poller
