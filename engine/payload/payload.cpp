#include "engine/payload/payload.h"

#include <algorithm>

#include "engine/common/base/redactor.h"
#include "engine/payload/field_values.h"
#include "engine/payload/gob_json.h"
#include "engine/payload/gossip_keys.h"
#include "engine/payload/json_document.h"
#include "engine/payload/limits.h"
#include "engine/payload/msgpack_json.h"
#include "engine/payload/payload_tree.h"
#include "engine/payload/protobuf_json.h"

namespace swimscope::payload {

namespace {

using Format = DecodedPayload::Format;

/// Recognizing a format requires decoding the whole payload. A table previews many payloads, so the
/// decoded size is proportional to the length of the line. Every preview covers a normal UDP
/// packet.
constexpr std::size_t kPreviewedBytesPerChar = 320;
constexpr std::size_t kMinPreviewedBytes = 2048;
constexpr std::size_t kMaxPreviewedBytes = 65'536;
/// Fewer printable bytes in a row are common in any binary data.
constexpr std::size_t kMinTextRun = 4;
/// Bytes that a preview shows in hex before their ASCII, unless all of them fit.
constexpr std::size_t kLeadingHexBytes = 8;

struct Candidate {
    PayloadSource::Syntax syntax;
    bool hasTypeByte;
};
constexpr Candidate kDetectionOrder[] = {
    {PayloadSource::Syntax::Json, false},   {PayloadSource::Syntax::Json, true},
    {PayloadSource::Syntax::Text, false},   {PayloadSource::Syntax::Msgpack, false},
    {PayloadSource::Syntax::Msgpack, true}, {PayloadSource::Syntax::Gob, false},
    {PayloadSource::Syntax::Gob, true},     {PayloadSource::Syntax::Protobuf, false},
    {PayloadSource::Syntax::Text, true},    {PayloadSource::Syntax::Protobuf, true},
};

std::optional<json::Value> decodeBody(const PayloadCodec& codec, base::BytesView body,
                                      PayloadForm form, Projection projection) {
    switch (codec.format) {
        case Format::Protobuf:
            return decodeProtobuf(body, form, projection);
        case Format::Msgpack:
            return decodeMsgpack(body, form, projection);
        default:
            return codec.decode(body, form);
    }
}

/// `bytes` must not be empty.
std::optional<DecodedPayload> decodeCandidate(const Candidate& candidate, base::BytesView bytes,
                                              PayloadForm form, Projection projection = {}) {
    const PayloadCodec& codec = findPayloadCodec(candidate.syntax);
    if (codec.format == Format::Text && candidate.hasTypeByte && bytes.size() <= kMinTextRun) {
        return std::nullopt;
    }
    const bool isBareJson = codec.format == Format::Json && !candidate.hasTypeByte;
    if (isBareJson && form == PayloadForm::Typed && hasByteBeforeJson(bytes)) {
        return std::nullopt;
    }
    const base::BytesView body = bytes.subspan(candidate.hasTypeByte ? 1 : 0);
    std::optional<json::Value> value = decodeBody(codec, body, form, projection);
    if (!value) {
        return std::nullopt;
    }
    return DecodedPayload{codec.format,
                          candidate.hasTypeByte ? std::optional(bytes.front()) : std::nullopt,
                          *std::move(value)};
}

void expandDecodedFields(DecodedPayload& decoded, base::BytesView bytes) {
    if (decoded.isStructured()) {
        decoded.value = expandFields(makeCodec(decoded), std::move(decoded.value),
                                     bytes.subspan(decoded.typeByte ? 1 : 0));
    }
}

std::size_t findPreviewedBytes(std::size_t maxChars) {
    return std::clamp(maxChars * kPreviewedBytesPerChar, kMinPreviewedBytes, kMaxPreviewedBytes);
}

bool isVisibleAscii(std::uint8_t byte) {
    return byte >= ' ' && byte <= '~';
}

/// Replaces each \xNN of the notation by its byte. A Phrase escapes that byte in the same
/// way, but would escape the backslash of the notation once more.
std::string unescapeBytes(std::string_view text) {
    std::string out;
    while (!text.empty()) {
        base::Bytes byte;
        if (text.starts_with("\\x") && text.size() >= 4 && base::fromHex(text.substr(2, 2), byte)) {
            out += base::asText(byte);
            text.remove_prefix(4);
        } else if (text.starts_with("\\\\x")) {
            out += "\\u005c";
            text.remove_prefix(2);
        } else {
            const std::size_t length =
                text.starts_with("\\\\") ? 2 : std::min(text.find('\\', 1), text.size());
            out += text.substr(0, length);
            text.remove_prefix(length);
        }
    }
    return out;
}

/// Escapes line breaks and tabs.
base::Phrase formatLine(std::string_view text, std::size_t maxChars) {
    std::size_t end = 0;
    for (std::size_t count = 0; end < text.size() && count < maxChars; ++count) {
        const base::BytesView rest = base::asBytes(text.substr(end));
        end += rest.front() < 0x80 ? 1 : std::max<std::size_t>(base::utf8SequenceLength(rest), 1);
    }
    std::string line;
    for (std::string_view rest = text.substr(0, end); !rest.empty();) {
        const auto next = std::ranges::find_if(rest, [](char c) { return c == '\n' || c == '\t'; });
        line.append(rest.begin(), next);
        if (next == rest.end()) {
            break;
        }
        line += *next == '\n' ? "\\n" : "\\t";
        rest = {next + 1, rest.end()};
    }
    return base::verbatim(end < text.size() ? line + "…" : line);
}

std::string formatHex(base::BytesView bytes, std::size_t maxBytes) {
    std::string line;
    for (std::size_t i = 0; i < std::min(bytes.size(), maxBytes); ++i) {
        line += (i == 0 ? "" : " ") + base::toHex(bytes.subspan(i, 1));
    }
    return bytes.size() > maxBytes ? line + " …" : line;
}

bool containsTextRun(base::BytesView bytes) {
    const auto isVisible = [](std::uint8_t byte, bool) { return isVisibleAscii(byte); };
    return std::search_n(bytes.begin(), bytes.end(), kMinTextRun, true, isVisible) != bytes.end();
}

/// Returns more than `maxChars` bytes if `bytes` has them. The redactor cannot recognize a key in
/// a preview of binary data, so it runs first.
std::string maskPreviewedBytes(base::BytesView bytes, std::size_t maxChars) {
    constexpr std::size_t kLongestKeyText = 64;
    return base::maskKnownKeys(base::asText(bytes).substr(0, maxChars + kLongestKeyText));
}

base::Phrase formatBinaryCall(base::BytesView bytes, std::size_t maxChars) {
    const json::Value call = containsTextRun(bytes)
                                 ? makeBytesCall(syntaxName(PayloadSource::Syntax::Text), bytes)
                                 : json::makeCall(syntaxName(PayloadSource::Syntax::Hex),
                                                  json::makeString(base::toHex(bytes)));
    return formatLine(unescapeBytes(json::write(call)), maxChars);
}

base::Phrase formatBinary(base::BytesView bytes, std::size_t maxChars) {
    const base::BytesView start = bytes.first(std::min(bytes.size(), maxChars));
    if (!containsTextRun(start)) {
        return base::verbatim(formatHex(bytes, maxChars / 3));
    }
    std::string ascii(base::asText(start));
    std::ranges::replace_if(ascii, [](std::uint8_t byte) { return !isVisibleAscii(byte); }, '.');
    const std::size_t hexBytes = bytes.size() <= maxChars / 4 ? bytes.size() : kLeadingHexBytes;
    return base::verbatim(formatHex(bytes, hexBytes) + " |" + ascii +
                          (start.size() < bytes.size() ? "…" : "|"));
}

base::Phrase nameFormat(Format format) {
    switch (format) {
        case Format::Text:
            return base::phrase("text");
        case Format::Json:
            return base::verbatim("JSON");
        case Format::Msgpack:
            return base::verbatim("msgpack");
        case Format::Protobuf:
            return base::verbatim("protobuf");
        case Format::Gob:
            return base::verbatim("gob");
        case Format::Keys:
            return base::phrase("gossip keys (redacted)");
        case Format::Binary:
            break;
    }
    return base::phrase("binary");
}

bool containsCall(const json::Value& value) {
    return value.type == json::Type::Call || std::ranges::any_of(value.children, containsCall);
}

base::Phrase nameDetectedFormat(const DecodedPayload& payload) {
    if (!payload.productFormat.empty()) {
        return base::verbatim(payload.productFormat);
    }
    if (payload.type != nullptr) {
        return payload.typeByte ? base::phrase("type {0} + {1}", std::to_string(*payload.typeByte),
                                               payload.type->name)
                                : base::verbatim(payload.type->name);
    }
    if (payload.isUntypedGob) {
        return base::phrase("gob without type definitions (guess)");
    }
    const base::Phrase name = nameFormat(payload.format);
    if (payload.typeByte) {
        return base::phrase("type {0} + {1} (guess)", std::to_string(*payload.typeByte), name);
    }
    return payload.isGuess() ? base::phrase("{0} (guess)", name) : name;
}

/// Returns a Binary payload if no assigned type fits.
DecodedPayload decodeAssignedType(base::BytesView bytes, PayloadForm form,
                                  const PayloadSchema& schema, Projection projection = {}) {
    DecodedPayload decoded;
    const auto tryType = [&](std::optional<std::uint8_t> typeByte) {
        const MessageType* type = schema.findAssignedType(typeByte);
        if (type == nullptr || decoded.type != nullptr) {
            return;
        }
        if (auto named =
                decodeProtobuf(bytes.subspan(typeByte ? 1 : 0), form, *type, nullptr, projection)) {
            decoded = {.format = Format::Protobuf,
                       .typeByte = typeByte,
                       .value = std::move(named->value),
                       .type = type};
        } else if (decoded.unfitType == nullptr) {
            decoded.unfitType = type;
        }
    };
    if (!bytes.empty()) {
        tryType(bytes.front());
    }
    // A message with only default values has no bytes, but other empty payloads are absent.
    if (!bytes.empty() || schema.role == PayloadRole::Message) {
        tryType(std::nullopt);
    }
    return decoded;
}

DecodedPayload detectPayload(base::BytesView bytes, PayloadForm form, Projection projection) {
    if (bytes.empty()) {
        return {Format::Text};
    }
    for (const Candidate& candidate : kDetectionOrder) {
        if (std::optional<DecodedPayload> decoded =
                decodeCandidate(candidate, bytes, form, projection)) {
            return *std::move(decoded);
        }
    }
    return {.isUntypedGob = isGobWithoutTypes(bytes) || isGobWithoutTypes(bytes.subspan(1))};
}

DecodedPayload decodeProjected(base::BytesView bytes, PayloadForm form, const PayloadSchema& schema,
                               Projection projection) {
    if (containsKeys(bytes)) {
        return {Format::Keys};
    }
    if (bytes.size() > kMaxDecodedBytes) {
        return {base::isPrintableUtf8(bytes) ? Format::Text : Format::Binary};
    }
    DecodedPayload assigned = decodeAssignedType(bytes, form, schema, projection);
    if (assigned.type != nullptr) {
        return assigned;
    }
    DecodedPayload detected = detectPayload(bytes, form, projection);
    detected.unfitType = assigned.unfitType;
    return detected;
}

/// Counts `remaining` down. The arguments of a call stay whole.
void keepLeadingValues(json::Value& value, std::size_t& remaining) {
    if (!isContainer(value)) {
        return;
    }
    std::size_t kept = 0;
    while (kept < value.children.size() && remaining > 0) {
        --remaining;
        keepLeadingValues(value.children[kept++], remaining);
    }
    value.children.resize(kept);
}

/// Omits the values that a line cannot show, because each one takes at least a character. Returns
/// a Binary payload if `bytes` is too long for a preview.
DecodedPayload decodePreviewed(base::BytesView bytes, std::size_t maxChars, PayloadForm form,
                               const PayloadSchema& schema) {
    if (bytes.size() > findPreviewedBytes(maxChars)) {
        return {};
    }
    DecodedPayload decoded = decodeProjected(bytes, form, schema, {.maxValues = maxChars});
    keepLeadingValues(decoded.value, maxChars);
    return decoded;
}

}  // namespace

base::Phrase DecodedPayload::describeFormat() const {
    const base::Phrase name = nameDetectedFormat(*this);
    return unfitType != nullptr ? base::phrase("{0}, does not fit {1}", name, unfitType->name)
                                : name;
}

DecodedPayload decodePayload(base::BytesView bytes, PayloadForm form, const PayloadSchema& schema) {
    return decodeProjected(bytes, form, schema, {});
}

DecodedPayload decodePayloadAlong(base::BytesView bytes, const FieldPath& path,
                                  const PayloadSchema& schema) {
    return decodeProjected(bytes, PayloadForm::Typed, schema, {path.steps});
}

std::vector<DecodedPayload> listPayloadDecodings(base::BytesView bytes) {
    std::vector<DecodedPayload> decodings;
    if (bytes.empty() || bytes.size() > kMaxDecodedBytes || containsKeys(bytes)) {
        return decodings;
    }
    for (const Candidate& candidate : kDetectionOrder) {
        if (std::optional<DecodedPayload> decoded =
                decodeCandidate(candidate, bytes, PayloadForm::Typed)) {
            expandDecodedFields(*decoded, bytes);
            decodings.push_back(*std::move(decoded));
        }
    }
    return decodings;
}

DecodedPayload decodePayloadTree(base::BytesView bytes, const PayloadSchema& schema) {
    DecodedPayload decoded = decodePayload(bytes, PayloadForm::Typed, schema);
    expandDecodedFields(decoded, bytes);
    return decoded;
}

std::string toSelfContainedText(base::BytesView bytes, json::Layout layout,
                                const PayloadSchema& schema) {
    DecodedPayload decoded = decodePayloadTree(bytes, schema);
    const PayloadCodec* codec = findPayloadCodec(decoded.format);
    if (codec == nullptr) {
        return {};
    }
    const base::BytesView body = bytes.subspan(decoded.typeByte ? 1 : 0);
    const std::string_view text = base::asText(body);
    if (decoded.format == Format::Json && !decoded.typeByte && !containsCall(decoded.value)) {
        const bool keepsLayout = layout == json::Layout::Compact && base::isPrintableUtf8(body);
        return keepsLayout ? std::string(text) : json::write(decoded.value, layout);
    }
    if (decoded.format == Format::Text) {
        const auto source = readPayloadSource(std::string(text));
        const bool isLiteral = source && *source == PayloadSource{codec->syntax, std::string(text)};
        if (isLiteral && !decoded.typeByte) {
            return std::string(text);
        }
        decoded.value = json::makeString(text);
    } else if (decoded.format == Format::Binary) {
        // Hex digits would hide the mask.
        const std::string masked = base::maskKnownKeys(text);
        if (containsKeyMask(masked)) {
            codec = findPayloadCodec(Format::Text);
            decoded.value = json::makeString(masked);
        } else {
            decoded.value = json::makeString(base::toHex(body));
        }
    }
    return json::write(
        wrapInTypeByteCall(decoded.typeByte, json::makeCall(codec->id, std::move(decoded.value))),
        layout);
}

base::Phrase previewPayloadTree(base::BytesView bytes, std::size_t maxChars,
                                const PayloadSchema& schema) {
    DecodedPayload decoded = decodePreviewed(bytes, maxChars, PayloadForm::Typed, schema);
    expandDecodedFields(decoded, bytes);
    const std::string_view text = base::asText(bytes);
    if (decoded.format == Format::Text && !decoded.typeByte && namesPayloadFormat(text)) {
        decoded.value = makeBytesCall(syntaxName(PayloadSource::Syntax::Text), bytes);
    } else if (decoded.format == Format::Text && decoded.typeByte) {
        decoded.value = json::makeString(base::asText(bytes.subspan(1)));
    } else if (decoded.format == Format::Text ||
               (decoded.format == Format::Binary && base::isPrintableUtf8(bytes))) {
        // Text that is too long to decode has the format Binary here.
        return formatLine(text, maxChars);
    } else if (decoded.format == Format::Binary && !containsKeys(bytes)) {
        const base::Phrase line =
            formatBinaryCall(base::asBytes(maskPreviewedBytes(bytes, maxChars)), maxChars);
        return decoded.isUntypedGob ? base::phrase("{0} · {1}", line, decoded.describeFormat())
                                    : line;
    } else if (!decoded.isStructured()) {
        return previewPayload(bytes, maxChars);
    }
    const bool isPlainJson =
        decoded.format == Format::Json && !decoded.typeByte && !containsCall(decoded.value);
    if (isPlainJson && text.find_first_of("\r\n\t\\") == text.npos &&
        base::isPrintableUtf8(bytes)) {
        return formatLine(text, maxChars);
    }
    const json::Value content = wrapInTypeByteCall(decoded.typeByte, std::move(decoded.value));
    base::Phrase line = formatLine(unescapeBytes(json::write(content)), maxChars);
    if (isPlainJson) {
        return line;
    }
    const base::Phrase name = nameFormat(decoded.format);
    if (decoded.type != nullptr) {
        return base::phrase("{0} · {1} ({2})", line, name, decoded.type->name);
    }
    return base::phrase("{0} · {1}", line,
                        decoded.isGuess() ? base::phrase("{0} (guess)", name) : name);
}

base::Phrase previewPayload(base::BytesView bytes, std::size_t maxChars,
                            const PayloadSchema& schema) {
    if (base::isPrintableUtf8(bytes)) {
        const bool isDecodable = bytes.size() <= findPreviewedBytes(maxChars);
        const DecodedPayload assigned =
            isDecodable ? decodeAssignedType(bytes, PayloadForm::Outer, schema) : DecodedPayload();
        if (assigned.type == nullptr) {
            const base::Phrase line = formatLine(base::asText(bytes), maxChars);
            return assigned.unfitType != nullptr
                       ? base::phrase("{0}, does not fit {1}", line, assigned.unfitType->name)
                       : line;
        }
    }
    if (containsKeys(bytes)) {
        return nameFormat(Format::Keys);
    }
    const DecodedPayload decoded = decodePreviewed(bytes, maxChars, PayloadForm::Outer, schema);
    if (decoded.format == Format::Binary) {
        const base::Phrase line =
            formatBinary(base::asBytes(maskPreviewedBytes(bytes, maxChars)), maxChars);
        const bool hasLabel = decoded.isUntypedGob || decoded.unfitType != nullptr;
        return hasLabel ? base::phrase("{0} · {1}", line, decoded.describeFormat()) : line;
    }
    const std::string content = decoded.isStructured()
                                    ? json::write(decoded.value)
                                    : std::string(base::asText(bytes.subspan(1)));
    return base::phrase("{0} · {1}", formatLine(content, maxChars), decoded.describeFormat());
}

}  // namespace swimscope::payload
