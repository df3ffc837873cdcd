#include "engine/apps/serf/serf_key_codec.h"

#include "engine/apps/serf/msgpack.h"

namespace swimscope::apps {

namespace {

bool hasType(base::BytesView payload, SerfType type) {
    return !payload.empty() && payload[0] == static_cast<std::uint8_t>(type);
}

}  // namespace

base::Bytes encode(const SerfKeyRequest& message) {
    base::Bytes out{static_cast<std::uint8_t>(SerfType::KeyRequest)};
    Packer packer(out);
    packer.writeMapHeader(1);
    packer.writeString("Key");
    packer.writeBytes(message.key);
    return out;
}

base::Bytes encode(const SerfKeyResponse& message) {
    base::Bytes out{static_cast<std::uint8_t>(SerfType::KeyResponse)};
    Packer packer(out);
    packer.writeMapHeader(4);
    packer.writeString("Keys");
    if (message.keys.empty()) {
        packer.writeNil();
    } else {
        packer.writeArrayHeader(message.keys.size());
        for (const std::string& key : message.keys) {
            packer.writeString(key);
        }
    }
    packer.writeString("Message");
    packer.writeString(message.message);
    packer.writeString("PrimaryKey");
    packer.writeString(message.primaryKey);
    packer.writeString("Result");
    packer.writeBool(message.result);
    return out;
}

base::Result<SerfKeyRequest> decodeSerfKeyRequest(base::BytesView payload) {
    SerfKeyRequest message;
    if (!hasType(payload, SerfType::KeyRequest)) {
        return base::Error{base::phrase("the payload is not a Serf key request")};
    }
    Unpacker reader(payload.subspan(1));
    if (!reader.readMap([&](std::string_view key) {
            return key == "Key" ? reader.read(message.key) : reader.skip();
        })) {
        return base::Error{base::phrase("malformed Serf key request")};
    }
    return message;
}

base::Result<SerfKeyResponse> decodeSerfKeyResponse(base::BytesView payload) {
    SerfKeyResponse message;
    if (!hasType(payload, SerfType::KeyResponse)) {
        return base::Error{base::phrase("the payload is not a Serf key response")};
    }
    Unpacker reader(payload.subspan(1));
    const bool ok = reader.readMap([&](std::string_view key) {
        if (key == "Keys") {
            return reader.readArray([&] { return reader.read(message.keys.emplace_back()); });
        }
        if (key == "Message") {
            return reader.read(message.message);
        }
        if (key == "PrimaryKey") {
            return reader.read(message.primaryKey);
        }
        return key == "Result" ? reader.read(message.result) : reader.skip();
    });
    if (!ok) {
        return base::Error{base::phrase("malformed Serf key response")};
    }
    return message;
}

}  // namespace swimscope::apps
