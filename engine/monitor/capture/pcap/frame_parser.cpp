#include "engine/monitor/capture/pcap/frame_parser.h"

#include <algorithm>

namespace swimscope::capture {

namespace {

constexpr std::uint16_t kEtherTypeIpv4 = 0x0800;
constexpr std::uint16_t kEtherTypeIpv6 = 0x86dd;
constexpr std::uint16_t kEtherTypeBridging = 0x6558;
/// IEEE 802.1Q, IEEE 802.1ad and its nonstandard predecessor.
constexpr std::uint16_t kEtherTypesVlan[] = {0x8100, 0x88a8, 0x9100};

enum IpProtocol : std::uint8_t {
    kIpHopByHop = 0,
    kIpInIp = 4,
    kIpTcp = 6,
    kIpUdp = 17,
    kIpv6InIp = 41,
    kIpRouting = 43,
    kIpFragment = 44,
    kIpAuthentication = 51,
    kIpDestinationOptions = 60,
};

std::uint16_t readUint16(base::BytesView bytes, std::size_t offset) {
    return static_cast<std::uint16_t>(bytes[offset] << 8 | bytes[offset + 1]);
}

std::uint32_t readUint32(base::BytesView bytes, std::size_t offset) {
    return std::uint32_t{readUint16(bytes, offset)} << 16 | readUint16(bytes, offset + 2);
}

base::BytesView skipAtMost(base::BytesView bytes, std::size_t count) {
    return bytes.subspan(std::min(count, bytes.size()));
}

base::BytesView takeAtMost(base::BytesView bytes, std::size_t count) {
    return bytes.first(std::min(count, bytes.size()));
}

base::BytesView skipTypedHeader(base::BytesView frame, std::size_t typeOffset, std::size_t size) {
    while (frame.size() >= size) {
        const std::uint16_t etherType = readUint16(frame, typeOffset);
        if (etherType == kEtherTypeIpv4 || etherType == kEtherTypeIpv6) {
            return frame.subspan(size);
        }
        if (std::ranges::count(kEtherTypesVlan, etherType) == 0) {
            break;
        }
        typeOffset = size + 2;
        size += 4;
    }
    return {};
}

/// Returns the IP packet, or no bytes. See https://www.tcpdump.org/linktypes.html.
base::BytesView skipLinkHeader(LinkType linkType, base::BytesView frame) {
    switch (linkType) {
        case LinkType::Ethernet:
            return skipTypedHeader(frame, /*typeOffset=*/12, /*size=*/14);
        case LinkType::CookedV1:
            return skipTypedHeader(frame, /*typeOffset=*/14, /*size=*/16);
        case LinkType::CookedV2:
            return skipTypedHeader(frame, /*typeOffset=*/0, /*size=*/20);
        case LinkType::Loopback:
            // The address family depends on the capturing system, so the IP version is used.
            return skipAtMost(frame, 4);
        case LinkType::RawIp:
            break;
    }
    return frame;
}

/// Returns false if the packet is shorter than the header.
bool consumeHeader(IpPacket& packet, std::size_t size) {
    if (size > packet.size) {
        return false;
    }
    packet.payload = skipAtMost(packet.payload, size);
    packet.size -= size;
    return true;
}

/// Applies a length field, which is 0 with segmentation offload and in a jumbogram. Returns false
/// if the packet is shorter.
bool applyLengthField(IpPacket& packet, std::size_t length) {
    if (length > packet.size) {
        return false;
    }
    if (length > 0) {
        packet.payload = takeAtMost(packet.payload, length);
        packet.size = length;
    }
    return true;
}

/// Stops at a fragment header and at an invalid header. See RFC 8200 section 4.
void removeExtensionHeaders(IpPacket& packet) {
    while (packet.payload.size() >= 2) {
        const base::BytesView header = packet.payload;
        std::size_t size = 0;
        switch (packet.protocol) {
            case kIpHopByHop:
            case kIpRouting:
            case kIpDestinationOptions:
                size = (header[1] + 1u) * 8;
                break;
            case kIpAuthentication:
                size = (header[1] + 2u) * 4;
                break;
            default:
                return;
        }
        if (!consumeHeader(packet, size)) {
            return;
        }
        packet.protocol = header[0];
    }
}

/// See RFC 791 section 3.1.
bool readIpv4Header(IpPacket& packet) {
    constexpr std::size_t kMinSize = 20;
    const base::BytesView header = packet.payload;
    if (header.size() < kMinSize || header[0] >> 4 != 4) {
        return false;
    }
    const std::size_t size = (header[0] & 0x0fu) * 4;
    packet.id = readUint16(header, 4);
    packet.hasMoreFragments = (header[6] & 0x20) != 0;
    packet.fragmentOffset = (readUint16(header, 6) & 0x1fffu) * 8;
    packet.protocol = header[9];
    packet.from = *base::IpAddress::fromBytes(header.subspan(12, 4));
    packet.to = *base::IpAddress::fromBytes(header.subspan(16, 4));
    return size >= kMinSize && applyLengthField(packet, readUint16(header, 2)) &&
           consumeHeader(packet, size);
}

/// See RFC 8200 sections 3 and 4.5.
bool readIpv6Header(IpPacket& packet) {
    constexpr std::size_t kSize = 40;
    constexpr std::size_t kFragmentHeaderSize = 8;
    const base::BytesView header = packet.payload;
    if (header.size() < kSize) {
        return false;
    }
    packet.protocol = header[6];
    packet.from = *base::IpAddress::fromBytes(header.subspan(8, 16));
    packet.to = *base::IpAddress::fromBytes(header.subspan(24, 16));
    if (!consumeHeader(packet, kSize) || !applyLengthField(packet, readUint16(header, 4))) {
        return false;
    }
    removeExtensionHeaders(packet);
    if (packet.protocol != kIpFragment) {
        return true;
    }
    const base::BytesView fragment = packet.payload;
    if (fragment.size() < kFragmentHeaderSize) {
        return false;
    }
    packet.protocol = fragment[0];
    packet.fragmentOffset = readUint16(fragment, 2) & 0xfff8u;
    packet.hasMoreFragments = (fragment[3] & 1) != 0;
    packet.id = readUint32(fragment, 4);
    return consumeHeader(packet, kFragmentHeaderSize);
}

struct TunnelHeader {
    std::size_t size = 0;
    LinkType content = LinkType::Ethernet;
};

/// See RFC 7348 section 5, and RFC 8926 section 3.1.
std::optional<TunnelHeader> readUdpTunnelHeader(base::BytesView bytes) {
    constexpr std::size_t kSize = 8;
    constexpr std::uint8_t kVxlanFlags = 0x08;
    constexpr std::uint8_t kGroupPolicyFlag = 0x80;
    if (bytes.size() < kSize || bytes[7] != 0) {
        return std::nullopt;
    }
    if (bytes[0] == (kVxlanFlags | kGroupPolicyFlag) || readUint32(bytes, 0) == kVxlanFlags << 24) {
        return TunnelHeader{kSize};
    }
    const bool isGeneve = bytes[0] >> 6 == 0 && (bytes[1] & 0x3f) == 0;
    const std::size_t geneveSize = kSize + std::size_t{4} * bytes[0];
    const std::uint16_t etherType = readUint16(bytes, 2);
    if (isGeneve && etherType == kEtherTypeBridging) {
        return TunnelHeader{geneveSize};
    }
    if (isGeneve && (etherType == kEtherTypeIpv4 || etherType == kEtherTypeIpv6)) {
        return TunnelHeader{geneveSize, LinkType::RawIp};
    }
    return std::nullopt;
}

}  // namespace

std::optional<IpPacket> parseTunnel(IpPacket packet) {
    constexpr std::size_t kUdpHeaderSize = 8;
    removeExtensionHeaders(packet);
    std::optional<TunnelHeader> header;
    if (packet.protocol == kIpInIp || packet.protocol == kIpv6InIp) {
        header = {0, LinkType::RawIp};
    } else if (packet.protocol == kIpUdp && consumeHeader(packet, kUdpHeaderSize)) {
        header = readUdpTunnelHeader(packet.payload);
    }
    if (!header || !consumeHeader(packet, header->size)) {
        return std::nullopt;
    }
    std::optional<IpPacket> inner =
        parseIpPacket(header->content, {.time = packet.time,
                                        .bytes = packet.payload,
                                        .missingBytes = packet.size - packet.payload.size()});
    if (inner) {
        inner->cutAt = inner->cutAt ? packet.cutAt : std::nullopt;
        inner->capturePoint = packet.capturePoint;
    }
    return inner;
}

std::optional<IpPacket> parseIpPacket(LinkType linkType, const CapturedFrame& frame) {
    const base::BytesView bytes = skipLinkHeader(linkType, frame.bytes);
    if (bytes.empty()) {
        return std::nullopt;
    }
    IpPacket packet{
        .time = frame.time, .payload = bytes, .size = bytes.size() + frame.missingBytes};
    const bool isValid = bytes[0] >> 4 == 6 ? readIpv6Header(packet) : readIpv4Header(packet);
    if (!isValid) {
        return std::nullopt;
    }
    if (packet.payload.size() < packet.size) {
        packet.cutAt = static_cast<std::uint32_t>(frame.bytes.size());
    }
    if (linkType == LinkType::CookedV2) {
        const std::uint64_t interfaceIndex = readUint32(frame.bytes, 4);
        const std::uint8_t direction = frame.bytes[10];
        packet.capturePoint = interfaceIndex << 8 | direction;
    }
    return packet;
}

// See RFC 768.
std::optional<TransportPayload> parseUdp(IpPacket packet) {
    constexpr std::size_t kSize = 8;
    removeExtensionHeaders(packet);
    const base::BytesView header = packet.payload;
    if (packet.protocol != kIpUdp || header.size() < kSize) {
        return std::nullopt;
    }
    // A cut first fragment is shorter than its length field.
    const bool hasValidLength = packet.cutAt || applyLengthField(packet, readUint16(header, 4));
    if (!hasValidLength || !consumeHeader(packet, kSize)) {
        return std::nullopt;
    }
    return TransportPayload{.time = packet.time,
                            .from = {packet.from, readUint16(header, 0)},
                            .to = {packet.to, readUint16(header, 2)},
                            .bytes = packet.payload,
                            .cutAt = packet.cutAt};
}

// See RFC 9293 section 3.1.
std::optional<TcpSegment> parseTcp(IpPacket packet) {
    constexpr std::size_t kMinSize = 20;
    enum Flag : std::uint8_t { kFin = 0x01, kSyn = 0x02, kReset = 0x04, kAck = 0x10 };
    removeExtensionHeaders(packet);
    const base::BytesView header = packet.payload;
    if (packet.protocol != kIpTcp || header.size() < kMinSize) {
        return std::nullopt;
    }
    const std::size_t size = (header[12] >> 4) * 4u;
    if (size < kMinSize || !consumeHeader(packet, size)) {
        return std::nullopt;
    }
    const std::uint8_t flags = header[13];
    TcpSegment segment{.time = packet.time,
                       .from = {packet.from, readUint16(header, 0)},
                       .to = {packet.to, readUint16(header, 2)},
                       .sequence = readUint32(header, 4),
                       .isSyn = (flags & kSyn) != 0,
                       .isFin = (flags & kFin) != 0,
                       .isReset = (flags & kReset) != 0,
                       .payload = packet.payload,
                       .size = packet.size,
                       .cutAt = packet.cutAt};
    if (segment.isSyn) {
        ++segment.sequence;
    }
    if ((flags & kAck) != 0) {
        segment.acknowledgment = readUint32(header, 8);
    }
    return segment;
}

}  // namespace swimscope::capture
