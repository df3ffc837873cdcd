#include "engine/node/app_protocols/serf/serf_codec.h"

#include <limits>
#include <tuple>
#include <utility>

#include "engine/common/msgpack/unpacker.h"
#include "engine/node/app_protocols/limits.h"

namespace swimscope::app_protocols {

const char* serfTypeName(std::uint8_t type) {
    constexpr const char* kNames[] = {
        "leave intent",   "join intent",       "state",       "user event",   "query",
        "query response", "conflict response", "key request", "key response", "relay"};
    return type < std::size(kNames) ? kNames[type] : "unknown";
}

namespace {

base::Bytes startMessage(SerfType type) {
    return {static_cast<std::uint8_t>(type)};
}

base::Error malformedError(SerfType type) {
    return {base::phrase("malformed Serf {0} message",
                         std::string_view(serfTypeName(static_cast<std::uint8_t>(type))))};
}

bool readFilters(Unpacker& reader, std::vector<base::Bytes>& filters) {
    return reader.readArray(
        [&] { return filters.size() < kMaxFilters && reader.read(filters.emplace_back()); });
}

void writeFilters(Packer& packer, const std::vector<base::Bytes>& filters) {
    if (filters.empty()) {
        packer.writeNil();
        return;
    }
    packer.writeArrayHeader(filters.size());
    for (const base::Bytes& filter : filters) {
        packer.writeBytes(filter);
    }
}

// The fields of each message, sorted by key. `message` is const when it is being encoded.

auto joinFields(auto& message) {
    return std::tuple(Field{"LTime", message.ltime}, Field{"Node", message.node});
}

auto leaveFields(auto& message) {
    return std::tuple(Field{"LTime", message.ltime}, Field{"Node", message.node},
                      Field{"Prune", message.prune});
}

auto userEventFields(auto& message) {
    return std::tuple(Field{"CC", message.coalesce}, Field{"LTime", message.ltime},
                      Field{"Name", message.name}, Field{"Payload", message.payload});
}

/// `filters` is the callback that reads or writes `message.filters`.
auto queryFields(auto& message, auto filters) {
    return std::tuple(Field{"Addr", message.addr}, Field{"Filters", std::move(filters)},
                      Field{"Flags", message.flags}, Field{"ID", message.id},
                      Field{"LTime", message.ltime}, Field{"Name", message.name},
                      Field{"Payload", message.payload}, Field{"Port", message.port},
                      Field{"RelayFactor", message.relayFactor},
                      Field{"SourceNode", message.sourceNode}, Field{"Timeout", message.timeoutNs});
}

auto queryResponseFields(auto& message) {
    return std::tuple(Field{"Flags", message.flags}, Field{"From", message.from},
                      Field{"ID", message.id}, Field{"LTime", message.ltime},
                      Field{"Payload", message.payload});
}

auto destinationFields(auto& message) {
    return std::tuple(Field{"IP", message.destAddr}, Field{"Port", message.destPort},
                      Field{"Zone", message.zone});
}

void packFields(Packer& packer, const auto& fields) {
    std::apply([&](const auto&... each) { packer.writeFields(each...); }, fields);
}

bool unpackFields(Unpacker& reader, const auto& fields) {
    return std::apply([&](const auto&... each) { return reader.readFields(each...); }, fields);
}

base::Bytes encodeMessage(SerfType type, const auto& fields) {
    base::Bytes out = startMessage(type);
    Packer packer(out);
    packFields(packer, fields);
    return out;
}

}  // namespace

base::Bytes encode(const SerfJoin& message) {
    return encodeMessage(SerfType::Join, joinFields(message));
}

base::Bytes encode(const SerfLeave& message) {
    return encodeMessage(SerfType::Leave, leaveFields(message));
}

base::Bytes encode(const SerfUserEvent& message) {
    return encodeMessage(SerfType::UserEvent, userEventFields(message));
}

base::Bytes encode(const SerfQuery& message) {
    base::Bytes out = startMessage(SerfType::Query);
    Packer packer(out);
    packFields(packer, queryFields(message, [&] { writeFilters(packer, message.filters); }));
    return out;
}

base::Bytes encode(const SerfQueryResponse& message) {
    return encodeMessage(SerfType::QueryResponse, queryResponseFields(message));
}

base::Result<SerfJoin> decodeSerfJoin(base::BytesView body) {
    SerfJoin message;
    Unpacker reader(body);
    if (!unpackFields(reader, joinFields(message))) {
        return malformedError(SerfType::Join);
    }
    return message;
}

base::Result<SerfLeave> decodeSerfLeave(base::BytesView body) {
    SerfLeave message;
    Unpacker reader(body);
    if (!unpackFields(reader, leaveFields(message))) {
        return malformedError(SerfType::Leave);
    }
    return message;
}

base::Result<SerfUserEvent> decodeSerfUserEvent(base::BytesView body) {
    SerfUserEvent message;
    Unpacker reader(body);
    if (!unpackFields(reader, userEventFields(message))) {
        return malformedError(SerfType::UserEvent);
    }
    return message;
}

base::Result<SerfQuery> decodeSerfQuery(base::BytesView body) {
    SerfQuery message;
    Unpacker reader(body);
    const auto filters = [&] { return readFilters(reader, message.filters); };
    if (!unpackFields(reader, queryFields(message, filters))) {
        return malformedError(SerfType::Query);
    }
    return message;
}

base::Result<SerfQueryResponse> decodeSerfQueryResponse(base::BytesView body) {
    SerfQueryResponse message;
    Unpacker reader(body);
    if (!unpackFields(reader, queryResponseFields(message))) {
        return malformedError(SerfType::QueryResponse);
    }
    return message;
}

base::Result<SerfRelay> decodeSerfRelay(base::BytesView body) {
    SerfRelay message;
    Unpacker reader(body);
    const auto destination = [&] { return unpackFields(reader, destinationFields(message)); };
    if (!reader.readFields(Field{"DestAddr", destination}, Field{"DestName", message.destName})) {
        return malformedError(SerfType::Relay);
    }
    message.inner = base::toBytes(reader.remainingBytes());
    return message;
}

std::size_t userEventSize(std::string_view name, std::size_t payloadBytes) {
    return encode(SerfUserEvent{std::numeric_limits<std::uint64_t>::max(), std::string(name),
                                base::Bytes(payloadBytes), false})
        .size();
}

}  // namespace swimscope::app_protocols
