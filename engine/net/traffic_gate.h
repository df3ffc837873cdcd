#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "engine/base/address.h"
#include "engine/base/bytes.h"
#include "engine/base/time.h"

namespace swimscope::net {

/// The fault injection decision for one packet: whether it is lost, delayed or duplicated.
struct PacketDecision {
    bool lost = false;
    base::Duration delay{};
    /// If set, a duplicate is delivered after this delay.
    std::optional<base::Duration> duplicateDelay{};
    /// ID of the packet and its duplicate. While the packet is delayed, the ID can be passed to
    /// GatedStateMachine::dropDelayedPacket() or postponeDelayedPacket().
    std::uint64_t ticket = 0;
};

/// Opaque ID that a TrafficGate assigns to the remote end of a stream. The ID is passed back to the
/// gate with each segment.
using StreamPeerId = std::uint32_t;

/// Fault injection policy that decides the loss and delay of traffic between a state machine and
/// its sockets. Called on the loop's thread for every packet and stream segment, and again for each
/// retry of a blocked segment.
class TrafficGate {
public:
    virtual ~TrafficGate() = default;

    /// Decides whether an outgoing packet is lost, delayed or duplicated. `bytes` is valid only
    /// during the call.
    virtual PacketDecision filterOutgoing(base::Instant now, const base::Endpoint& to,
                                          base::BytesView bytes) = 0;
    /// Decides whether an incoming packet is lost, delayed or duplicated.
    virtual PacketDecision filterIncoming(base::Instant now, const base::Endpoint& from,
                                          base::BytesView bytes) = 0;

    /// Returns the peer ID for a new stream. `dialed` is true for an outbound one.
    virtual StreamPeerId identifyPeer(const base::Endpoint& peer, bool dialed) = 0;
    /// Returns the delay of a stream segment, or nullopt while the link is blocked. Opening and
    /// closing also count as segments.
    virtual std::optional<base::Duration> segmentDelay(base::Instant now, StreamPeerId peerId,
                                                       bool isOutgoing, std::size_t bytes) = 0;

    /// Returns the processing delay for the state machine's next input.
    virtual base::Duration inputDelay() { return {}; }
};

}  // namespace swimscope::net
