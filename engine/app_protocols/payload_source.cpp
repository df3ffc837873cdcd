#include "engine/app_protocols/payload_source.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "engine/app_protocols/gob_json.h"
#include "engine/app_protocols/limits.h"
#include "engine/app_protocols/msgpack_json.h"
#include "engine/app_protocols/payload.h"
#include "engine/app_protocols/protobuf_json.h"

namespace swimscope::app_protocols {

namespace {

using Syntax = PayloadSource::Syntax;

/// Short lines keep an editor fast, because each keystroke lays out its whole line again.
constexpr std::size_t kHexBytesPerLine = 16;
/// Qt drops a byte order mark, and converts the other characters to line breaks.
constexpr std::string_view kCharactersLostInEditors[] = {"\ufeff", "\u2028", "\u2029", "\ufdd0",
                                                         "\ufdd1"};

bool isEditableText(base::BytesView bytes) {
    const std::string_view text = base::asText(bytes);
    const auto occurs = [text](std::string_view character) {
        return text.find(character) != text.npos;
    };
    return base::isPrintableUtf8(bytes) && std::ranges::none_of(kCharactersLostInEditors, occurs);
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

EncodedPayload toEncodedPayload(base::Result<base::Bytes> bytes) {
    return bytes ? EncodedPayload{*std::move(bytes)}
                 : EncodedPayload{.error = bytes.error().phrase()};
}

EncodedPayload keepJsonText(const PayloadSource& source, json::Value&&) {
    return encodePlainText(source);
}

EncodedPayload convertToMsgpack(const PayloadSource& source, json::Value&& value) {
    if (const json::Value* integer = findOversizedInteger(value)) {
        const std::size_t offset = source.text.find(integer->text);
        return {.error = base::phrase("Invalid integer at {0}: expected at most 64 bits",
                                      describeTextPosition(source.text, offset)),
                .errorOffset = offset};
    }
    MsgpackDocument document = decodeMsgpackLosslessly(source.sample).value_or(MsgpackDocument());
    document.value = std::move(value);
    EncodedPayload result;
    appendMsgpack(result.bytes, document);
    return result;
}

EncodedPayload convertToProtobuf(const PayloadSource&, json::Value&& value) {
    return toEncodedPayload(encodeProtobuf(value));
}

EncodedPayload convertToGob(const PayloadSource& source, json::Value&& value) {
    return toEncodedPayload(encodeGob(value, source.sample));
}

template <auto kConvert>
EncodedPayload encodeJsonText(const PayloadSource& source) {
    json::ParseResult parsed = json::parseStrictly(source.text, kMaxJsonDepth);
    if (!parsed.value) {
        return {.error = describeJsonError(source.text, parsed.errorOffset),
                .errorOffset = parsed.errorOffset};
    }
    return kConvert(source, *std::move(parsed.value));
}

std::optional<std::string> readPlainText(base::BytesView body) {
    return std::string(base::asText(body));
}

std::optional<std::string> readMsgpackText(base::BytesView body) {
    const std::optional<MsgpackDocument> document = decodeMsgpackLosslessly(body);
    return document ? std::optional(json::write(document->value)) : std::nullopt;
}

template <auto kDecode>
std::optional<std::string> readJsonText(base::BytesView body) {
    const std::optional<json::Value> value = kDecode(body);
    return value ? std::optional(json::write(*value)) : std::nullopt;
}

struct SourceFormat {
    Syntax syntax;
    std::string_view name;
    /// The result of decodePayload() for a payload in this format.
    DecodedPayload::Format detectedAs;
    /// Returns nullopt if the text would lose a value or a type. Null unless the text is JSON.
    std::optional<std::string> (*decode)(base::BytesView body);
    EncodedPayload (*encode)(const PayloadSource& source);
};
/// In the order of Syntax.
constexpr SourceFormat kSourceFormats[] = {
    {Syntax::Text, "text", DecodedPayload::Format::Text, nullptr, encodePlainText},
    {Syntax::Hex, "hex", DecodedPayload::Format::Binary, nullptr, encodeHexText},
    {Syntax::Json, "json", DecodedPayload::Format::Json, readPlainText,
     encodeJsonText<keepJsonText>},
    {Syntax::Msgpack, "msgpack", DecodedPayload::Format::Msgpack, readMsgpackText,
     encodeJsonText<convertToMsgpack>},
    {Syntax::Protobuf, "protobuf", DecodedPayload::Format::Protobuf, readJsonText<decodeProtobuf>,
     encodeJsonText<convertToProtobuf>},
    {Syntax::Gob, "gob", DecodedPayload::Format::Gob, readJsonText<decodeGob>,
     encodeJsonText<convertToGob>},
};

const SourceFormat& findSourceFormat(Syntax syntax) {
    return kSourceFormats[static_cast<std::size_t>(syntax)];
}

}  // namespace

std::string_view syntaxName(Syntax syntax) {
    return findSourceFormat(syntax).name;
}

base::Status PayloadOptions::set(std::string_view name, std::string_view value) {
    if (name == "--format") {
        const auto format = std::ranges::find(kSourceFormats, value, &SourceFormat::name);
        if (format == std::end(kSourceFormats)) {
            return base::Error{
                base::phrase("Invalid format: expected text, hex, json, msgpack, protobuf or gob")};
        }
        syntax = format->syntax;
    } else if (name == "--sample") {
        sample.clear();
        if (!base::fromHex(value, sample) || !toJsonSource(sample)) {
            return base::Error{base::phrase(
                "Invalid sample: expected a JSON, msgpack, protobuf or gob payload in hex")};
        }
    } else {
        const char* end = value.data() + value.size();
        const auto parsed = std::from_chars(value.data(), end, typeByte.emplace());
        if (parsed.ec != std::errc() || parsed.ptr != end) {
            return base::Error{base::phrase("Invalid type byte: expected a number from 0 to 255")};
        }
    }
    return {};
}

base::Result<base::Bytes> PayloadOptions::encode(std::string text) const {
    PayloadSource source = toJsonSource(sample).value_or(PayloadSource());
    source.syntax = syntax.value_or(source.syntax);
    source.text = std::move(text);
    if (typeByte) {
        source.typeByte = typeByte;
    }
    EncodedPayload encoded = encodePayload(source);
    if (!encoded.error.empty()) {
        return base::Error{encoded.error};
    }
    return std::move(encoded.bytes);
}

bool PayloadOptions::isPlainText() const {
    const bool isText = syntax.value_or(Syntax::Text) == Syntax::Text || syntax == Syntax::Json;
    return isText && !typeByte && sample.empty();
}

EncodedPayload encodePayload(const PayloadSource& source) {
    EncodedPayload result = findSourceFormat(source.syntax).encode(source);
    if (source.typeByte && result.error.empty()) {
        result.bytes.insert(result.bytes.begin(), *source.typeByte);
    }
    return result;
}

PayloadSource toHexSource(base::BytesView bytes) {
    PayloadSource source{Syntax::Hex};
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        if (i > 0) {
            source.text += i % kHexBytesPerLine == 0 ? '\n' : ' ';
        }
        source.text += base::toHex(bytes.subspan(i, 1));
    }
    return source;
}

std::optional<PayloadSource> toTextSource(base::BytesView bytes) {
    if (isEditableText(bytes)) {
        return PayloadSource{Syntax::Text, std::string(base::asText(bytes))};
    }
    const base::BytesView body = bytes.subspan(1);
    if (isEditableText(body) && decodePayload(bytes).typeByte) {
        return PayloadSource{Syntax::Text, std::string(base::asText(body)), bytes.front()};
    }
    return std::nullopt;
}

std::optional<PayloadSource> toJsonSource(base::BytesView bytes) {
    const DecodedPayload decoded = decodePayload(bytes);
    const base::BytesView body = bytes.subspan(decoded.typeByte ? 1 : 0);
    const auto format =
        std::ranges::find(kSourceFormats, decoded.format, &SourceFormat::detectedAs);
    if (format == std::end(kSourceFormats) || format->decode == nullptr) {
        return std::nullopt;
    }
    std::optional<std::string> text = format->decode(body);
    if (!text || text->size() > kMaxDecodedBytes || !isEditableText(base::asBytes(*text))) {
        return std::nullopt;
    }
    return PayloadSource{format->syntax, *std::move(text), decoded.typeByte, base::toBytes(body)};
}

PayloadSource toReadableSource(base::BytesView bytes) {
    if (auto source = toJsonSource(bytes)) {
        return *std::move(source);
    }
    if (auto source = toTextSource(bytes)) {
        return *std::move(source);
    }
    return toHexSource(bytes);
}

}  // namespace swimscope::app_protocols
