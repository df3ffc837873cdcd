#include "engine/apps/serf/serf_address_lookup.h"

#include <chrono>

#include "engine/apps/member_role.h"
#include "engine/apps/serf/msgpack.h"
#include "engine/apps/serf/serf_codec.h"

namespace swimscope::apps {

namespace {

/// Query timeout, after which an agent no longer responds.
constexpr std::chrono::nanoseconds kTimeout = std::chrono::seconds(5);
constexpr std::string_view kConflictQuery = "_serf_conflict";

}  // namespace

base::Bytes encodeAddressQuery(std::string_view name, std::uint64_t queryLTime, std::uint32_t id,
                               const base::Endpoint& replyTo) {
    SerfQuery query;
    query.ltime = queryLTime;
    query.id = id;
    const base::BytesView ip = replyTo.ip.bytes();
    query.addr.assign(ip.begin(), ip.end());
    query.port = replyTo.port;
    query.flags = kSerfFlagNoBroadcast;
    query.timeoutNs = kTimeout.count();
    query.name = kConflictQuery;
    query.payload = base::toBytes(name);
    return encode(query);
}

std::optional<SerfMemberAddress> decodeAddressResponse(base::BytesView message) {
    if (!hasSerfType(message, SerfType::QueryResponse)) {
        return std::nullopt;
    }
    const auto response = decodeSerfQueryResponse(message.subspan(1));
    if (!response || !hasSerfType(response->payload, SerfType::ConflictResponse)) {
        return std::nullopt;
    }
    SerfMemberAddress member;
    base::Bytes ip;
    Unpacker reader(base::BytesView(response->payload).subspan(1));
    const auto scanTags = [&] {
        return reader.readMap([&](std::string_view tag) {
            member.isSwimscope = member.isSwimscope || tag == kSwimscopeTag;
            return reader.skip();
        });
    };
    const bool ok = reader.readFields(Field{"Addr", ip}, Field{"Name", member.name},
                                      Field{"Port", member.address.port}, Field{"Tags", scanTags});
    const auto known = base::IpAddress::fromBytes(ip);
    if (!ok || member.name.empty() || !known || !(known->isV4() || known->isV6())) {
        return std::nullopt;
    }
    member.address.ip = known->unmapped();
    return member;
}

std::optional<base::Endpoint> conflictingNodeAddress(const SerfQuery& query,
                                                     std::string_view name) {
    const auto ip = base::IpAddress::fromBytes(query.addr);
    if (!ip || query.name != kConflictQuery || base::asText(query.payload) != name ||
        (query.flags & kSerfFlagNoBroadcast) != 0) {
        return std::nullopt;
    }
    return base::Endpoint{ip->unmapped(), query.port};
}

}  // namespace swimscope::apps
