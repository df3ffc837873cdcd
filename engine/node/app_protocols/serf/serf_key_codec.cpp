#include "engine/node/app_protocols/serf/serf_key_codec.h"

#include "engine/common/msgpack/field.h"
#include "engine/common/msgpack/unpacker.h"
#include "engine/common/msgpack/writer.h"

namespace swimscope::app_protocols {

base::Bytes encode(const SerfKeyResponse& message) {
    base::Bytes out{static_cast<std::uint8_t>(SerfType::KeyResponse)};
    msgpack::Writer writer(out);
    const auto writeKeys = [&] {
        if (message.keys.empty()) {
            writer.writeNil();
        } else {
            writer.writeArray(message.keys);
        }
    };
    writer.writeFields(
        msgpack::Field{"Keys", writeKeys}, msgpack::Field{"Message", message.message},
        msgpack::Field{"PrimaryKey", message.primaryKey}, msgpack::Field{"Result", message.result});
    return out;
}

base::Result<SerfKeyRequest> decodeSerfKeyRequest(base::BytesView payload) {
    SerfKeyRequest message;
    if (!hasSerfType(payload, SerfType::KeyRequest)) {
        return base::Error{base::phrase("the payload is not a Serf key request")};
    }
    msgpack::Unpacker reader(payload.subspan(1));
    if (!reader.readFields(msgpack::Field{"Key", message.key})) {
        return base::Error{base::phrase("malformed Serf key request")};
    }
    return message;
}

}  // namespace swimscope::app_protocols
