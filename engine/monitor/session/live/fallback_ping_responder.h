#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/net/loop.h"
#include "engine/node/wire/security.h"

namespace swimscope::session {

/// Answers pings while the engine thread is busy, so that peers do not declare a busy node dead.
/// A helper thread waits for UDP packets and gives the engine kEngineStallThreshold to read them.
/// It then reads them itself, acks pings for the local node and forwards every packet to the
/// engine. The resulting duplicate acks are harmless. If the engine processes nothing for
/// kMaxFallbackTime, it is considered hung and the responder stops answering.
class FallbackPingResponder {
public:
    struct Node {
        std::string name;
        std::optional<base::Bytes> ackPayload = std::nullopt;
    };
    /// Called on the engine thread for each packet that the responder has read.
    using PacketHandler = std::function<void(const base::Endpoint& from, base::BytesView bytes)>;

    /// The socket must outlive the responder. Throws std::runtime_error if no file descriptor or
    /// thread is available.
    FallbackPingResponder(net::Loop& loop, int udpSocket, Node node, const wire::Security& security,
                          PacketHandler onPacket);
    ~FallbackPingResponder();

    /// Makes the helper thread sleep until `time` has elapsed. If the thread is already waiting for
    /// packets, it handles the next ones before it sleeps. `time` must be positive. A later call
    /// replaces the deadline.
    void sleepFor(base::Duration time);
    /// Updates the keys and verification flags, which can change at run time.
    void setSecurity(const wire::Security& security);

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::session
