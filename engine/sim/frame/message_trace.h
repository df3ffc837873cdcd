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

/// Everything that was said and believed about one node within a window of a run, as immutable
/// values.
namespace swimscope::sim {

struct TraceWindow {
    base::Instant from{};
    base::Instant to{};
    /// About whom.
    HostId subject = kNoHost;

    bool operator==(const TraceWindow&) const = default;
};

/// What a message says of the subject.
struct TraceUpdate {
    swim::State state = swim::State::Alive;
    std::uint32_t incarnation = 0;

    bool operator==(const TraceUpdate&) const = default;
};

struct TraceMessage {
    /// 0 for a piece of a stream, and for what never got into the air.
    std::uint64_t serial = 0;
    /// Of a datagram with news behind a ping or an ack: that of the ping or the ack.
    MessageKind kind = MessageKind::Opaque;
    HostId from = kNoHost;
    HostId to = kNoHost;
    base::Instant sent{};
    /// Planned, where it is later than what is known of the run; nothing for what was lost before
    /// it got into the air. What was lost later, was lost then.
    std::optional<base::Instant> arrival;
    bool lost = false;
    std::uint32_t size = 0;
    /// The sequence number of a probe and of its answers; each prober has its own.
    std::uint32_t probeSeqNo = 0;
    /// It is part of the subject's being probed.
    bool aboutSubject = false;
    std::optional<TraceUpdate> update;

    bool operator==(const TraceMessage&) const = default;
};

/// From then on. Every host has one at the beginning of the window.
struct TraceStateChange {
    base::Instant at{};
    HostId observer = kNoHost;
    /// Nothing: it does not run or has never heard of the subject.
    std::optional<swim::State> state;
    std::uint32_t incarnation = 0;

    bool operator==(const TraceStateChange&) const = default;
};

/// The same about how things really stood with a host.
struct TraceStatusChange {
    base::Instant at{};
    HostId host = kNoHost;
    HostStatus status = HostStatus::NotStarted;

    bool operator==(const TraceStatusChange&) const = default;
};

struct MessageTrace {
    /// Grows with every change.
    std::uint64_t revision = 0;
    TraceWindow window;
    /// What is known ends here, or at the window's end.
    base::Instant until{};
    /// It is still being made: how far that is, from 0 to 1. Nothing else is said until then.
    std::optional<double> progress;
    /// By the time of sending.
    std::vector<TraceMessage> messages;
    /// Messages that had no room; those that are about the subject have room first.
    std::size_t omittedMessages = 0;
    /// By time.
    std::vector<TraceStateChange> stateChanges;
    std::vector<TraceStatusChange> statusChanges;
};

}  // namespace swimscope::sim
