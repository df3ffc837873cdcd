#include "engine/app_protocols/payload_source.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "engine/app_protocols/limits.h"
#include "engine/app_protocols/msgpack_json.h"
#include "engine/app_protocols/payload.h"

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

EncodedPayload encodeHexText(std::string_view text) {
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

EncodedPayload encodeJsonText(const PayloadSource& source) {
    const std::string_view text = source.text;
    json::ParseResult parsed = json::parseStrictly(text, kMaxJsonDepth);
    if (!parsed.value) {
        return {.error = describeJsonError(text, parsed.errorOffset),
                .errorOffset = parsed.errorOffset};
    }
    if (source.syntax == Syntax::Json) {
        return {base::toBytes(text)};
    }
    if (const json::Value* integer = findOversizedInteger(*parsed.value)) {
        const std::size_t offset = text.find(integer->text);
        return {.error = base::phrase("Invalid integer at {0}: expected at most 64 bits",
                                      describeTextPosition(text, offset)),
                .errorOffset = offset};
    }
    EncodedPayload result;
    appendMsgpack(result.bytes, {*std::move(parsed.value), source.signedKeys});
    return result;
}

std::optional<PayloadSource> toMsgpackSource(base::BytesView body,
                                             std::optional<std::uint8_t> typeByte) {
    std::optional<MsgpackDocument> document = decodeMsgpackLosslessly(body);
    if (!document) {
        return std::nullopt;
    }
    std::string text = json::write(document->value);
    if (text.size() > kMaxDecodedBytes || !isEditableText(base::asBytes(text))) {
        return std::nullopt;
    }
    return PayloadSource{Syntax::Msgpack, std::move(text), typeByte,
                         std::move(document->signedKeys)};
}

}  // namespace

base::Result<std::uint8_t> parseTypeByte(std::string_view text) {
    std::uint8_t value = 0;
    const char* end = text.data() + text.size();
    const auto parsed = std::from_chars(text.data(), end, value);
    if (parsed.ec != std::errc() || parsed.ptr != end) {
        return base::Error{base::phrase("Invalid type byte: expected a number from 0 to 255")};
    }
    return value;
}

EncodedPayload encodePayload(const PayloadSource& source) {
    EncodedPayload result;
    if (source.syntax == Syntax::Text) {
        result.bytes = base::toBytes(base::asBytes(source.text));
    } else if (source.syntax == Syntax::Hex) {
        result = encodeHexText(source.text);
    } else {
        result = encodeJsonText(source);
    }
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
    if (decoded.format == DecodedPayload::Format::Msgpack) {
        return toMsgpackSource(body, decoded.typeByte);
    }
    if (decoded.format == DecodedPayload::Format::Json && isEditableText(body)) {
        return PayloadSource{Syntax::Json, std::string(base::asText(body)), decoded.typeByte};
    }
    return std::nullopt;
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
