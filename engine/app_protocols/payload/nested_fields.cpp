#include "engine/app_protocols/payload/nested_fields.h"

#include <algorithm>
#include <string>
#include <utility>

#include "engine/app_protocols/limits.h"
#include "engine/app_protocols/message_kind.h"
#include "engine/app_protocols/payload/go_time.h"
#include "engine/app_protocols/payload/payload_codec.h"
#include "engine/base/redactor.h"

namespace swimscope::app_protocols {

namespace {

constexpr int kMaxFieldLevels = 4;
/// Shorter content matches text or a binary format by chance too often.
constexpr std::size_t kMinGuessedFieldBytes = 12;
constexpr std::size_t kMinPrintableRun = 4;

enum class FieldEncoding : std::uint8_t { Raw, Base64 };

/// About one hash in two thousand is valid msgpack, and more are valid protobuf. Few contain a
/// word.
bool resemblesHash(base::BytesView bytes) {
    constexpr std::size_t kHashSizes[] = {16, 20, 32, 64};
    const auto isLetter = [](std::uint8_t byte, bool) {
        return (byte | 0x20) >= 'a' && (byte | 0x20) <= 'z';
    };
    const bool hasWord =
        std::search_n(bytes.begin(), bytes.end(), kMinPrintableRun, true, isLetter) != bytes.end();
    return std::ranges::count(kHashSizes, bytes.size()) > 0 && !hasWord;
}

/// Returns true if `bytes` is worth reading as escaped text. Any word is valid Base64, so its
/// content needs more evidence than a binary field.
bool isMostlyPrintable(base::BytesView bytes, FieldEncoding encoding) {
    // Counting bytes would overrate the few UTF-8 sequences that random data has.
    std::size_t letters = 0;
    std::size_t printable = 0;
    std::size_t run = 0;
    std::size_t longestRun = 0;
    for (base::BytesView rest = bytes; !rest.empty(); ++letters) {
        const base::BytesView letter =
            rest.first(std::max<std::size_t>(base::utf8SequenceLength(rest), 1));
        if (base::isPrintableUtf8(letter) || letter.front() == '\r') {
            ++printable;
            ++run;
            longestRun = std::max(longestRun, run);
        } else {
            run = 0;
        }
        rest = rest.subspan(letter.size());
    }
    if (encoding == FieldEncoding::Base64) {
        const bool mayBeHash = printable < letters && resemblesHash(bytes);
        return bytes.size() >= kMinGuessedFieldBytes && 10 * printable >= 9 * letters && !mayBeHash;
    }
    return longestRun >= kMinPrintableRun && 3 * printable >= 2 * letters;
}

/// Returns the codec of the structured content of a field, or null.
const PayloadCodec* detectFieldFormat(base::BytesView bytes, FieldEncoding encoding) {
    using Syntax = PayloadSource::Syntax;
    if (findPayloadCodec(Syntax::Json).decode(bytes, {})) {
        return &findPayloadCodec(Syntax::Json);
    }
    if (bytes.size() < kMinGuessedFieldBytes || base::isPrintableUtf8(bytes) ||
        resemblesHash(bytes)) {
        return nullptr;
    }
    for (const Syntax syntax : {Syntax::Msgpack, Syntax::Gob, Syntax::Protobuf}) {
        // Too many words and IDs are valid protobuf.
        const bool isPlausible = syntax != Syntax::Protobuf || encoding == FieldEncoding::Raw;
        if (isPlausible && findPayloadCodec(syntax).decode(bytes, {})) {
            return &findPayloadCodec(syntax);
        }
    }
    return nullptr;
}

std::optional<base::Bytes> decodeBase64Field(std::string_view text) {
    base::Bytes bytes;
    if (text.find_first_of(" \t\r\n") != text.npos || !base::fromBase64(text, bytes) ||
        bytes.empty()) {
        return std::nullopt;
    }
    return bytes;
}

std::optional<json::Value> makeEditableCall(std::string_view name, base::BytesView bytes,
                                            FieldEncoding encoding) {
    const bool isReadable =
        isMostlyPrintable(bytes, encoding) || detectFieldFormat(bytes, encoding);
    if (!isReadable || containsKeys(bytes) || containsKnownKeyInFields(bytes)) {
        return std::nullopt;
    }
    return json::makeCall(name, json::makeString(base::asText(bytes)));
}

/// Calls `visit` with each string in `value`.
void forEachJsonString(json::Value& value, const std::function<void(json::Value&)>& visit) {
    if (value.type == json::Type::String) {
        visit(value);
        return;
    }
    for (json::Value& child : value.children) {
        forEachJsonString(child, visit);
    }
}

class FieldRevealer {
public:
    explicit FieldRevealer(std::size_t budget) : m_budget(budget) {}

    bool hasRevealed() const { return m_hasRevealed; }

    std::optional<json::Value> decode(const PayloadCodec& codec, base::BytesView body, int level) {
        std::optional<json::Value> value = codec.decode(
            body,
            [&](base::BytesView bytes, FieldKind kind) { return readBinary(bytes, kind, level); });
        if (value && codec.syntax == PayloadSource::Syntax::Json) {
            forEachJsonString(*value, [&](json::Value& text) { replaceBase64(text, level); });
        }
        return value;
    }

private:
    std::optional<json::Value> readBinary(base::BytesView bytes, FieldKind kind, int level) {
        if (const std::optional<std::string> time = formatGoTime(bytes)) {
            m_hasRevealed = true;
            return json::makeCall("time", json::makeString(*time));
        }
        if (kind == FieldKind::Opaque) {
            return std::nullopt;
        }
        std::optional<json::Value> content = readContent(bytes, FieldEncoding::Raw, level);
        if (!content || (kind == FieldKind::Text && content->type == json::Type::String)) {
            return std::nullopt;
        }
        m_hasRevealed = true;
        return json::makeCall(kBytesCall, *std::move(content));
    }

    void replaceBase64(json::Value& text, int level) {
        const std::optional<base::Bytes> bytes = decodeBase64Field(text.text);
        std::optional<json::Value> content =
            bytes ? readContent(*bytes, FieldEncoding::Base64, level) : std::nullopt;
        if (content) {
            m_hasRevealed = true;
            std::string key = std::move(text.key);
            text = json::makeCall(kBase64Call, *std::move(content));
            text.key = std::move(key);
        }
    }

    std::optional<json::Value> readContent(base::BytesView bytes, FieldEncoding encoding,
                                           int level) {
        if (level >= kMaxFieldLevels || m_budget == 0 || containsKeys(bytes)) {
            return std::nullopt;
        }
        const std::string masked = base::maskKnownKeys(base::asText(bytes));
        const base::BytesView content = base::asBytes(masked);
        const PayloadCodec* codec = detectFieldFormat(content, encoding);
        if (codec == nullptr) {
            return isMostlyPrintable(content, encoding) ? std::optional(json::makeString(masked))
                                                        : std::nullopt;
        }
        std::optional<json::Value> value = decode(*codec, content, level + 1);
        if (!value) {
            return std::nullopt;
        }
        m_budget -= std::min(m_budget, json::write(*value).size());
        if (codec->syntax == PayloadSource::Syntax::Json) {
            return value;
        }
        return json::makeCall(codec->id, *std::move(value));
    }

    /// Stops the decoding of further fields, which bounds the time.
    std::size_t m_budget;
    bool m_hasRevealed = false;
};

const PayloadCodec& findCodecOf(const DecodedPayload& decoded) {
    return *std::ranges::find(listPayloadCodecs(), decoded.format, &PayloadCodec::format);
}

bool searchFieldsForKey(base::BytesView bytes, int level) {
    if (base::containsKnownKey(base::asText(bytes))) {
        return true;
    }
    DecodedPayload decoded = level < kMaxFieldLevels ? decodePayload(bytes) : DecodedPayload();
    if (!decoded.isStructured()) {
        return false;
    }
    bool isFound = false;
    const auto search = [&](base::BytesView field, FieldKind = {}) {
        const std::optional<base::Bytes> content = decodeBase64Field(base::asText(field));
        if (searchFieldsForKey(field, level + 1) ||
            (content && searchFieldsForKey(*content, level + 1))) {
            isFound = true;
        }
        return std::nullopt;
    };
    if (decoded.format == DecodedPayload::Format::Json) {
        forEachJsonString(decoded.value,
                          [&](json::Value& text) { search(base::asBytes(text.text)); });
    } else {
        findCodecOf(decoded).decode(bytes.subspan(decoded.typeByte ? 1 : 0), search);
    }
    return isFound;
}

}  // namespace

std::optional<json::Value> revealFields(base::BytesView bytes, const DecodedPayload& decoded) {
    const std::size_t budget = findDecodingBudget(bytes.size());
    FieldRevealer revealer(budget);
    std::optional<json::Value> value =
        revealer.decode(findCodecOf(decoded), bytes.subspan(decoded.typeByte ? 1 : 0), /*level=*/0);
    if (!value || !revealer.hasRevealed() || json::write(*value).size() > budget) {
        return std::nullopt;
    }
    return value;
}

DecodedPayload decodeWithFields(base::BytesView bytes) {
    DecodedPayload decoded = decodePayload(bytes);
    if (!decoded.isStructured()) {
        return decoded;
    }
    if (std::optional<json::Value> value = revealFields(bytes, decoded)) {
        decoded.value = *std::move(value);
    }
    return decoded;
}

std::optional<json::Value> toEditableField(base::BytesView bytes, FieldKind kind) {
    return kind == FieldKind::Binary ? makeEditableCall(kBytesCall, bytes, FieldEncoding::Raw)
                                     : std::nullopt;
}

std::optional<json::Value> toEditableBase64(std::string_view text) {
    const std::optional<base::Bytes> bytes = decodeBase64Field(text);
    if (!bytes || base::toBase64(*bytes) != text) {
        return std::nullopt;
    }
    return makeEditableCall(kBase64Call, *bytes, FieldEncoding::Base64);
}

bool containsKnownKeyInFields(base::BytesView bytes) {
    return searchFieldsForKey(bytes, /*level=*/0);
}

}  // namespace swimscope::app_protocols
