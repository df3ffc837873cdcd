#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/bytes.h"
#include "engine/base/result.h"

/// The little of DNS (RFC 1035) that joining needs: an ANY question and the addresses in its
/// answer, as memberlist asks (protocol.md 6.1), or the question where a service is (RFC 2782).
/// Without the two length bytes of DNS over TCP.
namespace swimscope::net {

/// "_gossip._tcp.example.org" names a service and not a host.
inline bool isServiceName(std::string_view name) {
    return name.starts_with('_');
}

/// Asks for SRV records of a service, for all of a host. An error when the name has an empty label,
/// a label over 63 bytes or more than 253 in all.
base::Result<base::Bytes> encodeQuery(std::uint16_t id, std::string_view name);

/// Where one instance of a service is.
struct SrvTarget {
    std::string host;
    std::uint16_t port = 0;
};

struct DnsAnswer {
    std::vector<base::IpAddress> addresses;
    std::vector<SrvTarget> services;
};

/// The A, AAAA and SRV records of the answer section; other records are skipped. An error when the
/// answer is not one to `id`, says failure, or is damaged.
base::Result<DnsAnswer> decodeAnswer(base::BytesView message, std::uint16_t id);

}  // namespace swimscope::net
