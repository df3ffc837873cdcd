#pragma once

#include <memory>
#include <span>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/result.h"
#include "engine/common/net/loop.h"

namespace swimscope::net {

struct BoundSocket;

/// TCP and UDP sockets bound to one or more addresses. Both protocols use the same port on each
/// address.
class Sockets {
public:
    /// Binds TCP and UDP. Port 0 selects a port that is free for both (10 attempts). Requests a 4
    /// MiB UDP receive buffer, halving it until the kernel accepts. An error reads like
    /// "127.0.0.1:7946 is in use by another program".
    static base::Result<std::unique_ptr<Sockets>> bind(Loop& loop, const base::Endpoint& at);
    /// Binds all addresses or none. Packets are sent from the first by default. A later address
    /// with port 0 uses the port of the first.
    static base::Result<std::unique_ptr<Sockets>> bind(Loop& loop,
                                                       std::span<const base::Endpoint> at);
    /// Returns no sockets, for a Driver whose state machine only opens TCP connections.
    static std::unique_ptr<Sockets> makeEmpty();
    ~Sockets();

    /// Returns the first bound address.
    base::Endpoint localEndpoint() const;

    /// Returns the sockets in the order in which they were bound. The reference is mutable so that
    /// the Driver can move the sockets out.
    std::vector<BoundSocket>& boundSockets() { return m_boundSockets; }

private:
    Sockets();
    std::vector<BoundSocket> m_boundSockets;
};

}  // namespace swimscope::net
