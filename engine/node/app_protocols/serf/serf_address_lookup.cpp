#include "engine/node/app_protocols/serf/serf_address_lookup.h"

#include <chrono>

#include "engine/common/msgpack/field.h"
#include "engine/common/msgpack/unpacker.h"
#include "engine/common/msgpack/writer.h"
#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/member_role.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/tags.h"

namespace swimscope::app_protocols {

namespace {

/// Query timeout, after which an agent no longer responds.
constexpr std::chrono::nanoseconds kTimeout = std::chrono::seconds(5);
constexpr std::string_view kConflictQuery = "_serf_conflict";
/// See serf/serf.go, MemberStatus.
constexpr std::int64_t kStatusLeaving = 2;

}  // namespace

base::Bytes encodeAddressQuery(std::string_view name, std::uint64_t queryLTime, std::uint32_t id,
                               const base::Endpoint& replyTo) {
    SerfQuery query;
    query.ltime = queryLTime;
    query.id = id;
    const base::BytesView ip = replyTo.ip.bytes();
    query.addr.assign(ip.begin(), ip.end());
    query.port = replyTo.port;
    // An agent with RequireNodeNames cannot respond to a query without a source name.
    query.sourceNode = kSwimscopeTag;
    query.flags = kSerfFlagNoBroadcast;
    query.timeoutNs = kTimeout.count();
    query.name = kConflictQuery;
    query.payload = base::toBytes(name);
    return encode(query);
}

std::optional<SerfQuery> decodeAddressQuery(base::BytesView message) {
    if (!hasSerfType(message, SerfType::Query)) {
        return std::nullopt;
    }
    const auto query = decodeSerfQuery(message.subspan(1));
    return query && query->name == kConflictQuery ? std::optional(*query) : std::nullopt;
}

base::Bytes encodeAddressResponse(const SerfQuery& query, const std::string& name,
                                  const base::Endpoint& address) {
    SerfQueryResponse response;
    response.ltime = query.ltime;
    response.id = query.id;
    response.payload = {static_cast<std::uint8_t>(SerfType::ConflictResponse)};
    msgpack::Writer writer(response.payload);
    writer.writeMapHeader(3);
    writer.writeString("Addr");
    writer.writeBytes(address.ip.bytes());
    writer.writeString("Name");
    writer.writeString(name);
    writer.writeString("Port");
    writer.writeUint(address.port);
    return encode(response);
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
    msgpack::Unpacker reader(base::BytesView(response->payload).subspan(1));
    Tags tags;
    const auto readTags = [&] {
        return reader.readMap([&](std::string_view tag) {
            return tags.size() < kMaxTags ? reader.read(tags[std::string(tag)]) : reader.skip();
        });
    };
    std::int64_t status = 0;
    const bool ok =
        reader.readFields(msgpack::Field{"Addr", ip}, msgpack::Field{"Name", member.name},
                          msgpack::Field{"Port", member.address.port},
                          msgpack::Field{"Status", status}, msgpack::Field{"Tags", readTags});
    const auto known = base::IpAddress::fromBytes(ip);
    const bool hasValidIp = known && (known->isV4() || known->isV6());
    if (!ok || member.name.empty() || !hasValidIp) {
        return std::nullopt;
    }
    member.address.ip = known->unmapped();
    member.isSwimscope = tags.contains(std::string(kSwimscopeTag));
    if (base::Bytes meta = encodeTagMap(tags); meta.size() <= kMaxMetaBytes) {
        member.meta = std::move(meta);
    }
    member.isLeaving = status == kStatusLeaving;
    member.agent = response->from;
    return member;
}

std::optional<base::Endpoint> conflictingNodeAddress(const SerfQuery& query,
                                                     std::string_view name) {
    const auto ip = base::IpAddress::fromBytes(query.addr);
    const bool isConflictOverName =
        query.name == kConflictQuery && base::asText(query.payload) == name;
    const bool isBroadcast = (query.flags & kSerfFlagNoBroadcast) == 0;
    if (!ip || !isConflictOverName || !isBroadcast) {
        return std::nullopt;
    }
    return base::Endpoint{ip->unmapped(), query.port};
}

}  // namespace swimscope::app_protocols
