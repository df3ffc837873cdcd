#include "engine/apps/serf/serf_codec.h"

#include <limits>

#include "engine/apps/limits.h"
#include "engine/apps/serf/msgpack.h"

namespace swimscope::apps {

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

bool readDestination(Unpacker& reader, SerfRelay& relay) {
    return reader.readMap([&](std::string_view key) {
        if (key == "IP") {
            return reader.read(relay.destAddr);
        }
        if (key == "Port") {
            return reader.read(relay.destPort);
        }
        return key == "Zone" ? reader.read(relay.zone) : reader.skip();
    });
}

void writeField(Packer& packer, std::string_view key, std::uint64_t value) {
    packer.writeString(key);
    packer.writeUint(value);
}

void writeField(Packer& packer, std::string_view key, std::string_view value) {
    packer.writeString(key);
    packer.writeString(value);
}

void writePayload(Packer& packer, base::BytesView payload) {
    packer.writeString("Payload");
    packer.writeBytesOrNil(payload);
}

}  // namespace

base::Bytes encode(const SerfJoin& message) {
    base::Bytes out = startMessage(SerfType::Join);
    Packer packer(out);
    packer.writeMapHeader(2);
    writeField(packer, "LTime", message.ltime);
    writeField(packer, "Node", message.node);
    return out;
}

base::Bytes encode(const SerfLeave& message) {
    base::Bytes out = startMessage(SerfType::Leave);
    Packer packer(out);
    packer.writeMapHeader(3);
    writeField(packer, "LTime", message.ltime);
    writeField(packer, "Node", message.node);
    packer.writeString("Prune");
    packer.writeBool(message.prune);
    return out;
}

base::Bytes encode(const SerfUserEvent& message) {
    base::Bytes out = startMessage(SerfType::UserEvent);
    Packer packer(out);
    packer.writeMapHeader(4);
    packer.writeString("CC");
    packer.writeBool(message.coalesce);
    writeField(packer, "LTime", message.ltime);
    writeField(packer, "Name", message.name);
    writePayload(packer, message.payload);
    return out;
}

base::Bytes encode(const SerfQuery& message) {
    base::Bytes out = startMessage(SerfType::Query);
    Packer packer(out);
    packer.writeMapHeader(11);
    packer.writeString("Addr");
    packer.writeBytesOrNil(message.addr);
    packer.writeString("Filters");
    if (message.filters.empty()) {
        packer.writeNil();
    } else {
        packer.writeArrayHeader(message.filters.size());
        for (const base::Bytes& filter : message.filters) {
            packer.writeBytes(filter);
        }
    }
    writeField(packer, "Flags", message.flags);
    writeField(packer, "ID", message.id);
    writeField(packer, "LTime", message.ltime);
    writeField(packer, "Name", message.name);
    writePayload(packer, message.payload);
    writeField(packer, "Port", message.port);
    writeField(packer, "RelayFactor", message.relayFactor);
    writeField(packer, "SourceNode", message.sourceNode);
    packer.writeString("Timeout");
    packer.writeInt(message.timeoutNs);
    return out;
}

base::Bytes encode(const SerfQueryResponse& message) {
    base::Bytes out = startMessage(SerfType::QueryResponse);
    Packer packer(out);
    packer.writeMapHeader(5);
    writeField(packer, "Flags", message.flags);
    writeField(packer, "From", message.from);
    writeField(packer, "ID", message.id);
    writeField(packer, "LTime", message.ltime);
    writePayload(packer, message.payload);
    return out;
}

base::Bytes encode(const SerfRelay& message) {
    base::Bytes out = startMessage(SerfType::Relay);
    Packer packer(out);
    packer.writeMapHeader(2);
    packer.writeString("DestAddr");
    packer.writeMapHeader(3);
    packer.writeString("IP");
    packer.writeBytesOrNil(message.destAddr);
    writeField(packer, "Port", message.destPort);
    writeField(packer, "Zone", message.zone);
    writeField(packer, "DestName", message.destName);
    out.insert(out.end(), message.inner.begin(), message.inner.end());
    return out;
}

base::Result<SerfJoin> decodeSerfJoin(base::BytesView body) {
    SerfJoin message;
    Unpacker reader(body);
    const bool ok = reader.readMap([&](std::string_view key) {
        if (key == "LTime") {
            return reader.read(message.ltime);
        }
        return key == "Node" ? reader.read(message.node) : reader.skip();
    });
    if (!ok) {
        return malformedError(SerfType::Join);
    }
    return message;
}

base::Result<SerfLeave> decodeSerfLeave(base::BytesView body) {
    SerfLeave message;
    Unpacker reader(body);
    const bool ok = reader.readMap([&](std::string_view key) {
        if (key == "LTime") {
            return reader.read(message.ltime);
        }
        if (key == "Node") {
            return reader.read(message.node);
        }
        return key == "Prune" ? reader.read(message.prune) : reader.skip();
    });
    if (!ok) {
        return malformedError(SerfType::Leave);
    }
    return message;
}

base::Result<SerfUserEvent> decodeSerfUserEvent(base::BytesView body) {
    SerfUserEvent message;
    Unpacker reader(body);
    const bool ok = reader.readMap([&](std::string_view key) {
        if (key == "LTime") {
            return reader.read(message.ltime);
        }
        if (key == "Name") {
            return reader.read(message.name);
        }
        if (key == "Payload") {
            return reader.read(message.payload);
        }
        return key == "CC" ? reader.read(message.coalesce) : reader.skip();
    });
    if (!ok) {
        return malformedError(SerfType::UserEvent);
    }
    return message;
}

base::Result<SerfQuery> decodeSerfQuery(base::BytesView body) {
    SerfQuery message;
    Unpacker reader(body);
    const bool ok = reader.readMap([&](std::string_view key) {
        if (key == "LTime") {
            return reader.read(message.ltime);
        }
        if (key == "ID") {
            return reader.read(message.id);
        }
        if (key == "Addr") {
            return reader.read(message.addr);
        }
        if (key == "Port") {
            return reader.read(message.port);
        }
        if (key == "SourceNode") {
            return reader.read(message.sourceNode);
        }
        if (key == "Filters") {
            return readFilters(reader, message.filters);
        }
        if (key == "Flags") {
            return reader.read(message.flags);
        }
        if (key == "RelayFactor") {
            return reader.read(message.relayFactor);
        }
        if (key == "Timeout") {
            return reader.read(message.timeoutNs);
        }
        if (key == "Name") {
            return reader.read(message.name);
        }
        return key == "Payload" ? reader.read(message.payload) : reader.skip();
    });
    if (!ok) {
        return malformedError(SerfType::Query);
    }
    return message;
}

base::Result<SerfQueryResponse> decodeSerfQueryResponse(base::BytesView body) {
    SerfQueryResponse message;
    Unpacker reader(body);
    const bool ok = reader.readMap([&](std::string_view key) {
        if (key == "LTime") {
            return reader.read(message.ltime);
        }
        if (key == "ID") {
            return reader.read(message.id);
        }
        if (key == "From") {
            return reader.read(message.from);
        }
        if (key == "Flags") {
            return reader.read(message.flags);
        }
        return key == "Payload" ? reader.read(message.payload) : reader.skip();
    });
    if (!ok) {
        return malformedError(SerfType::QueryResponse);
    }
    return message;
}

base::Result<SerfRelay> decodeSerfRelay(base::BytesView body) {
    SerfRelay message;
    Unpacker reader(body);
    const bool ok = reader.readMap([&](std::string_view key) {
        if (key == "DestAddr") {
            return readDestination(reader, message);
        }
        return key == "DestName" ? reader.read(message.destName) : reader.skip();
    });
    if (!ok) {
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

}  // namespace swimscope::apps
