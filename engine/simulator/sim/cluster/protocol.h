#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "engine/node/swim/options.h"

namespace swimscope::sim {

/// The mechanisms that simulated nodes use. Each value includes those of the previous one.
enum class Protocol : std::uint8_t {
    /// Probes, indirect probes, piggybacking and suspicion (Das, Gupta and Motivala, 2002).
    Swim,
    /// Adds gossip packets, periodic push/pulls and TCP pings.
    Memberlist,
    /// Adds the health score with nacks, dynamic suspicion timeouts and the buddy system (Dadgar,
    /// Phillips and Currey, 2018). This is memberlist's default.
    Lifeguard,
};

inline constexpr std::array kProtocols{Protocol::Swim, Protocol::Memberlist, Protocol::Lifeguard};

/// Returns "swim", "memberlist" or "lifeguard".
std::string_view protocolKeyword(Protocol protocol);

/// Switches off the mechanisms that are not part of `protocol`.
swim::Options restrictToProtocol(swim::Options options, Protocol protocol);

}  // namespace swimscope::sim
