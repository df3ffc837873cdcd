#include "engine/common/base/seed.h"

#include <algorithm>
#include <utility>

namespace swimscope::base {

namespace {

std::string_view trimWhitespace(std::string_view text) {
    while (!text.empty() && (text.front() == ' ' || text.front() == '\t')) {
        text.remove_prefix(1);
    }
    while (!text.empty() && (text.back() == ' ' || text.back() == '\t')) {
        text.remove_suffix(1);
    }
    return text;
}

/// Converts punctuation from Chinese and Japanese keyboards to ASCII: "\uff1a" to ":", and "\uff0c"
/// and "\u3001" to ",".
std::string normalizePunctuation(std::string text) {
    constexpr std::pair<std::string_view, char> kReplacements[] = {
        {"\uff1a", ':'}, {"\uff0c", ','}, {"\u3001", ','}, {"\uff1b", ';'}, {"\u3000", ' '}};
    for (const auto& [wide, sign] : kReplacements) {
        for (std::size_t at = text.find(wide); at != text.npos; at = text.find(wide, at)) {
            text.replace(at, wide.size(), 1, sign);
        }
    }
    return text;
}

/// Returns an "unknown network interface" message if `host` is a valid IP address followed by
/// "%interface". Call only after IpAddress::parse() has rejected `host`, so that the interface is
/// the only possible cause.
std::optional<Phrase> unknownInterfaceError(std::string_view host) {
    const std::size_t percent = host.find('%');
    if (percent == std::string_view::npos || !IpAddress::parse(host.substr(0, percent))) {
        return std::nullopt;
    }
    return phrase("network interface \"{0}\" does not exist on this host",
                  host.substr(percent + 1));
}

}  // namespace

std::vector<std::string> splitAddresses(std::span<const std::string> texts) {
    constexpr std::string_view kSeparators = " \t\r\n,;";
    std::vector<std::string> addresses;
    for (const std::string& input : texts) {
        const std::string text = normalizePunctuation(input);
        std::size_t at = text.find_first_not_of(kSeparators);
        if (at == std::string::npos) {
            addresses.emplace_back();
        }
        while (at != std::string::npos) {
            const std::size_t end = std::min(text.find_first_of(kSeparators, at), text.size());
            addresses.push_back(text.substr(at, end - at));
            at = text.find_first_not_of(kSeparators, end);
        }
    }
    return addresses;
}

Result<Seed> parseSeed(std::string_view text, std::uint16_t defaultPort) {
    Seed seed;
    seed.port = defaultPort;
    std::string_view host = trimWhitespace(text);
    // dskit's join_members marks the lookup type with a prefix. "dns+" is an ordinary A/AAAA
    // lookup.
    if (host.starts_with("dns+")) {
        host.remove_prefix(4);
    } else if (host.starts_with("dnssrv+") || host.starts_with("dnssrvnoa+")) {
        host.remove_prefix(host.find('+') + 1);
        // The resolver selects an SRV lookup by the underscore.
        if (!host.starts_with('_')) {
            return Error{
                base::phrase("an SRV name must have the form _SERVICE._tcp.DOMAIN (or enter "
                             "HOST:PORT without the prefix)")};
        }
    }
    if (host.starts_with("provider=")) {
        return Error{
            base::phrase("cloud auto-join is not supported (enter the address of one node)")};
    }
    const auto slash = host.find('/');
    if (slash == 0) {
        return Error{base::phrase("missing node name before \"/\"")};
    }
    if (slash != std::string_view::npos) {
        seed.name = std::string(host.substr(0, slash));
        host.remove_prefix(slash + 1);
        if (IpAddress::parse(seed.name) && host.find_first_not_of("0123456789") == host.npos) {
            return Error{base::phrase("expected the address of one node, not a CIDR block")};
        }
    }
    const HostPort parts = splitHostPort(host);
    if (text.contains("://")) {
        return Error{base::phrase("URLs are not supported (remove the scheme)")};
    }
    if (parts.port) {
        const auto port = parsePort(*parts.port);
        if (!port || *port == 0) {
            return Error{base::phrase("the port must be a number from 1 to 65535")};
        }
        seed.port = *port;
    }
    host = parts.host;
    if (host.empty()) {
        return Error{base::phrase("missing host")};
    }
    if (host.find_first_of(" \t\r\n") != std::string_view::npos) {
        return Error{base::phrase("the host name contains whitespace")};
    }
    if (!parts.port && parsePort(host)) {
        return Error{
            base::phrase("a port must follow its host after a colon, as in HOST:{0}", host)};
    }
    seed.host = std::string(host);
    seed.ip = IpAddress::parse(host);
    if (seed.ip && seed.ip->isV4() && seed.ip->bytes()[0] >= 224) {
        return Error{base::phrase("{0} is not a unicast address", host)};
    }
    const bool needsInterface = seed.ip && seed.ip->isV6() && seed.ip->isLinkLocal();
    if (needsInterface && seed.ip->scopeId() == 0) {
        return Error{
            base::phrase("a link-local address requires an interface, such as {0}%eth0", host)};
    }
    if (seed.ip) {
        return seed;
    }
    if (auto reason = unknownInterfaceError(host)) {
        return Error{*std::move(reason)};
    }
    if (host.contains(':')) {
        return Error{base::phrase("malformed IPv6 address")};
    }
    return seed;
}

Result<Endpoint> parseIpPort(std::string_view text, const Endpoint& defaults) {
    Endpoint result = defaults;
    const HostPort parts = splitHostPort(trimWhitespace(text));
    if (parts.port) {
        const auto port = parsePort(*parts.port);
        if (!port) {
            return Error{phrase("port \"{0}\" is not a number from 0 to 65535", *parts.port)};
        }
        result.port = *port;
    }
    if (parts.host.empty()) {
        return result;
    }
    const auto ip = IpAddress::parse(parts.host);
    if (!ip) {
        auto reason = unknownInterfaceError(parts.host);
        return Error{reason ? *std::move(reason)
                            : phrase("\"{0}\" is not an IP address", parts.host)};
    }
    result.ip = ip->unmapped();
    return result;
}

}  // namespace swimscope::base
