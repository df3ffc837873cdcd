#include "engine/node/app_protocols/serf/serf_codec.h"

#include <limits>
#include <tuple>
#include <utility>

#include "engine/common/msgpack/field.h"
#include "engine/common/msgpack/unpacker.h"
#include "engine/common/msgpack/writer.h"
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

bool readFilters(msgpack::Unpacker& reader, std::vector<base::Bytes>& filters) {
    return reader.readArray(
        [&] { return filters.size() < kMaxFilters && reader.read(filters.emplace_back()); });
}

void writeFilters(msgpack::Writer& writer, const std::vector<base::Bytes>& filters) {
    if (filters.empty()) {
        writer.writeNil();
        return;
    }
    writer.writeArrayHeader(filters.size());
    for (const base::Bytes& filter : filters) {
        writer.writeBytes(filter);
    }
}

// The fields of each message, sorted by key. `message` is const when it is being encoded.

auto joinFields(auto& message) {
    return std::tuple(msgpack::Field{"LTime", message.ltime}, msgpack::Field{"Node", message.node});
}

auto leaveFields(auto& message) {
    return std::tuple(msgpack::Field{"LTime", message.ltime}, msgpack::Field{"Node", message.node},
                      msgpack::Field{"Prune", message.prune});
}

auto userEventFields(auto& message) {
    return std::tuple(msgpack::Field{"CC", message.coalesce},
                      msgpack::Field{"LTime", message.ltime}, msgpack::Field{"Name", message.name},
                      msgpack::Field{"Payload", message.payload});
}

/// `filters` is the callback that reads or writes `message.filters`.
auto queryFields(auto& message, auto filters) {
    return std::tuple(
        msgpack::Field{"Addr", message.addr}, msgpack::Field{"Filters", std::move(filters)},
        msgpack::Field{"Flags", message.flags}, msgpack::Field{"ID", message.id},
        msgpack::Field{"LTime", message.ltime}, msgpack::Field{"Name", message.name},
        msgpack::Field{"Payload", message.payload}, msgpack::Field{"Port", message.port},
        msgpack::Field{"RelayFactor", message.relayFactor},
        msgpack::Field{"SourceNode", message.sourceNode},
        msgpack::Field{"Timeout", message.timeoutNs});
}

auto queryResponseFields(auto& message) {
    return std::tuple(msgpack::Field{"Flags", message.flags}, msgpack::Field{"From", message.from},
                      msgpack::Field{"ID", message.id}, msgpack::Field{"LTime", message.ltime},
                      msgpack::Field{"Payload", message.payload});
}

auto destinationFields(auto& message) {
    return std::tuple(msgpack::Field{"IP", message.destAddr},
                      msgpack::Field{"Port", message.destPort},
                      msgpack::Field{"Zone", message.zone});
}

void packFields(msgpack::Writer& writer, const auto& fields) {
    std::apply([&](const auto&... each) { writer.writeFields(each...); }, fields);
}

bool unpackFields(msgpack::Unpacker& reader, const auto& fields) {
    return std::apply([&](const auto&... each) { return reader.readFields(each...); }, fields);
}

base::Bytes encodeMessage(SerfType type, const auto& fields) {
    base::Bytes out = startMessage(type);
    msgpack::Writer writer(out);
    packFields(writer, fields);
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
    msgpack::Writer writer(out);
    packFields(writer, queryFields(message, [&] { writeFilters(writer, message.filters); }));
    return out;
}

base::Bytes encode(const SerfRelay& message) {
    base::Bytes out = startMessage(SerfType::Relay);
    msgpack::Writer writer(out);
    writer.writeFields(
        msgpack::Field{"DestAddr", [&] { packFields(writer, destinationFields(message)); }},
        msgpack::Field{"DestName", message.destName});
    out.insert(out.end(), message.inner.begin(), message.inner.end());
    return out;
}

base::Bytes encode(const SerfQueryResponse& message) {
    return encodeMessage(SerfType::QueryResponse, queryResponseFields(message));
}

base::Result<SerfJoin> decodeSerfJoin(base::BytesView body) {
    SerfJoin message;
    msgpack::Unpacker reader(body);
    if (!unpackFields(reader, joinFields(message))) {
        return malformedError(SerfType::Join);
    }
    return message;
}

base::Result<SerfLeave> decodeSerfLeave(base::BytesView body) {
    SerfLeave message;
    msgpack::Unpacker reader(body);
    if (!unpackFields(reader, leaveFields(message))) {
        return malformedError(SerfType::Leave);
    }
    return message;
}

base::Result<SerfUserEvent> decodeSerfUserEvent(base::BytesView body) {
    SerfUserEvent message;
    msgpack::Unpacker reader(body);
    if (!unpackFields(reader, userEventFields(message))) {
        return malformedError(SerfType::UserEvent);
    }
    return message;
}

base::Result<SerfQuery> decodeSerfQuery(base::BytesView body) {
    SerfQuery message;
    msgpack::Unpacker reader(body);
    const auto filters = [&] { return readFilters(reader, message.filters); };
    if (!unpackFields(reader, queryFields(message, filters))) {
        return malformedError(SerfType::Query);
    }
    return message;
}

base::Result<SerfQueryResponse> decodeSerfQueryResponse(base::BytesView body) {
    SerfQueryResponse message;
    msgpack::Unpacker reader(body);
    if (!unpackFields(reader, queryResponseFields(message))) {
        return malformedError(SerfType::QueryResponse);
    }
    return message;
}

base::Result<SerfRelay> decodeSerfRelay(base::BytesView body) {
    SerfRelay message;
    msgpack::Unpacker reader(body);
    const auto destination = [&] { return unpackFields(reader, destinationFields(message)); };
    if (!reader.readFields(msgpack::Field{"DestAddr", destination},
                           msgpack::Field{"DestName", message.destName})) {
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
