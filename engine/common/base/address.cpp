#include "engine/common/base/address.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string>

#include "engine/common/platform/network.h"

namespace swimscope::base {

namespace {

constexpr std::size_t kV4Bytes = 4;
constexpr std::size_t kV6Bytes = 16;
constexpr std::size_t kMaxOctetDigits = 3;

/// Writes dotted-decimal text to a buffer of at least 16 characters and returns its end. Avoids
/// inet_ntop, which uses printf and is too slow for thousands of addresses.
char* writeV4(BytesView bytes, char* out) {
    for (const std::uint8_t byte : bytes) {
        out = std::to_chars(out, out + kMaxOctetDigits, byte).ptr;
        *out++ = '.';
    }
    return out - 1;
}

}  // namespace

std::optional<std::uint16_t> parsePort(std::string_view text) {
    std::uint16_t port = 0;
    const char* end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data(), end, port);
    if (text.empty() || error != std::errc() || stop != end) {
        return std::nullopt;
    }
    return port;
}

HostPort splitHostPort(std::string_view text) {
    HostPort parts{text, std::nullopt, false};
    const std::size_t colon = text.rfind(':');
    const std::size_t bracket = text.starts_with('[') ? text.rfind(']') : std::string_view::npos;
    const bool closed = bracket != std::string_view::npos;
    const bool only = !text.starts_with('[') && text.find(':') == colon;
    if (colon != std::string_view::npos && (closed ? colon > bracket : only)) {
        parts.port = text.substr(colon + 1);
        parts.host = text.substr(0, colon);
    }
    if (parts.host.size() >= 2 && parts.host.starts_with('[') && parts.host.ends_with(']')) {
        parts.host = parts.host.substr(1, parts.host.size() - 2);
        parts.bracketed = true;
    }
    return parts;
}

std::optional<IpAddress> IpAddress::fromBytes(BytesView bytes) {
    if (bytes.size() > kMaxBytes) {
        return std::nullopt;
    }
    IpAddress out;
    std::copy(bytes.begin(), bytes.end(), out.m_bytes.begin());
    out.m_size = static_cast<std::uint8_t>(bytes.size());
    return out;
}

std::optional<IpAddress> IpAddress::parse(std::string_view text) {
    const auto raw = platform::parseAddress(std::string(text));
    return raw ? std::optional(fromBytes(raw->bytes)->withScopeId(raw->scopeId)) : std::nullopt;
}

bool IpAddress::isMapped() const {
    constexpr std::array<std::uint8_t, 12> kPrefix{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff};
    return m_size == kV6Bytes && std::equal(kPrefix.begin(), kPrefix.end(), m_bytes.begin());
}

bool IpAddress::isLoopback() const {
    if (isV4()) {
        return m_bytes[m_size - kV4Bytes] == 127;
    }
    return isV6() && m_bytes[15] == 1 &&
           std::all_of(m_bytes.begin(), m_bytes.end() - 1, [](std::uint8_t b) { return b == 0; });
}

bool IpAddress::isUnspecified() const {
    const BytesView plain = isV4() ? bytes().last(kV4Bytes) : bytes();
    return (isV4() || isV6()) &&
           std::all_of(plain.begin(), plain.end(), [](std::uint8_t b) { return b == 0; });
}

bool IpAddress::isLinkLocal() const {
    // The ranges are 169.254.0.0/16 and fe80::/10.
    if (isV4()) {
        const IpAddress plain = unmapped();
        return plain.m_bytes[0] == 169 && plain.m_bytes[1] == 254;
    }
    return isV6() && m_bytes[0] == 0xfe && (m_bytes[1] & 0xc0) == 0x80;
}

IpAddress IpAddress::withScopeId(std::uint32_t scope) const {
    IpAddress out = *this;
    out.m_scopeId = scope;
    return out;
}

std::string IpAddress::toString() const {
    const IpAddress plain = unmapped();
    if (plain.m_size == kV4Bytes) {
        char text[sizeof "255.255.255.255"];
        return {text, writeV4(plain.bytes(), text)};
    }
    if (plain.m_size == kV6Bytes) {
        return platform::formatAddress({toBytes(bytes()), m_scopeId});
    }
    return "?" + toHex(plain.bytes());
}

std::string Endpoint::toString() const {
    std::string text;
    appendTo(text);
    return text;
}

void Endpoint::appendTo(std::string& out) const {
    if (!ip.isV4()) {
        out += (ip.isV6() ? "[" + ip.toString() + "]" : ip.toString()) + ":" + std::to_string(port);
        return;
    }
    char text[sizeof "255.255.255.255:65535"];
    char* end = writeV4(ip.bytes().last(kV4Bytes), text);
    *end++ = ':';
    out.append(text, static_cast<std::size_t>(std::to_chars(end, std::end(text), port).ptr - text));
}

std::optional<Endpoint> Endpoint::parse(std::string_view text) {
    const HostPort parts = splitHostPort(text);
    const auto ip = IpAddress::parse(parts.host);
    const auto port = parts.port ? parsePort(*parts.port) : std::nullopt;
    // IPv6 requires brackets, because the port would otherwise be ambiguous.
    if (!ip || !port || parts.bracketed != (ip->bytes().size() == kV6Bytes)) {
        return std::nullopt;
    }
    return Endpoint{*ip, *port};
}

bool Endpoint::isSameAddress(const Endpoint& other) const {
    if (port != other.port) {
        return false;
    }
    // Addresses of equal length can be compared without unmapping.
    return ip.bytes().size() == other.ip.bytes().size() ? ip == other.ip
                                                        : ip.unmapped() == other.ip.unmapped();
}

}  // namespace swimscope::base
