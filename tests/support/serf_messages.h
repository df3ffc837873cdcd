#pragma once

#include <cstdint>
#include <optional>

#include "engine/common/msgpack/field.h"
#include "engine/common/msgpack/unpacker.h"
#include "engine/common/msgpack/writer.h"
#include "engine/node/app_protocols/serf/serf_message.h"

/// Encoders of Serf messages that Swimscope only receives, and decoders of those that it only
/// sends. The functions complete the overloads in engine/node/app_protocols/serf.
namespace swimscope::app_protocols {

inline base::Bytes encode(const SerfRelay& message) {
    base::Bytes out{static_cast<std::uint8_t>(SerfType::Relay)};
    msgpack::Writer writer(out);
    const auto writeDestination = [&] {
        writer.writeFields(msgpack::Field{"IP", message.destAddr},
                           msgpack::Field{"Port", message.destPort},
                           msgpack::Field{"Zone", message.zone});
    };
    writer.writeFields(msgpack::Field{"DestAddr", writeDestination},
                       msgpack::Field{"DestName", message.destName});
    out.insert(out.end(), message.inner.begin(), message.inner.end());
    return out;
}

inline base::Bytes encode(const SerfKeyRequest& message) {
    base::Bytes out{static_cast<std::uint8_t>(SerfType::KeyRequest)};
    msgpack::Writer writer(out);
    writer.writeFields(msgpack::Field{"Key", base::asText(message.key)});
    return out;
}

inline std::optional<SerfKeyResponse> decodeSerfKeyResponse(base::BytesView payload) {
    SerfKeyResponse message;
    if (!hasSerfType(payload, SerfType::KeyResponse)) {
        return std::nullopt;
    }
    msgpack::Unpacker reader(payload.subspan(1));
    if (!reader.readFields(msgpack::Field{"Keys", message.keys},
                           msgpack::Field{"Message", message.message},
                           msgpack::Field{"PrimaryKey", message.primaryKey},
                           msgpack::Field{"Result", message.result})) {
        return std::nullopt;
    }
    return message;
}

}  // namespace swimscope::app_protocols
