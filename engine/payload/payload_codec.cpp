#include "engine/payload/payload_codec.h"

#include <algorithm>
#include <iterator>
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

/// The tree of protobuf determines every byte, so it needs no sample.
EncodedValue encodeProtobufValue(const json::Value& value, base::BytesView, PayloadForm) {
    return encodeProtobuf(value);
}

std::optional<json::Value> decodeGobContainer(base::BytesView bytes, PayloadForm form) {
    std::optional<json::Value> value = decodeGob(bytes, form);
    if (value && !isContainer(*value)) {
        return std::nullopt;
    }
    return value;
}

constexpr PayloadCodec kPayloadCodecs[] = {
    {PayloadSource::Syntax::Text, "text", DecodedPayload::Format::Text, BinaryFields::None,
     matchText, encodeTextValue},
    {PayloadSource::Syntax::Hex, kHexCall, DecodedPayload::Format::Binary, BinaryFields::None,
     nullptr, encodeHexValue},
    {PayloadSource::Syntax::Json, "json", DecodedPayload::Format::Json, BinaryFields::Base64,
     decodeJsonDocument, encodeJsonDocument},
    {PayloadSource::Syntax::Msgpack, "msgpack", DecodedPayload::Format::Msgpack,
     BinaryFields::Typed, decodeMsgpack, encodeMsgpack},
    {PayloadSource::Syntax::Protobuf, "protobuf", DecodedPayload::Format::Protobuf,
     BinaryFields::Untyped, decodeProtobuf, encodeProtobufValue},
    {PayloadSource::Syntax::Gob, "gob", DecodedPayload::Format::Gob, BinaryFields::Untyped,
     decodeGobContainer, encodeGob},
};

}  // namespace

std::span<const PayloadCodec> listPayloadCodecs() {
    return kPayloadCodecs;
}

const PayloadCodec& findPayloadCodec(PayloadSource::Syntax syntax) {
    return kPayloadCodecs[static_cast<std::size_t>(syntax)];
}

const PayloadCodec* findPayloadCodec(std::string_view id) {
    const auto codec = std::ranges::find(kPayloadCodecs, id, &PayloadCodec::id);
    return codec == std::end(kPayloadCodecs) ? nullptr : codec;
}

const PayloadCodec* findPayloadCodec(DecodedPayload::Format format) {
    const auto codec = std::ranges::find(kPayloadCodecs, format, &PayloadCodec::format);
    return codec == std::end(kPayloadCodecs) ? nullptr : codec;
}

}  // namespace swimscope::payload
