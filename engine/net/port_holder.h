#pragma once

#include <cstdint>
#include <memory>

#include "engine/base/address.h"
#include "engine/net/loop.h"

namespace swimscope::net {

/// Reserves a port while no node listens on it, so that the node can listen on the same address
/// later. Best effort: errors are ignored. Use only on the loop's thread.
class PortHolder {
public:
    /// What peers observe in the meantime.
    enum class Traffic : std::uint8_t {
        /// Connections and packets are refused, as if the process had exited.
        Refused,
        /// Connections time out and packets get no response, as behind a firewall.
        Dropped,
    };

    PortHolder(Loop& loop, const base::Endpoint& at, Traffic traffic);
    ~PortHolder();

private:
    struct Impl;

    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::net
