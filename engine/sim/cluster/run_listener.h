#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "engine/events/event_record.h"
#include "engine/sim/cluster/fault.h"
#include "engine/sim/cluster/ground_truth.h"
#include "engine/sim/network/packet_pool.h"
#include "engine/swim/event.h"

/// Who looks at a cluster while it runs.
namespace swimscope::sim {

/// A message in the air, as shown to whoever watches. Borrowed for the call.
struct MessageView {
    /// Of a datagram, for dropMessage and delayMessage; 0 for a piece of a stream.
    std::uint64_t serial = 0;
    MessageKind kind = MessageKind::Opaque;
    HostId from = kNoHost;
    HostId to = kNoHost;
    base::Instant sent{};
    base::Instant arrival{};
    std::size_t size = 0;
    /// Empty where a table stands for them (ClusterOptions::exchangesTables).
    base::BytesView bytes;
};

/// Hears what happens in a cluster. Calls come in the middle of an event: nothing that changes the
/// cluster may be called from them.
class RunListener {
public:
    virtual ~RunListener() = default;
    virtual void onEvent(const events::EventRecord&) {}
    virtual void onMessageSent(const MessageView&) {}
    virtual void onMessageLost(const MessageView&) {}
    virtual void onMessageArrived(const MessageView&) {}
    virtual void onFaultApplied(base::Instant, const Fault&) {}
};

/// What a node looks like from outside after an input; for judges.
struct NodeSample {
    base::Instant now{};
    /// The input was expire().
    bool expired = false;
    std::optional<base::Instant> deadline;
    /// Broadcasts that wait; counted now and then, else 0.
    std::uint64_t queued = 0;
};

/// Judges a run while it happens (see invariant_checker.h). As a watcher, it must not change the
/// cluster.
class RunChecker {
public:
    virtual ~RunChecker() = default;
    virtual void onNodeEvent(const GroundTruth& truth, HostId observer, base::Instant now,
                             const swim::Event& onNodeEvent) = 0;
    virtual void onSample(const GroundTruth& truth, HostId observer, const NodeSample& sample) = 0;
    virtual void onBoot(const GroundTruth& truth, HostId host, base::Instant now) = 0;
    virtual void onFaultApplied(const GroundTruth& truth, base::Instant now,
                                const Fault& fault) = 0;
};

}  // namespace swimscope::sim
