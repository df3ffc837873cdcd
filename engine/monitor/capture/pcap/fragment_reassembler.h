#pragma once

#include <cstddef>
#include <list>
#include <optional>
#include <vector>

#include "engine/monitor/capture/pcap/frame_parser.h"
#include "engine/monitor/capture/pcap/reassembly_buffer.h"

namespace swimscope::capture {

/// Reassembles IPv4 and IPv6 packets. Like a receiver, it discards a packet that lacks a fragment.
class FragmentReassembler {
public:
    /// Returns the packet that `fragment` completes, which is valid until the next call. A first
    /// fragment that the snapshot length has cut is returned at once. `frames` carry
    /// `fragment`, and afterward the returned packet.
    std::optional<IpPacket> add(const IpPacket& fragment, std::vector<StoredFrame>& frames);

private:
    struct PartialPacket {
        /// The earliest fragment, without its payload.
        IpPacket header{};
        ReassemblyBuffer buffer{};
        /// Known from the last fragment.
        std::optional<std::size_t> size{};
        std::vector<StoredFrame> frames{};
        std::size_t frameMemory = 0;
    };

    std::list<PartialPacket>::iterator findOrAdd(const IpPacket& fragment);

    /// Newest first.
    std::list<PartialPacket> m_packets;
    ReassemblyBuffer m_completed;
};

}  // namespace swimscope::capture
