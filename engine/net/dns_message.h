#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/bytes.h"
#include "engine/base/result.h"

/// Minimal DNS codec (RFC 1035) for resolving seeds: ANY queries as memberlist sends them
/// (protocol.md 6.1), and SRV queries (RFC 2782). Messages exclude the two-byte length prefix of
/// DNS over TCP.
namespace swimscope::net {

/// Returns true for an SRV name such as "_gossip._tcp.example.org".
inline bool isServiceName(std::string_view name) {
    return name.starts_with('_');
}

/// Encodes an SRV query for a service name or an ANY query for a host name. Fails if a label is
/// empty or over 63 bytes, or if the name is over 253 bytes.
base::Result<base::Bytes> encodeQuery(std::uint16_t id, std::string_view name);

/// Host and port from an SRV record.
struct SrvTarget {
    std::string host;
    std::uint16_t port = 0;
};

struct DnsAnswer {
    std::vector<base::IpAddress> addresses;
    std::vector<SrvTarget> services;
};

/// Extracts the A, AAAA and SRV records from the answer section. Fails if the response does not
/// match `id`, reports an error or is malformed.
base::Result<DnsAnswer> decodeAnswer(base::BytesView message, std::uint16_t id);

}  // namespace swimscope::net
