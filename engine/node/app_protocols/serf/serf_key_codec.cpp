#include "engine/node/app_protocols/serf/serf_key_codec.h"

#include "engine/common/msgpack/unpacker.h"

namespace swimscope::app_protocols {

base::Bytes encode(const SerfKeyResponse& message) {
    base::Bytes out{static_cast<std::uint8_t>(SerfType::KeyResponse)};
    Packer packer(out);
    const auto writeKeys = [&] {
        if (message.keys.empty()) {
            packer.writeNil();
        } else {
            packer.writeArray(message.keys);
        }
    };
    packer.writeFields(Field{"Keys", writeKeys}, Field{"Message", message.message},
                       Field{"PrimaryKey", message.primaryKey}, Field{"Result", message.result});
    return out;
}

base::Result<SerfKeyRequest> decodeSerfKeyRequest(base::BytesView payload) {
    SerfKeyRequest message;
    if (!hasSerfType(payload, SerfType::KeyRequest)) {
        return base::Error{base::phrase("the payload is not a Serf key request")};
    }
    Unpacker reader(payload.subspan(1));
    if (!reader.readFields(Field{"Key", message.key})) {
        return base::Error{base::phrase("malformed Serf key request")};
    }
    return message;
}

}  // namespace swimscope::app_protocols
