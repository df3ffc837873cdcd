#pragma once

#include <cstdint>
#include <optional>

#include "engine/common/msgpack/unpacker.h"
#include "engine/node/app_protocols/serf/serf_message.h"

/// Encoders of Serf messages that Swimscope only receives, and decoders of those that it only
/// sends. The functions complete the overloads in engine/node/app_protocols/serf.
namespace swimscope::app_protocols {

inline base::Bytes encode(const SerfRelay& message) {
    base::Bytes out{static_cast<std::uint8_t>(SerfType::Relay)};
    Packer packer(out);
    const auto writeDestination = [&] {
        packer.writeFields(Field{"IP", message.destAddr}, Field{"Port", message.destPort},
                           Field{"Zone", message.zone});
    };
    packer.writeFields(Field{"DestAddr", writeDestination}, Field{"DestName", message.destName});
    out.insert(out.end(), message.inner.begin(), message.inner.end());
    return out;
}

inline base::Bytes encode(const SerfKeyRequest& message) {
    base::Bytes out{static_cast<std::uint8_t>(SerfType::KeyRequest)};
    Packer packer(out);
    packer.writeFields(Field{"Key", base::asText(message.key)});
    return out;
}

inline std::optional<SerfKeyResponse> decodeSerfKeyResponse(base::BytesView payload) {
    SerfKeyResponse message;
    if (!hasSerfType(payload, SerfType::KeyResponse)) {
        return std::nullopt;
    }
    Unpacker reader(payload.subspan(1));
    if (!reader.readFields(Field{"Keys", message.keys}, Field{"Message", message.message},
                           Field{"PrimaryKey", message.primaryKey},
                           Field{"Result", message.result})) {
        return std::nullopt;
    }
    return message;
}

}  // namespace swimscope::app_protocols
