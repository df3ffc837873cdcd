#include "engine/app_protocols/payload/payload_codec.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "engine/app_protocols/limits.h"
#include "engine/app_protocols/payload/gob_json.h"
#include "engine/app_protocols/payload/msgpack_json.h"
#include "engine/app_protocols/payload/protobuf_json.h"

namespace swimscope::app_protocols {

namespace {

std::optional<json::Value> parseJsonContainer(base::BytesView bytes, const FieldReader&) {
    const std::string_view text = base::asText(bytes);
    const std::size_t start = text.find_first_not_of(" \t\r\n");
    const bool isContainer = start != text.npos && (text[start] == '{' || text[start] == '[');
    return isContainer ? json::parse(text, kMaxJsonDepth) : std::nullopt;
}

std::optional<json::Value> matchText(base::BytesView bytes, const FieldReader&) {
    return base::isPrintableUtf8(bytes) ? std::optional(json::Value{}) : std::nullopt;
}

std::optional<json::Value> decodeGobContainer(base::BytesView bytes, const FieldReader& fields) {
    std::optional<json::Value> value = decodeGob(bytes, fields);
    if (value && value->type != json::Type::Object && value->type != json::Type::Array) {
        return std::nullopt;
    }
    return value;
}

base::Phrase describeTextPosition(std::string_view text, std::size_t offset) {
    std::size_t line = 1;
    std::size_t column = 1;
    for (const std::uint8_t byte : base::asBytes(text.substr(0, offset))) {
        const bool isContinuationByte = (byte & 0xc0) == 0x80;
        if (byte == '\n') {
            ++line;
            column = 1;
        } else if (!isContinuationByte) {
            ++column;
        }
    }
    return base::phrase("line {0}, column {1}", std::to_string(line), std::to_string(column));
}

EncodedPayload encodePlainText(const PayloadSource& source) {
    return {base::toBytes(std::string_view(source.text))};
}

EncodedPayload encodeHexText(const PayloadSource& source) {
    const std::string_view text = source.text;
    EncodedPayload result;
    if (base::fromHex(text, result.bytes)) {
        return result;
    }
    const std::string digits = "0123456789abcdefABCDEF";
    std::size_t offset = text.find_first_not_of(digits + ": \t\r\n");
    if (offset == text.npos) {
        // The number of digits is odd, so report the first digit without a partner next to it.
        offset = text.find_first_of(digits);
        while (text.find_first_of(digits, offset + 1) == offset + 1) {
            offset = text.find_first_of(digits, offset + 2);
        }
    }
    return {.error = base::phrase("Invalid hex at {0}: expected pairs of digits (0-9, a-f)",
                                  describeTextPosition(text, offset)),
            .errorOffset = offset};
}

base::Phrase describeJsonError(std::string_view text, std::optional<std::size_t> offset) {
    if (!offset) {
        return base::phrase("Invalid JSON: too many values or nested levels");
    }
    const base::Phrase position = describeTextPosition(text, *offset);
    if (*offset >= text.size()) {
        return base::phrase("Invalid JSON at {0}: unexpected end of input", position);
    }
    return base::phrase("Invalid JSON at {0}", position);
}

EncodedPayload makeLocatedError(const base::Phrase& error, std::string_view text,
                                std::size_t offset) {
    return {.error = base::phrase("{0} ({1})", error, describeTextPosition(text, offset)),
            .errorOffset = offset};
}

json::Value toBase64String(base::BytesView bytes, std::string key) {
    return {json::Type::String, base::toBase64(bytes), {}, std::move(key)};
}

/// Copies the text, so that everything except the calls keeps its bytes.
EncodedPayload encodeAsJson(const PayloadSource& source) {
    ParsedNotation parsed = parseNotation(source.text);
    if (!parsed.result.value) {
        return {.error = describeJsonError(source.text, parsed.result.errorOffset),
                .errorOffset = parsed.result.errorOffset};
    }
    std::string text;
    std::size_t copied = 0;
    for (const json::LocatedValue& located :
         json::locateValues(parsed.document, *parsed.result.value)) {
        if (findCallArgument(*located.value, kBytesCall)) {
            return makeLocatedError(
                base::phrase("JSON has no binary fields. Use base64 instead of bytes"), source.text,
                located.valueOffset);
        }
        if (const auto bytes = findCallArgument(*located.value, kBase64Call)) {
            text += source.text.substr(copied, located.valueOffset - copied) + '"' +
                    base::toBase64(*bytes) + '"';
            copied = findQuotedEnd(source.text, located.valueOffset);
        }
    }
    text += source.text.substr(copied);
    if (source.unindentedEnd) {
        text = compactNotation(text) + *source.unindentedEnd;
    }
    return {base::toBytes(std::string_view(text))};
}

EncodedValue convertToMsgpack(const json::Value& value, const PayloadSource& source) {
    return encodeMsgpack(value, source.sample);
}

EncodedValue convertToProtobuf(const json::Value& value, const PayloadSource&) {
    return encodeProtobuf(value);
}

EncodedValue convertToGob(const json::Value& value, const PayloadSource& source) {
    return encodeGob(value, source.sample);
}

template <auto kConvert>
EncodedPayload encodeJsonText(const PayloadSource& source) {
    ParsedNotation parsed = parseNotation(source.text);
    if (!parsed.result.value) {
        return {.error = describeJsonError(source.text, parsed.result.errorOffset),
                .errorOffset = parsed.result.errorOffset};
    }
    const std::vector<json::LocatedValue> values =
        json::locateValues(parsed.document, *parsed.result.value);
    for (const json::LocatedValue& located : values) {
        if (const auto bytes = findCallArgument(*located.value, kBase64Call)) {
            *located.value = toBase64String(*bytes, located.value->key);
        }
    }
    EncodedValue encoded = kConvert(*parsed.result.value, source);
    if (encoded.error.empty()) {
        return {std::move(encoded.bytes)};
    }
    const auto invalid = std::ranges::find(values, encoded.invalid, &json::LocatedValue::value);
    if (invalid == values.end()) {
        return {.error = std::move(encoded.error)};
    }
    return makeLocatedError(encoded.error, source.text, invalid->offset);
}

constexpr PayloadCodec kPayloadCodecs[] = {
    {PayloadSource::Syntax::Text, "text", DecodedPayload::Format::Text, matchText, encodePlainText},
    {PayloadSource::Syntax::Hex, "hex", DecodedPayload::Format::Binary, nullptr, encodeHexText},
    {PayloadSource::Syntax::Json, "json", DecodedPayload::Format::Json, parseJsonContainer,
     encodeAsJson},
    {PayloadSource::Syntax::Msgpack, "msgpack", DecodedPayload::Format::Msgpack, decodeMsgpack,
     encodeJsonText<convertToMsgpack>},
    {PayloadSource::Syntax::Protobuf, "protobuf", DecodedPayload::Format::Protobuf, decodeProtobuf,
     encodeJsonText<convertToProtobuf>},
    {PayloadSource::Syntax::Gob, "gob", DecodedPayload::Format::Gob, decodeGobContainer,
     encodeJsonText<convertToGob>},
};

}  // namespace

std::span<const PayloadCodec> listPayloadCodecs() {
    return kPayloadCodecs;
}

const PayloadCodec& findPayloadCodec(PayloadSource::Syntax syntax) {
    return kPayloadCodecs[static_cast<std::size_t>(syntax)];
}

}  // namespace swimscope::app_protocols
