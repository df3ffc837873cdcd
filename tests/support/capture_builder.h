#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>

#include "engine/common/base/address.h"
#include "engine/common/base/time.h"
#include "engine/common/platform/file.h"

/// Builds pcap files. Binary data is a std::string, so that `+` joins headers. Checksums are 0.
namespace swimscope::test {

inline std::string encodeBigEndian(std::uint64_t value, int width) {
    std::string bytes;
    for (int shift = 8 * (width - 1); shift >= 0; shift -= 8) {
        bytes += static_cast<char>(value >> shift);
    }
    return bytes;
}

struct IpFields {
    std::uint8_t protocol = 17;
    /// IPv6 has an ID only in a fragment.
    std::uint16_t id = 0;
    /// In bytes, and a multiple of 8.
    std::size_t fragmentOffset = 0;
    bool hasMoreFragments = false;
    std::uint8_t ttl = 64;
};

/// One direction between two IPv4 or two IPv6 endpoints.
struct CaptureFlow {
    enum TcpFlag : std::uint8_t { kFin = 0x01, kSyn = 0x02, kReset = 0x04, kAck = 0x10 };

    base::Endpoint from;
    base::Endpoint to;

    CaptureFlow reversed() const { return {to, from}; }

    std::string ipPacket(std::string payload, const IpFields& fields) const {
        const auto number = encodeBigEndian;
        std::string addresses(base::asText(from.ip.bytes()));
        addresses += base::asText(to.ip.bytes());
        if (from.ip.isV4()) {
            return number(0x4500, 2) + number(20 + payload.size(), 2) + number(fields.id, 2) +
                   number(fields.fragmentOffset / 8 + (fields.hasMoreFragments ? 0x2000 : 0), 2) +
                   number(fields.ttl, 1) + number(fields.protocol, 1) + number(0, 2) + addresses +
                   payload;
        }
        const bool isFragment = fields.fragmentOffset > 0 || fields.hasMoreFragments;
        if (isFragment) {
            payload = number(fields.protocol, 1) +
                      number(fields.fragmentOffset + fields.hasMoreFragments, 3) +
                      number(fields.id, 4) + payload;
        }
        return number(0x60000000, 4) + number(payload.size(), 2) +
               number(isFragment ? 44 : fields.protocol, 1) + number(fields.ttl, 1) + addresses +
               payload;
    }

    std::string withUdpHeader(std::string_view data) const {
        const auto number = encodeBigEndian;
        return number(from.port, 2) + number(to.port, 2) + number(8 + data.size(), 2) +
               number(0, 2) + std::string(data);
    }

    std::string udpPacket(std::string_view data, const IpFields& fields = {}) const {
        return ipPacket(withUdpHeader(data), fields);
    }

    std::string tcpPacket(int flags, std::uint32_t sequence, std::string_view data = {},
                          std::uint32_t acknowledgment = 0) const {
        const auto number = encodeBigEndian;
        return ipPacket(number(from.port, 2) + number(to.port, 2) + number(sequence, 4) +
                            number(acknowledgment, 4) + number(0x5000 | flags, 2) +
                            number(0xffff, 2) + number(0, 4) + std::string(data),
                        {.protocol = 6});
    }
};

class CaptureBuilder {
public:
    enum class Link { Loopback = 0, Ethernet = 1, RawIp = 101, CookedV1 = 113, CookedV2 = 276 };

    /// Apply to the frames that follow. Only Link::CookedV2 has an interface.
    base::WallTime time{std::chrono::seconds(1'800'000'000)};
    std::uint32_t interfaceIndex = 1;

    explicit CaptureBuilder(Link link = Link::Ethernet, std::size_t snapshotLength = 262144)
        : m_link(link), m_snapshotLength(snapshotLength) {
        const auto number = encodeBigEndian;
        m_bytes = number(0xa1b23c4d, 4) + number(2, 2) + number(4, 2) + number(0, 8) +
                  number(snapshotLength, 4) + number(static_cast<int>(link), 4);
    }

    /// Adds a frame that already has its link header.
    void addFrame(const std::string& frame) {
        const auto number = encodeBigEndian;
        const std::int64_t nanoseconds = time.time_since_epoch().count();
        const std::string captured = frame.substr(0, m_snapshotLength);
        m_bytes += number(nanoseconds / 1'000'000'000, 4) + number(nanoseconds % 1'000'000'000, 4) +
                   number(captured.size(), 4) + number(frame.size(), 4) + captured;
    }

    void addIp(const std::string& packet) {
        addFrame(makeLinkHeader(packet[0] >> 4 == 6) + packet);
    }

    /// Adds a UDP packet with a new IP ID.
    void addUdp(const CaptureFlow& flow, std::string_view data) {
        addIp(flow.udpPacket(data, {.id = ++m_lastId}));
    }

    /// The data of both sides starts at `firstSequence`.
    void addHandshake(const CaptureFlow& flow, std::uint32_t firstSequence = 0) {
        addIp(flow.tcpPacket(CaptureFlow::kSyn, firstSequence - 1));
        addIp(flow.reversed().tcpPacket(CaptureFlow::kSyn | CaptureFlow::kAck, firstSequence - 1,
                                        {}, firstSequence));
    }

    /// Adds a whole connection.
    void addTcp(const CaptureFlow& flow, std::string_view request, std::string_view response = {}) {
        addHandshake(flow);
        addSegments(flow, request);
        addSegments(flow.reversed(), response);
        addIp(flow.tcpPacket(CaptureFlow::kFin | CaptureFlow::kAck, request.size()));
        addIp(flow.reversed().tcpPacket(CaptureFlow::kFin | CaptureFlow::kAck, response.size()));
    }

    const std::string& bytes() const { return m_bytes; }
    /// Removes and returns the bytes so far, to write a pipe or a large file in parts.
    std::string takeBytes() { return std::exchange(m_bytes, {}); }

private:
    void addSegments(const CaptureFlow& flow, std::string_view data) {
        constexpr std::size_t kSegmentSize = 1440;
        for (std::size_t offset = 0; offset < data.size(); offset += kSegmentSize) {
            addIp(flow.tcpPacket(CaptureFlow::kAck, offset, data.substr(offset, kSegmentSize)));
        }
    }

    std::string makeLinkHeader(bool isIpv6) const {
        const std::string etherType = encodeBigEndian(isIpv6 ? 0x86dd : 0x0800, 2);
        switch (m_link) {
            case Link::Loopback:
                return encodeBigEndian(isIpv6 ? 30 : 2, 4);
            case Link::Ethernet:
                return std::string(12, '\0') + etherType;
            case Link::CookedV1:
                return std::string(14, '\0') + etherType;
            case Link::CookedV2:
                return etherType + encodeBigEndian(interfaceIndex, 6) + std::string(12, '\0');
            case Link::RawIp:
                break;
        }
        return {};
    }

    Link m_link;
    std::size_t m_snapshotLength;
    std::string m_bytes;
    std::uint16_t m_lastId = 0;
};

/// A file with the given bytes, which is deleted on destruction.
class TemporaryCapture {
public:
    explicit TemporaryCapture(std::string_view bytes) {
        if (platform::createTemporaryFile(m_path)) {
            throw std::runtime_error("Cannot create " + m_path);
        }
        append(bytes);
    }
    TemporaryCapture(TemporaryCapture&&) = delete;
    ~TemporaryCapture() { std::filesystem::remove(m_path); }

    const std::string& path() const { return m_path; }
    void append(std::string_view bytes) const {
        std::ofstream(m_path, std::ios::binary | std::ios::app) << bytes;
    }

private:
    std::string m_path = std::filesystem::temp_directory_path() / "swimscope-capture";
};

}  // namespace swimscope::test
