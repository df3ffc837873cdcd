#pragma once

#include <memory>

#include "engine/base/address.h"
#include "engine/net/loop.h"

namespace swimscope::net {

/// Reserves a TCP port while no node listens on it, so that a stopped node can restart on the same
/// address. Connections are refused in the meantime. Best effort: errors are ignored. Use only on
/// the loop's thread.
class PortHolder {
public:
    PortHolder(Loop& loop, const base::Endpoint& at);
    ~PortHolder();

private:
    struct Socket;

    std::unique_ptr<Socket> m_socket;
};

}  // namespace swimscope::net
