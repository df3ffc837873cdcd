#include "engine/monitor/capture/pcap/fragment_reassembler.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "engine/monitor/capture/pcap/limits.h"

namespace swimscope::capture {

std::optional<IpPacket> FragmentReassembler::add(const IpPacket& fragment,
                                                 std::vector<StoredFrame>& frames) {
    if (fragment.cutAt) {
        return fragment.fragmentOffset == 0 ? std::optional(fragment) : std::nullopt;
    }
    const auto partial = findOrAdd(fragment);
    partial->buffer.insert(fragment.fragmentOffset, fragment.payload);
    for (StoredFrame& frame : std::exchange(frames, {})) {
        partial->frameMemory += frame.memoryUsage();
        partial->frames.push_back(std::move(frame));
    }
    if (std::max(partial->buffer.memory(), partial->frameMemory) > kMaxFragmentMemory) {
        m_packets.erase(partial);
        return std::nullopt;
    }
    if (!fragment.hasMoreFragments) {
        partial->size = fragment.fragmentOffset + fragment.size;
    }
    if (partial->size != partial->buffer.contiguous().size()) {
        return std::nullopt;
    }
    m_completed = std::move(partial->buffer);
    frames = std::move(partial->frames);
    IpPacket packet = partial->header;
    m_packets.erase(partial);
    packet.payload = m_completed.contiguous();
    packet.size = packet.payload.size();
    return packet;
}

std::list<FragmentReassembler::PartialPacket>::iterator FragmentReassembler::findOrAdd(
    const IpPacket& fragment) {
    const auto key = [](const IpPacket& packet) {
        return std::tie(packet.id, packet.protocol, packet.from, packet.to);
    };
    const auto found = std::ranges::find_if(m_packets, [&](const PartialPacket& partial) {
        return key(partial.header) == key(fragment) &&
               std::chrono::abs(fragment.time - partial.header.time) <= kFragmentTimeout;
    });
    if (found != m_packets.end()) {
        return found;
    }
    if (m_packets.size() == kMaxFragmentedPackets) {
        m_packets.pop_back();
    }
    m_packets.push_front(
        {{fragment.time, fragment.from, fragment.to, fragment.protocol, fragment.id}});
    return m_packets.begin();
}

}  // namespace swimscope::capture
