#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "engine/events/event_record.h"
#include "engine/sim/cluster/fault.h"
#include "engine/sim/cluster/ground_truth.h"
#include "engine/sim/network/packet_pool.h"
#include "engine/swim/event.h"

/// Interfaces for observing a running cluster.
namespace swimscope::sim {

/// A message in flight, as passed to listeners. Valid only during the call.
struct MessageView {
    /// Serial number of a UDP packet, for dropMessage() and delayMessage(); 0 for a TCP segment.
    std::uint64_t serial = 0;
    MessageKind kind = MessageKind::Opaque;
    HostId from = kNoHost;
    HostId to = kNoHost;
    base::Instant sent{};
    base::Instant arrival{};
    std::size_t size = 0;
    /// The encoded message. Empty for a push/pull whose member list is passed in memory instead of
    /// being encoded (see ClusterOptions::inMemoryPushPull).
    base::BytesView bytes;
};

/// Receives the events and messages of a running cluster. Callbacks run in the middle of a
/// simulation step and must not modify the cluster.
class RunListener {
public:
    virtual ~RunListener() = default;
    virtual void onEvent(const events::EventRecord&) {}
    virtual void onMessageSent(const MessageView&) {}
    virtual void onMessageLost(const MessageView&) {}
    virtual void onMessageArrived(const MessageView&) {}
    virtual void onFaultApplied(base::Instant, const Fault&) {}
};

/// A node's externally visible state after an input, passed to a RunChecker.
struct NodeSample {
    base::Instant now{};
    /// True if this step was triggered by a timer, through a call to the node's expire().
    bool expired = false;
    std::optional<base::Instant> deadline;
    /// Number of queued broadcasts. Measuring the queue is expensive, so it is done only
    /// occasionally, and the value is 0 in all other samples.
    std::uint64_t queued = 0;
};

/// Checks a run while it executes (see invariant_checker.h). Like a RunListener, it must not modify
/// the cluster.
class RunChecker {
public:
    virtual ~RunChecker() = default;
    virtual void onNodeEvent(const GroundTruth& truth, HostId observer, base::Instant now,
                             const swim::Event& event) = 0;
    virtual void onSample(const GroundTruth& truth, HostId observer, const NodeSample& sample) = 0;
    virtual void onBoot(const GroundTruth& truth, HostId host, base::Instant now) = 0;
    virtual void onFaultApplied(const GroundTruth& truth, base::Instant now,
                                const Fault& fault) = 0;
};

}  // namespace swimscope::sim
