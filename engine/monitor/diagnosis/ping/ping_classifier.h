#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/monitor/poller/event.h"
#include "engine/node/swim/event.h"

namespace swimscope::diagnosis {

/// The outcome of a direct ping from this host.
enum class PingOutcome : std::uint8_t {
    Acked,     ///< The ack arrived before the sender's timeout.
    Late,      ///< The ack arrived within poller::kLateAckTime after the timeout.
    Indirect,  ///< No ack arrived, but the node responded to an indirect probe.
    Lost,      ///< No ack arrived over the transport of the ping.
};

struct PingResult {
    std::string node;
    /// Time of the ack, or of the timeout if there was no ack.
    base::Instant at{};
    PingOutcome outcome = PingOutcome::Lost;
    /// Set exactly for Acked and Late. A ping without an RTT counts as packet loss.
    std::optional<base::Duration> rtt = {};
    /// See poller::PingCompleted::isTcpSample. Such a ping is no evidence about packet loss.
    bool viaTcp = false;
};

/// Return what an event at `now` reports about a direct UDP ping or a TCP sample, or nullopt for
/// any other event. The outcomes Indirect and Lost are provisional; see PingClassifier.
std::optional<PingResult> readPing(base::Instant now, const poller::PingCompleted& ping);
std::optional<PingResult> readPing(base::Instant now, const swim::ProbeAnswered& answer);
std::optional<PingResult> readPing(base::Instant now, const swim::Event& event);

/// Decides the outcome of each ping of the poller and the local node. The analyzer, the node table,
/// the history, the CLI and the metrics all count pings through this class.
///
/// A sender reports a slow ping twice: at its timeout, and again when the ack arrives. Rules:
/// 1. An ack is a result at once.
/// 2. A timeout is *pending* for poller::kLateAckTime, and only then becomes a result.
/// 3. A late ack replaces the node's oldest pending timeout that follows the sending of its ping.
///
/// Each ping therefore has exactly one result. Not thread-safe.
class PingClassifier {
public:
    /// Beyond this number of pending timeouts, the oldest one becomes a result early.
    static constexpr std::size_t kMaxPending = 1024;

    /// Adds the return value of readPing(). Call takeResults() afterward.
    void add(PingResult report);
    /// Returns the results that have become final up to `now`, each once. A timeout is returned
    /// after acks with a later time.
    std::vector<PingResult> takeResults(base::Instant now);

    std::size_t pendingCount() const { return m_pending.size(); }
    /// Returns the time of the oldest pending timeout. All earlier pings have a result.
    std::optional<base::Instant> pendingSince() const;

private:
    /// Oldest first.
    std::vector<PingResult> m_pending;
    std::vector<PingResult> m_acks;
};

}  // namespace swimscope::diagnosis
