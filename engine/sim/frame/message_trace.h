#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/time.h"
#include "engine/sim/frame/host_status.h"
#include "engine/sim/ids.h"
#include "engine/sim/network/packet_pool.h"
#include "engine/swim/member.h"

/// Immutable values that describe the messages and reported states concerning one node within a
/// time window.
namespace swimscope::sim {

struct TraceWindow {
    base::Instant from{};
    base::Instant to{};
    /// The host being traced.
    HostId subject = kNoHost;

    bool operator==(const TraceWindow&) const = default;
};

/// The state of the traced node, as carried in a message.
struct TraceUpdate {
    swim::State state = swim::State::Alive;
    std::uint32_t incarnation = 0;

    bool operator==(const TraceUpdate&) const = default;
};

struct TraceMessage {
    /// Serial number of the UDP packet. It is 0 for a TCP segment and for a packet dropped at send
    /// time.
    std::uint64_t serial = 0;
    /// A ping or ack with piggybacked gossip counts as a ping or ack.
    MessageKind kind = MessageKind::Opaque;
    HostId from = kNoHost;
    HostId to = kNoHost;
    base::Instant sent{};
    /// Arrival time, or the time of loss for a packet lost in flight. If the run has not been
    /// simulated that far, this is the scheduled arrival time. Unset for a packet dropped at send
    /// time.
    std::optional<base::Instant> arrival;
    bool lost = false;
    std::uint32_t size = 0;
    /// Sequence number of a probe and its replies. Each probing node has its own sequence.
    std::uint32_t probeSeqNo = 0;
    /// True if the message is part of a probe of the traced node.
    bool aboutSubject = false;
    std::optional<TraceUpdate> update;

    bool operator==(const TraceMessage&) const = default;
};

/// A change in the state that one observer reports for the traced host. The new state applies from
/// the time `at`. Every observer also has an entry at the start of the trace window.
struct TraceStateChange {
    base::Instant at{};
    HostId observer = kNoHost;
    /// Unset if the observer is not running or does not list the traced node.
    std::optional<swim::State> state;
    std::uint32_t incarnation = 0;

    bool operator==(const TraceStateChange&) const = default;
};

/// A change in the actual status of a host. The new status applies from the time `at`. Every host
/// also has an entry at the start of the trace window.
struct TraceStatusChange {
    base::Instant at{};
    HostId host = kNoHost;
    HostStatus status = HostStatus::NotStarted;

    bool operator==(const TraceStatusChange&) const = default;
};

struct MessageTrace {
    /// Increases with every change.
    std::uint64_t revision = 0;
    TraceWindow window;
    /// End of the traced range: the end of the window or of the simulated run, whichever is
    /// earlier.
    base::Instant until{};
    /// Progress from 0 to 1 while the trace is being built. The results below are empty until it is
    /// complete.
    std::optional<double> progress;
    /// Sorted by send time.
    std::vector<TraceMessage> messages;
    /// Number of messages omitted because of the size limit. Messages about the traced node have
    /// priority.
    std::size_t omittedMessages = 0;
    /// Both are sorted by time.
    std::vector<TraceStateChange> stateChanges;
    std::vector<TraceStatusChange> statusChanges;
};

}  // namespace swimscope::sim
