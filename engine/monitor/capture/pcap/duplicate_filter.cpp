#include "engine/monitor/capture/pcap/duplicate_filter.h"

#include <algorithm>

#include "engine/common/base/endpoint_hash.h"
#include "engine/monitor/capture/pcap/limits.h"

namespace swimscope::capture {

namespace {

std::size_t hashTransmission(const TransportPayload& udp, std::size_t ipId) {
    // A prime above every port and IPv4 ID, so that their differences cannot cancel each other.
    constexpr std::size_t kFactor = 1000003;
    std::size_t hash = std::hash<std::string_view>()(base::asText(udp.bytes));
    hash = hash * kFactor + base::EndpointHash()(udp.from);
    hash = hash * kFactor + base::EndpointHash()(udp.to);
    return hash * kFactor + ipId;
}

}  // namespace

bool DuplicateFilter::admit(const IpPacket& packet, const TransportPayload& udp) {
    const std::size_t hash = hashTransmission(udp, packet.id.value_or(0));
    const auto equal = std::ranges::find(m_recent, hash, &Transmission::hash);
    if (equal != m_recent.end() && std::chrono::abs(udp.time - equal->time) <= kDuplicateWindow) {
        const bool isSentAgain =
            !packet.id && packet.capturePoint && packet.capturePoint == equal->capturePoint;
        if (!isSentAgain) {
            return false;
        }
    }
    if (m_recent.size() == kMaxDuplicateCandidates) {
        m_recent.pop_back();
    }
    m_recent.push_front({hash, udp.time, packet.capturePoint});
    return true;
}

}  // namespace swimscope::capture
