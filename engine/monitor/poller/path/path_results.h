#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/time.h"

namespace swimscope::poller {

/// One ping of a series.
struct PingSample {
    base::Instant sentAt{};
    /// Round-trip time, or nullopt if no ack arrived before the end of the series.
    std::optional<base::Duration> rtt;
};
/// An indirect probe for which the helper returned an ack or a nack.
struct PeerProbe {
    std::string peer;
    bool isAcked = false;
};
/// Result of SendPingSeries.
struct PingSeriesCompleted {
    std::string node;
    base::Endpoint address;
    /// In the order of sending. The last ping is acked unless the node had stopped responding.
    std::vector<PingSample> pings = {};
    std::vector<PeerProbe> peers = {};
};
/// Result of SendPaddedPings.
struct PaddedPingsCompleted {
    enum class Result : std::uint8_t {
        NoLimit,       ///< A packet of 1,500 bytes was acked.
        Limited,       ///< Packets above `maxPacketSize` are lost, and smaller ones are acked.
        Inconclusive,  ///< Small pings were lost too, or the loss did not depend on the size.
    };
    std::string node;
    base::Endpoint address;
    Result result = Result::Inconclusive;
    /// Size in bytes including the IP header, rounded down to a multiple of 4.
    std::size_t maxPacketSize = 0;
};

}  // namespace swimscope::poller
