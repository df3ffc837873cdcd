#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace swimscope::apps {

/// What a product listens for on one of its usual ports.
enum class PortUse : std::uint8_t { Gossip, Commands, Http, Grpc, Dns, Metrics };

/// A port that a gossiping product uses unless it is told otherwise.
struct ProductPort {
    std::uint16_t port;
    std::string_view product;
    PortUse use;
    /// Where the same product's members gossip.
    std::uint16_t gossip;
};

/// From the products' own lists of ports; nothing for a port that none of them claims.
std::optional<ProductPort> findProductPort(std::uint16_t port);

}  // namespace swimscope::apps
