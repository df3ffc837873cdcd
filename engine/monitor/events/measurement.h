#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <variant>

#include "engine/common/base/shared.h"
#include "engine/common/base/variant.h"
#include "engine/monitor/diagnosis/endpoint_diagnosis.h"
#include "engine/monitor/diagnosis/ping/ping_classifier.h"
#include "engine/monitor/events/local_node_sample.h"
#include "engine/monitor/events/session_update.h"
#include "engine/node/swim/counters.h"

namespace swimscope::events {

/// A ping from this host, by the poller or the local node.
struct Ping {
    enum class Kind : std::uint8_t {
        /// The only result of a UDP ping or a TCP sample. Statistics and charts count no other
        /// kind. A loss
        /// follows its timeout by poller::kLateAckTime, and has the time of that timeout.
        Result,
        /// Such a ping has just timed out. Its Result follows.
        Timeout,
        /// A TCP ping after a failed poll or probe. The outcome is Acked or Lost. An ack can lack
        /// its RTT.
        Tcp,
    };

    Kind kind = Kind::Result;
    diagnosis::PingResult result{};
    /// Set for a direct UDP ack.
    std::optional<base::Bytes> ackPayload{};

    /// Returns true if the node responded at `result.at`, over any path.
    bool hasResponse() const { return result.outcome != diagnosis::PingOutcome::Lost; }
};

// These results of the poller need no interpretation. A session with a local node publishes
// neither PolledList nor PollFailure.
using PolledList = poller::FetchSucceeded;
using PollFailure = poller::FetchFailed;
using PollRound = poller::PollProgress;
using LinkProbe = poller::LinkProbed;
using ReverseProbe = poller::ReverseProbeReceived;

/// Diagnosis from an endpoint check. `id` is the ID of the requesting command.
struct EndpointDiagnosed {
    poller::PollerCommandId id = 0;
    base::Shared<diagnosis::EndpointDiagnosis> finding;
};
/// Metrics of the local node. Emitted about once per second while they change, and in response to
/// the health command.
struct NodeMetrics {
    base::Shared<swim::Counters> counters;
    /// Number of events dropped because the event queue was not drained in time.
    std::uint64_t dropped = 0;
    /// Number of UDP packets dropped by the kernel.
    std::uint64_t lost = 0;
    /// Number of nodes in the local member list, indexed by swim::State.
    std::array<std::uint64_t, 4> members{};
    /// ID of the requesting command, or 0 for a periodic update.
    swim::CommandId id = 0;
    /// Whether encryption is currently enabled. Keys can be added and removed during a session.
    bool encrypted = false;
    PayloadLimitsByKind payloadLimits{};
};
/// Cumulative traffic counters of the poller. Emitted about once per second while they change.
struct PollerMetrics {
    std::uint64_t fetches = 0;
    std::uint64_t failed = 0;
    std::uint64_t pings = 0;
    std::uint64_t indirectProbes = 0;
    std::uint64_t gossip = 0;
    std::uint64_t datagramsSent = 0;
    std::uint64_t bytesSent = 0;
    std::uint64_t bytesReceived = 0;
    std::uint64_t rejected = 0;
    /// All bytes that the session has caused: TCP and UDP of the poller and of the local node, with
    /// an estimate of the IP, TCP and UDP headers. They never decrease during a session.
    std::uint64_t totalBytesSent = 0;
    std::uint64_t totalBytesReceived = 0;
};

struct Measurement : std::variant<Ping, PolledList, PollFailure, PollRound, LinkProbe, ReverseProbe,
                                  EndpointDiagnosed, PollerMetrics, NodeMetrics, LocalNodeSample> {
    SWIMSCOPE_DECLARE_VARIANT(Measurement);
};

}  // namespace swimscope::events
