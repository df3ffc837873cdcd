#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/result.h"

namespace swimscope::base {

/// A CIDR block such as "10.0.0.0/8" or "fd00::/8". Host bits are ignored.
struct Cidr {
    IpAddress network;
    std::uint8_t prefix = 0;

    /// Parses "ADDRESS/PREFIX". The prefix length is required.
    static Result<Cidr> parse(std::string_view text);
    /// Returns true if `ip` is in the block. Mapped IPv4 counts as IPv4, and an address of the
    /// other family never matches.
    bool contains(const IpAddress& ip) const;
};

/// The CIDR blocks from which nodes are accepted (protocol.md 4.10). An empty list allows all
/// addresses.
class AllowList {
public:
    /// Parses CIDR blocks. The error quotes the first invalid one.
    static Result<AllowList> parse(std::span<const std::string> blocks);

    /// Returns false if all addresses are allowed, so that callers can skip the check.
    bool isRestricted() const { return !m_blocks.empty(); }
    bool allows(const IpAddress& ip) const { return m_blocks.empty() || matchesAnyBlock(ip); }

private:
    bool matchesAnyBlock(const IpAddress& ip) const;

    std::vector<Cidr> m_blocks;
};

}  // namespace swimscope::base
