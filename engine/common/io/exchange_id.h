#pragma once

#include <compare>
#include <cstdint>

namespace swimscope::io {

/// Identifies a stream between a state machine and its driver. The state machine assigns odd IDs to
/// outbound streams and the driver assigns even IDs to inbound ones, so they never collide.
struct ExchangeId {
    std::uint64_t value = 0;
    auto operator<=>(const ExchangeId&) const = default;
};

/// Identifies a host name lookup.
struct ResolveId {
    std::uint64_t value = 0;
    auto operator<=>(const ResolveId&) const = default;
};

}  // namespace swimscope::io
