#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>

#include "engine/monitor/capture/pcap/frame_parser.h"

namespace swimscope::capture {

/// Finds the UDP packets that `tcpdump -i any` has recorded on several interfaces, such as both
/// ports of a bridge. They have the same endpoints, data and IP ID within kDuplicateWindow. The TTL
/// and the checksums may differ. TCP needs no filter, because it has sequence numbers.
///
/// IPv6 has no ID, so there an equal packet is a new transmission only if it has the interface and
/// direction of the first one. Only Linux cooked v2 records the interface.
class DuplicateFilter {
public:
    /// Returns false for a duplicate. `udp` is the content of `packet`.
    bool admit(const IpPacket& packet, const TransportPayload& udp);

private:
    struct Transmission {
        std::size_t hash = 0;
        base::WallTime time{};
        std::optional<std::uint64_t> capturePoint{};
    };

    /// Newest first.
    std::deque<Transmission> m_recent;
};

}  // namespace swimscope::capture
