#pragma once

#include <cstddef>

#include "engine/common/base/time.h"
#include "engine/node/swim/options.h"

namespace swimscope::diagnosis {

/// Time within which a suspected node receives the suspicion and refutes it.
inline constexpr base::Duration kRefuteTime = std::chrono::seconds(8);

/// Returns the maximum time for gossip to reach all nodes: memberlist's default retransmit limit
/// (protocol.md 5.5) times its slowest default gossip interval, which is that for a WAN.
inline base::Duration estimateGossipPropagationTime(std::size_t clusterSize) {
    constexpr std::uint32_t kRetransmitMult = 4;
    return swim::retransmitLimit(kRetransmitMult, clusterSize) * std::chrono::milliseconds(500);
}

/// Returns the approximate time for push/pull to repair what gossip has missed: two of memberlist's
/// default push/pull intervals for a LAN.
inline base::Duration estimateAntiEntropyTime(std::size_t clusterSize) {
    return 2 * swim::pushPullScale(std::chrono::seconds(30), clusterSize);
}

}  // namespace swimscope::diagnosis
