#include "engine/payload/payload_codec.h"

#include <algorithm>
#include <utility>

#include "engine/payload/gob_json.h"
#include "engine/payload/json_document.h"
#include "engine/payload/json_scalars.h"
#include "engine/payload/msgpack_json.h"
#include "engine/payload/protobuf_json.h"

namespace swimscope::payload {

namespace {

std::optional<json::Value> matchText(base::BytesView bytes, PayloadForm) {
    return base::isPrintableUtf8(bytes) ? std::optional(json::Value{}) : std::nullopt;
}

EncodedValue encodeTextValue(const json::Value& value, base::BytesView, PayloadForm) {
    if (value.type != json::Type::String) {
        return {.error = base::phrase("Invalid value: expected {0}", base::phrase("a string")),
                .invalid = &value};
    }
    return {base::toBytes(value.text)};
}

EncodedValue encodeHexValue(const json::Value& value, base::BytesView, PayloadForm) {
    if (std::optional<base::Bytes> bytes = readHexValue(value)) {
        return {*std::move(bytes)};
    }
    return {
        .error = base::phrase("Invalid value: expected {0}", base::phrase("pairs of hex digits")),
        .invalid = &value};
}

std::optional<json::Value> decodeGobContainer(base::BytesView bytes, PayloadForm form) {
    std::optional<json::Value> value = decodeGob(bytes, form);
    if (value && !isContainer(*value)) {
        return std::nullopt;
    }
    return value;
}

}  // namespace

std::span<const PayloadCodec> listPayloadCodecs() {
    static const PayloadCodec kPayloadCodecs[] = {
        {PayloadSource::Syntax::Text, "text", DecodedPayload::Format::Text, BinaryFields::None,
         matchText, encodeTextValue},
        {PayloadSource::Syntax::Hex, kHexCall, DecodedPayload::Format::Binary, BinaryFields::None,
         nullptr, encodeHexValue},
        {PayloadSource::Syntax::Json, "json", DecodedPayload::Format::Json, BinaryFields::Base64,
         decodeJsonDocument, encodeJsonDocument},
        {PayloadSource::Syntax::Msgpack, "msgpack", DecodedPayload::Format::Msgpack,
         BinaryFields::Typed,
         [](base::BytesView bytes, PayloadForm form) { return decodeMsgpack(bytes, form); },
         encodeMsgpack},
        makeProtobufCodec(nullptr),
        {PayloadSource::Syntax::Gob, "gob", DecodedPayload::Format::Gob, BinaryFields::Untyped,
         decodeGobContainer, encodeGob},
    };
    return kPayloadCodecs;
}

const PayloadCodec& findPayloadCodec(PayloadSource::Syntax syntax) {
    return listPayloadCodecs()[static_cast<std::size_t>(syntax)];
}

const PayloadCodec* findPayloadCodec(std::string_view id) {
    const auto codec = std::ranges::find(listPayloadCodecs(), id, &PayloadCodec::id);
    return codec == listPayloadCodecs().end() ? nullptr : &*codec;
}

const PayloadCodec* findPayloadCodec(DecodedPayload::Format format) {
    const auto codec = std::ranges::find(listPayloadCodecs(), format, &PayloadCodec::format);
    return codec == listPayloadCodecs().end() ? nullptr : &*codec;
}

PayloadCodec makeProtobufCodec(const MessageType* type) {
    const auto decode = [type](base::BytesView body, PayloadForm form) {
        auto named = type != nullptr ? decodeProtobuf(body, form, *type) : std::nullopt;
        return named ? std::optional(std::move(named->value)) : decodeProtobuf(body, form);
    };
    // The tree of protobuf determines every byte, so it needs no sample.
    const auto encode = [type](const json::Value& value, base::BytesView, PayloadForm) {
        return encodeProtobuf(value, type);
    };
    return {PayloadSource::Syntax::Protobuf, "protobuf", DecodedPayload::Format::Protobuf,
            BinaryFields::Untyped,           decode,     encode};
}

PayloadCodec makeCodec(const DecodedPayload& payload) {
    return payload.type != nullptr ? makeProtobufCodec(payload.type)
                                   : *findPayloadCodec(payload.format);
}

}  // namespace swimscope::payload
