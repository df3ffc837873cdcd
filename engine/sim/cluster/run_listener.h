#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/events/event_record.h"
#include "engine/sim/cluster/fault.h"
#include "engine/sim/ids.h"
#include "engine/sim/network/packet_pool.h"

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
    /// Called after the node of a host has run its expired timers.
    virtual void onTimersExpired(HostId) {}
};

}  // namespace swimscope::sim
