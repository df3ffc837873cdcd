#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace swimscope::apps {

/// The service that a product runs on one of its default ports.
enum class PortService : std::uint8_t { Gossip, Commands, Http, Grpc, Dns, Metrics };

/// A default port of a memberlist-based product.
struct ProductPort {
    std::uint16_t port;
    std::string_view product;
    PortService use;
    /// The gossip port of the same product.
    std::uint16_t gossip;
};

/// Looks up a port among the products' documented defaults. Returns nullopt for an unknown port.
std::optional<ProductPort> findProductPort(std::uint16_t port);

}  // namespace swimscope::apps
