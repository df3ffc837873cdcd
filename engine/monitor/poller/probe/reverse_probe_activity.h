#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "engine/monitor/poller/activity.h"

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
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;

private:
    /// One ping from a member.
    struct Sample {
        std::uint32_t seqNo = 0;
        /// Number of requests sent to the member, including this one.
        std::uint64_t requests = 0;
        base::Instant time{};
        /// Sequence number of the poller's request.
        std::uint32_t requestSeqNo = 0;
        base::Endpoint address;
    };

    void sendNextProbe(base::Instant now);
    io::Task<> probe(std::string name, base::Endpoint address);
    void compareWithPreviousProbe(const Sample& current, ReverseProbeReceived& result);
    void recordMiss();

    std::optional<PollerCommandId> m_id;
    base::Duration m_interval{};
    base::Duration m_spacing{};
    bool m_measuresTimeout = true;
    std::size_t m_sentCount = 0;
    base::Instant m_next{};
    /// Name of the most recently probed member.
    std::string m_lastTarget;
    std::map<std::string, Sample> m_last;
    std::size_t m_missedCount = 0;
    bool m_suppressWarning = false;
    io::TaskGroup m_probes;
};

}  // namespace swimscope::poller
