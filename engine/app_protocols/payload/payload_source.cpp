#include "engine/app_protocols/payload/payload_source.h"

#include <algorithm>
#include <map>
#include <utility>

#include "engine/app_protocols/limits.h"
#include "engine/app_protocols/payload/nested_fields.h"
#include "engine/app_protocols/payload/payload_codec.h"
#include "engine/app_protocols/payload/protobuf_json.h"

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

std::optional<PayloadSource> toStructuredSource(base::BytesView bytes,
                                                const DecodedPayload& decoded) {
    if (!decoded.isStructured()) {
        return std::nullopt;
    }
    const base::BytesView body = bytes.subspan(decoded.typeByte ? 1 : 0);
    const std::span<const PayloadCodec> codecs = listPayloadCodecs();
    const Syntax syntax = std::ranges::find(codecs, decoded.format, &PayloadCodec::format)->syntax;
    PayloadSource source{
        syntax,
        syntax == Syntax::Json ? std::string(base::asText(body)) : json::write(decoded.value),
        decoded.typeByte, base::toBytes(body)};
    const bool isEditable =
        source.text.size() <= kMaxDecodedBytes && isEditableText(base::asBytes(source.text));
    if (!isEditable || !encodePayload(source).error.empty()) {
        return std::nullopt;
    }
    return source;
}

void addFieldReadings(const PayloadSource& source, std::size_t offset,
                      std::vector<PayloadReading>& readings) {
    constexpr std::size_t kMaxQuotedBytes = 36;
    ParsedNotation parsed = parseNotation(source.text);
    std::optional<json::Value>& root = parsed.result.value;
    if (!root) {
        return;
    }
    json::Value* field = nullptr;
    for (const json::LocatedValue& located : json::locateValues(parsed.document, *root)) {
        if (located.offset <= offset && !located.value->key.empty()) {
            field = located.value;
        }
    }
    if (field == nullptr) {
        return;
    }
    const bool isIndented = source.text.find('\n') != std::string::npos;
    for (json::Value& reading : listProtobufFieldReadings(*field)) {
        const std::string text = '"' + reading.key + "\": " + json::write(reading);
        *field = std::move(reading);
        readings.push_back({base::verbatim(base::truncateText(text, kMaxQuotedBytes)), source});
        readings.back().source.text =
            json::write(*root, isIndented ? json::Layout::Indented : json::Layout::Compact);
    }
}

/// Replaces tokens in place, so that the layout and the escapes of other strings remain.
std::string exposeBase64Fields(const std::string& text) {
    std::optional<json::Value> root = json::parseStrictly(text, kMaxJsonDepth).value;
    if (!root) {
        return text;
    }
    std::string exposed;
    std::size_t copied = 0;
    for (const json::LocatedValue& located : json::locateValues(text, *root)) {
        const std::string token = '"' + located.value->text + '"';
        const bool isUnescaped = located.value->type == json::Type::String &&
                                 text.compare(located.valueOffset, token.size(), token) == 0;
        if (const auto call = isUnescaped ? toEditableBase64(located.value->text) : std::nullopt) {
            exposed += text.substr(copied, located.valueOffset - copied) + json::write(*call);
            copied = located.valueOffset + token.size();
        }
    }
    return exposed + text.substr(copied);
}

/// Returns the text of `sample` with the fields in the notation, or an empty string.
std::string writeExposedSample(Syntax syntax, base::BytesView sample) {
    if (syntax == Syntax::Json) {
        return exposeBase64Fields(std::string(base::asText(sample)));
    }
    const std::optional<json::Value> value =
        findPayloadCodec(syntax).decode(sample, toEditableField);
    return value ? json::write(*value) : std::string();
}

bool isStructuredSyntax(Syntax syntax) {
    return syntax != Syntax::Text && syntax != Syntax::Hex;
}

bool encodesEqually(const PayloadSource& a, const PayloadSource& b) {
    const EncodedPayload encoded = encodePayload(a);
    return encoded.error.empty() && encoded.bytes == encodePayload(b).bytes;
}

/// Returns a warning about the first call in `edited` whose place in `original` has another size.
base::Phrase findResizedCall(const json::Value& original, const json::Value& edited,
                             std::string_view key) {
    if (original.type != edited.type) {
        return {};
    }
    if (edited.type == json::Type::Call) {
        const std::size_t before = original.children.front().text.size();
        const std::size_t after = edited.children.front().text.size();
        if (before == after) {
            return {};
        }
        return base::phrase(
            "The field \"{0}\" had {1} bytes and now has {2}. Update any length or checksum that "
            "depends on it.",
            base::printable(key.substr(0, kMaxDisplayedText)), before, after);
    }
    std::map<std::string, const json::Value*> originals;
    const auto name = [](const json::Value& parent, std::size_t index) {
        return parent.type == json::Type::Object ? parent.children[index].key
                                                 : std::to_string(index);
    };
    for (std::size_t i = 0; i < original.children.size(); ++i) {
        originals.emplace(name(original, i), &original.children[i]);
    }
    for (std::size_t i = 0; i < edited.children.size(); ++i) {
        const auto found = originals.find(name(edited, i));
        if (found == originals.end()) {
            continue;
        }
        if (base::Phrase text = findResizedCall(*found->second, edited.children[i], found->first);
            !text.empty()) {
            return text;
        }
    }
    return {};
}

}  // namespace

std::string_view syntaxName(Syntax syntax) {
    return findPayloadCodec(syntax).id;
}

std::optional<Syntax> parseSyntaxName(std::string_view name) {
    const std::span<const PayloadCodec> codecs = listPayloadCodecs();
    const auto codec = std::ranges::find(codecs, name, &PayloadCodec::id);
    return codec == codecs.end() ? std::nullopt : std::optional(codec->syntax);
}

EncodedPayload encodePayload(const PayloadSource& source) {
    EncodedPayload result = findPayloadCodec(source.syntax).encode(source);
    // The protobuf "{}" also has no bytes, but the user has entered that message.
    const bool isEmptyInput = result.bytes.empty() && source.syntax != Syntax::Protobuf;
    if (source.typeByte && result.error.empty() && !isEmptyInput) {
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
    return toStructuredSource(bytes, decodePayload(bytes));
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

std::vector<PayloadReading> listPayloadReadings(base::BytesView bytes, const PayloadSource& shown,
                                                std::size_t offset) {
    std::vector<PayloadReading> readings;
    if (shown.syntax == Syntax::Protobuf) {
        addFieldReadings(shown, offset, readings);
    }
    for (const DecodedPayload& decoded : listPayloadDecodings(bytes)) {
        std::optional<PayloadSource> source = toStructuredSource(bytes, decoded);
        if (source && (source->syntax != shown.syntax || source->typeByte != shown.typeByte)) {
            readings.push_back({decoded.describeFormat(), *std::move(source)});
        }
    }
    return readings;
}

PayloadSource indentSource(PayloadSource source) {
    const bool isTypedJson = source.syntax == Syntax::Json && source.sample.empty();
    if (!isStructuredSyntax(source.syntax) || isTypedJson ||
        !parseNotation(source.text).result.value) {
        return source;
    }
    PayloadSource indented = source;
    indented.text = indentNotation(source.text);
    if (!source.unindentedEnd) {
        // Go's json.Encoder ends each value with a line break.
        indented.unindentedEnd = source.text.substr(source.text.find_last_not_of(" \t\r\n") + 1);
    }
    return encodesEqually(indented, source) ? indented : source;
}

PayloadSource exposeFields(PayloadSource source) {
    if (!isStructuredSyntax(source.syntax) || source.sample.empty()) {
        return source;
    }
    PayloadSource exposed = source;
    exposed.text = writeExposedSample(source.syntax, source.sample);
    const bool isEditable =
        exposed.text.size() <= kMaxDecodedBytes && isEditableText(base::asBytes(exposed.text));
    return isEditable && encodesEqually(exposed, source) ? exposed : source;
}

base::Phrase describeResizedField(const PayloadSource& source) {
    if (!isStructuredSyntax(source.syntax) || source.text.find("(\"") == std::string::npos) {
        return {};
    }
    const auto original =
        parseNotation(writeExposedSample(source.syntax, source.sample)).result.value;
    const auto edited = parseNotation(source.text).result.value;
    return original && edited ? findResizedCall(*original, *edited, {}) : base::Phrase();
}

}  // namespace swimscope::app_protocols
