#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"
#include "engine/simulator/sim/ids.h"
#include "engine/simulator/sim/network/network.h"

namespace swimscope::sim {

/// A UDP packet, a TCP write or a failed TCP handshake, as passed to listeners. Valid only during
/// the call.
struct MessageView {
    Transport transport = Transport::Datagram;
    /// Serial number of a UDP packet that has entered the network, for DropPacket. Otherwise 0.
    std::uint64_t serial = 0;
    HostId from = kNoHost;
    /// kNoHost if no host has the destination address.
    HostId to = kNoHost;
    base::Instant sent{};
    /// Not set for a message that is lost when it is sent.
    base::Instant arrival{};
    /// The payload size in bytes, which is 0 for a handshake.
    std::size_t size = 0;
    /// The encoded message. Empty for a push/pull whose member list is passed in memory instead of
    /// being encoded (see ClusterOptions::inMemoryPushPull).
    base::BytesView bytes = {};
    /// True if TCP repeats the message because it was lost.
    bool isRetransmission = false;
};

/// Receives the traffic of a simulated network.
class MessageListener {
public:
    virtual ~MessageListener() = default;
    virtual void onMessageSent(const MessageView&) {}
    /// Called instead of onMessageSent() for a message that the network drops. Also called at the
    /// arrival of a UDP packet that was dropped in flight, or that no process receives.
    virtual void onMessageLost(const MessageView&) {}
};

}  // namespace swimscope::sim
