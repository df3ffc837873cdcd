#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "engine/monitor/capture/pcap/pcap_reader.h"

/// Parses the headers of one frame. Each function returns nothing for another protocol and for an
/// invalid or cut header. Checksums are ignored, because a capture on the sending host precedes
/// their calculation by the network card. The results point into the frame.
///
/// libtins 4.0, the version in Debian 12, cannot replace this folder. It lacks Linux cooked v2,
/// IPv6 reassembly, a bound for IPv4 fragments and a static archive.
namespace swimscope::capture {

enum class LinkType : std::uint8_t { Ethernet, Loopback, RawIp, CookedV1, CookedV2 };

/// An IPv4 or IPv6 packet, or a fragment of one.
struct IpPacket {
    base::WallTime time{};
    base::IpAddress from{};
    base::IpAddress to{};
    std::uint8_t protocol = 0;
    /// Unset for IPv6 without a fragment header.
    std::optional<std::uint32_t> id{};
    /// In bytes.
    std::size_t fragmentOffset = 0;
    bool hasMoreFragments = false;
    /// The captured part of the payload, without the padding of the link layer.
    base::BytesView payload{};
    /// Size of the payload on the wire.
    std::size_t size = 0;
    /// See TransportPayload::cutAt.
    std::optional<std::uint32_t> cutAt{};
    /// Identifies the interface and the direction. Set only for LinkType::CookedV2.
    std::optional<std::uint64_t> capturePoint{};

    bool isFragment() const { return fragmentOffset > 0 || hasMoreFragments; }
};

struct TcpSegment {
    base::WallTime time{};
    base::Endpoint from{};
    base::Endpoint to{};
    /// Sequence number of the first byte of data, so one more than in the header of a SYN.
    std::uint32_t sequence = 0;
    std::optional<std::uint32_t> acknowledgment{};
    bool isSyn = false;
    bool isFin = false;
    bool isReset = false;
    /// As in IpPacket.
    base::BytesView payload{};
    std::size_t size = 0;
    std::optional<std::uint32_t> cutAt{};
};

std::optional<IpPacket> parseIpPacket(LinkType linkType, const CapturedFrame& frame);
/// Returns the IP packet inside a whole packet of VXLAN, Geneve or IP-in-IP. A tunnel is recognized
/// by its headers and not by its port, which differs between products.
std::optional<IpPacket> parseTunnel(IpPacket packet);
/// `packet` must start at fragment offset 0.
std::optional<TransportPayload> parseUdp(IpPacket packet);
std::optional<TcpSegment> parseTcp(IpPacket packet);

}  // namespace swimscope::capture
