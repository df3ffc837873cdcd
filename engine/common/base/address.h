#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/common/base/bytes.h"

namespace swimscope::base {

/// An IP address in its wire form: 4 bytes, 16 bytes (IPv6 or IPv4-mapped), or any other length up
/// to 16 that a peer sent. The bytes are stored verbatim because peers compare them that way.
/// Mapped addresses are unmapped only to connect and to display.
/// A link-local address may carry a scope ID (interface index). Comparisons ignore it, because
/// peers do not transmit it.
class IpAddress {
public:
    static constexpr std::size_t kMaxBytes = 16;

    IpAddress() = default;
    /// Returns nullopt if `bytes` is longer than kMaxBytes.
    static std::optional<IpAddress> fromBytes(BytesView bytes);
    /// Parses text such as "127.0.0.1" (4 bytes), "::1" (16 bytes) or "fe80::1%eth0". Returns
    /// nullopt if the text is invalid or this host has no such interface.
    static std::optional<IpAddress> parse(std::string_view text);
    static IpAddress v4(std::uint8_t a, std::uint8_t b, std::uint8_t c, std::uint8_t d) {
        IpAddress out;
        out.m_bytes = {a, b, c, d};
        out.m_size = 4;
        return out;
    }

    BytesView bytes() const { return {m_bytes.data(), m_size}; }
    bool empty() const { return m_size == 0; }
    bool equalsBytes(BytesView bytes) const { return equal(bytes, this->bytes()); }
    /// Converts an IPv4-mapped address to its 4-byte form. Returns other addresses unchanged.
    IpAddress unmapped() const {
        return m_size != 4 && isMapped() ? v4(m_bytes[12], m_bytes[13], m_bytes[14], m_bytes[15])
                                         : *this;
    }
    bool isV4() const { return m_size == 4 || isMapped(); }
    bool isV6() const { return m_size == kMaxBytes && !isMapped(); }
    bool isLoopback() const;
    bool isUnspecified() const;
    /// Returns true for 169.254.0.0/16 and fe80::/10.
    bool isLinkLocal() const;
    /// Returns the index of the network interface on this host, or 0 if there is none or it is
    /// unknown.
    std::uint32_t scopeId() const { return m_scopeId; }
    IpAddress withScopeId(std::uint32_t scope) const;
    /// Returns the standard notation, or "?" and hex digits if the length is neither 4 nor 16
    /// bytes.
    std::string toString() const;

    std::strong_ordering operator<=>(const IpAddress& other) const {
        const auto order = m_bytes <=> other.m_bytes;
        return order != 0 ? order : m_size <=> other.m_size;
    }
    bool operator==(const IpAddress& other) const {
        return m_bytes == other.m_bytes && m_size == other.m_size;
    }

private:
    bool isMapped() const;

    std::array<std::uint8_t, kMaxBytes> m_bytes{};
    std::uint8_t m_size = 0;
    std::uint32_t m_scopeId = 0;
};

/// Parses a decimal port number from 0 to 65535. Returns nullopt for any other text.
std::optional<std::uint16_t> parsePort(std::string_view text);

/// The parts of "HOST", "HOST:PORT", "[IPv6]" or "[IPv6]:PORT". Text with several colons and no
/// brackets is a bare IPv6 address. The views point into the input and are not validated.
struct HostPort {
    std::string_view host;
    std::optional<std::string_view> port;
    bool bracketed = false;
};
HostPort splitHostPort(std::string_view text);

struct Endpoint {
    IpAddress ip;
    std::uint16_t port = 0;

    /// Formats the endpoint as "10.0.0.1:7946" or "[::1]:7946".
    std::string toString() const;
    /// Appends the result of toString() to `out`, avoiding a temporary string for IPv4.
    void appendTo(std::string& out) const;
    /// Parses the output of toString(). The port is required, and mapped IPv4 round-trips as 4
    /// bytes. Returns nullopt for invalid text, including the "?hex" form.
    static std::optional<Endpoint> parse(std::string_view text);
    /// Compares address and port, treating IPv4-mapped and plain IPv4 addresses as equal.
    bool isSameAddress(const Endpoint& other) const;

    auto operator<=>(const Endpoint&) const = default;
    bool operator==(const Endpoint&) const = default;
};

}  // namespace swimscope::base
