#pragma once

#include <functional>
#include <memory>
#include <string>

#include "engine/base/address.h"
#include "engine/base/bytes.h"
#include "engine/net/loop.h"
#include "engine/wire/security.h"

namespace swimscope::session {

/// Answers pings in place of an engine thread that is at heavy work, so that a node that is only
/// busy is not taken for dead.
///
/// It has a thread of its own, which sleeps until datagrams wait and gives the engine
/// kEngineStallThreshold to take them. Then it takes them itself: a ping for us is answered, and
/// each of them is handed to the engine, which does all that it always does. That a ping is then
/// answered twice disturbs nobody. An engine that has taken nothing for kMaxFallbackTime hangs, and
/// the others shall see it.
class FallbackPingResponder {
public:
    struct Node {
        std::string name;
        /// Pings of nodes that do not say their name are not answered.
        bool namesRequired = false;
    };
    /// What the engine thread does with a datagram that was taken in its place.
    using PacketHandler = std::function<void(const base::Endpoint& from, base::BytesView bytes)>;

    /// The socket has to outlive it. Throws std::runtime_error if no file descriptor or thread is
    /// available.
    FallbackPingResponder(net::Loop& loop, int udpSocket, Node node, const wire::Security& security,
                          PacketHandler onPacket);
    ~FallbackPingResponder();

    /// Once it is done with the next datagrams it sleeps until this time is over, which is above 0;
    /// a later call takes the place of this.
    void sleepFor(base::Duration time);
    /// Keys can change while a node runs.
    void setSecurity(const wire::Security& security);

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::session
