#include "engine/payload/payload_tree.h"

#include <algorithm>
#include <string>
#include <utility>

#include "engine/common/base/redactor.h"
#include "engine/payload/go_time.h"
#include "engine/payload/gob_json.h"
#include "engine/payload/gossip_keys.h"
#include "engine/payload/json_document.h"
#include "engine/payload/limits.h"
#include "engine/payload/protobuf_guess.h"

namespace swimscope::payload {

namespace {

constexpr int kMaxFieldLevels = 4;
/// Each level of Base64 multiplies the size of the encoded text.
constexpr int kMaxEncodedFieldLevels = 8;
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

bool isReadableAsText(base::BytesView bytes) {
    return base::isPrintableUtf8(bytes) ||
           (isMostlyPrintable(bytes, FieldEncoding::Raw) && !containsKeys(bytes));
}

struct FieldContent {
    const PayloadCodec* codec;
    json::Value typed;
};

std::optional<FieldContent> decodeFieldContent(const PayloadCodec& codec, base::BytesView bytes) {
    std::optional<json::Value> typed = codec.decode(bytes, PayloadForm::Typed);
    if (!typed || !isContainer(*typed)) {
        return std::nullopt;
    }
    return FieldContent{&codec, *std::move(typed)};
}

std::optional<FieldContent> detectFieldContent(base::BytesView bytes, FieldEncoding encoding,
                                               const PayloadCodec& gob) {
    if (auto content = decodeFieldContent(findPayloadCodec(PayloadSource::Syntax::Json), bytes)) {
        return hasByteBeforeJson(bytes) ? std::nullopt : std::move(content);
    }
    if (bytes.size() < kMinGuessedFieldBytes || base::isPrintableUtf8(bytes) ||
        resemblesHash(bytes)) {
        return std::nullopt;
    }
    for (const PayloadCodec* codec : {&findPayloadCodec(PayloadSource::Syntax::Msgpack), &gob}) {
        if (auto content = decodeFieldContent(*codec, bytes)) {
            return content;
        }
    }
    // Too many words and IDs are valid protobuf.
    if (encoding == FieldEncoding::Base64) {
        return std::nullopt;
    }
    return decodeFieldContent(findPayloadCodec(PayloadSource::Syntax::Protobuf), bytes);
}

std::optional<base::Bytes> decodeBase64Field(std::string_view text) {
    base::Bytes bytes;
    if (text.find_first_of(" \t\r\n") != text.npos || !base::fromBase64(text, bytes) ||
        bytes.empty()) {
        return std::nullopt;
    }
    return bytes;
}

std::string encodeBase64Field(std::string_view call, base::BytesView bytes) {
    std::string text = base::toBase64(bytes);
    if (call == kUnpaddedBase64Call) {
        text.erase(text.find_last_not_of('=') + 1);
    }
    return text;
}

bool isBase64Field(const json::Value& value) {
    return isCall(value, kBase64Call) || isCall(value, kUnpaddedBase64Call);
}

/// Returns true for a call whose last argument stands for bytes.
bool isBinaryField(const json::Value& value) {
    return isCall(value, kBytesCall) || isCall(value, kStringCall) || isCall(value, kExtensionCall);
}

class FieldExpander {
public:
    /// `gob` decodes the fields that contain gob.
    FieldExpander(std::size_t budget, const PayloadCodec& gob) : m_budget(budget), m_gob(gob) {}

    /// Returns true if the tree can be much longer than the typed form.
    bool hasGrown() const { return m_hasGrown; }

    void expand(const PayloadCodec& codec, json::Value& value, int level) {
        if (isContainer(value)) {
            for (json::Value& child : value.children) {
                expand(codec, child, level);
            }
        } else if (isBinaryField(value)) {
            expandBinary(codec, value, level);
        } else if (value.type == json::Type::String && codec.binaryFields == BinaryFields::Base64) {
            expandBase64(value, level);
        } else if (value.type == json::Type::String) {
            expandText(codec, value, level);
        }
    }

private:
    bool canDescend(int level) const { return level < kMaxFieldLevels && m_budget > 0; }

    void expandBinary(const PayloadCodec& codec, json::Value& call, int level) {
        json::Value& argument = call.children.back();
        const std::string masked = base::maskKnownKeys(argument.text);
        const base::BytesView bytes = base::asBytes(masked);
        const bool isMasked = masked != argument.text;
        if (const std::optional<std::string> time = formatGoTime(bytes)) {
            json::Value& replaced = codec.binaryFields == BinaryFields::Untyped ? call : argument;
            replaceContent(replaced, json::makeCall(kTimeCall, json::makeString(*time)));
        } else if (auto content = readStructure(bytes, FieldEncoding::Raw, level)) {
            argument = *std::move(content);
        } else if (isMasked || m_budget == 0 || isReadableAsText(bytes)) {
            argument.text = masked;
        } else {
            argument = json::makeCall(kHexCall, json::makeString(base::toHex(bytes)));
            // Only the typed form of gob can be close to the budget.
            if (codec.syntax == PayloadSource::Syntax::Gob) {
                m_hasGrown = true;
            }
        }
    }

    /// Of all formats, only JSON is recognized in text.
    void expandText(const PayloadCodec& codec, json::Value& text, int level) {
        const std::size_t start = text.text.find_first_not_of(" \t\n");
        if (start == std::string::npos || (text.text[start] != '{' && text.text[start] != '[')) {
            return;
        }
        const std::string masked = base::maskKnownKeys(text.text);
        if (auto content = readStructure(base::asBytes(masked), FieldEncoding::Raw, level)) {
            const bool hasStrings = codec.binaryFields == BinaryFields::Typed;
            replaceContent(
                text, json::makeCall(hasStrings ? kStringCall : kBytesCall, *std::move(content)));
        }
    }

    void expandBase64(json::Value& text, int level) {
        const std::optional<base::Bytes> decoded = decodeBase64Field(text.text);
        if (!decoded || !canDescend(level) || containsKeys(*decoded)) {
            return;
        }
        const std::string masked = base::maskKnownKeys(base::asText(*decoded));
        const base::BytesView bytes = base::asBytes(masked);
        std::optional<json::Value> content = readStructure(bytes, FieldEncoding::Base64, level);
        if (!content && isMostlyPrintable(bytes, FieldEncoding::Base64)) {
            content = json::makeString(masked);
        }
        const std::string_view call = text.text.size() % 4 == 0 ? kBase64Call : kUnpaddedBase64Call;
        // The unused bits of the last digit can be set, and the call would lose them.
        if (content &&
            (encodeBase64Field(call, *decoded) == text.text || containsKeyMask(masked))) {
            replaceContent(text, json::makeCall(call, *std::move(content)));
        }
    }

    std::optional<json::Value> readStructure(base::BytesView bytes, FieldEncoding encoding,
                                             int level) {
        if (!canDescend(level)) {
            return std::nullopt;
        }
        std::optional<FieldContent> content = detectFieldContent(bytes, encoding, m_gob);
        if (!content || containsKeys(bytes)) {
            return std::nullopt;
        }
        m_hasGrown = true;
        m_budget -= std::min(m_budget, json::write(content->typed).size());
        expand(*content->codec, content->typed, level + 1);
        return wrapInFormatCall(*content->codec, std::move(content->typed));
    }

    /// Stops the decoding of further fields, which bounds the time.
    std::size_t m_budget;
    const PayloadCodec& m_gob;
    bool m_hasGrown = false;
};

json::Value expandWithinBudget(const PayloadCodec& codec, json::Value typed, base::BytesView body,
                               const PayloadCodec& gob) {
    const std::size_t budget = findDecodingBudget(body.size());
    FieldExpander expander(budget, gob);
    expander.expand(codec, typed, /*level=*/0);
    if (expander.hasGrown() && json::write(typed).size() > budget) {
        typed = codec.decode(body, PayloadForm::Typed).value_or(json::Value());
        FieldExpander(/*budget=*/0, gob).expand(codec, typed, /*level=*/0);
    }
    return typed;
}

/// One place of a sample. Both values are null values if the sample lacks the place.
struct SamplePlace {
    /// The place in the tree, which the user has edited.
    const json::Value& shown;
    /// The place in the typed form, which has the bytes of a field.
    const json::Value& typed;
    /// The enclosing key, for a warning.
    std::string_view name{};
    /// True if the edited value was added beside this place.
    bool isAdded = false;
};

/// Returns the bytes of a field in the typed form, or of the Base64 that it contains.
base::Bytes readSampleField(const json::Value& typed, FieldEncoding encoding) {
    const std::string& text = isBinaryField(typed) ? typed.children.back().text : typed.text;
    return encoding == FieldEncoding::Base64 ? decodeBase64Field(text).value_or(base::Bytes())
                                             : base::toBytes(text);
}

/// The inverse of FieldExpander. Each function returns false after an error.
class TreeEncoder {
public:
    EncodedValue encode(const PayloadCodec& codec, json::Value& tree, base::BytesView sample,
                        PayloadForm form) {
        const json::Value typed = decodeSample(codec, sample);
        const json::Value shown = expandFields(codec, typed, sample);
        const bool isUnedited = isContainer(typed) && tree == shown;
        const bool hasOuterSample = isContainer(typed) && form == PayloadForm::Outer;
        if (isUnedited || (hasOuterSample && tree == codec.decode(sample, form))) {
            return {base::toBytes(sample)};
        }
        if (collapse(codec, tree, {shown, typed, codec.id}, /*level=*/0)) {
            encodeTyped(codec, tree, sample, form, m_result.bytes);
        }
        return std::move(m_result);
    }

    static json::Value decodeSample(const PayloadCodec& codec, base::BytesView sample) {
        if (!codec.hasFields() || sample.size() > kMaxDecodedBytes) {
            return {};
        }
        return codec.decode(sample, PayloadForm::Typed).value_or(json::Value());
    }

private:
    bool fail(const json::Value& value, const base::Phrase& expected) {
        m_result = {.error = base::phrase("Invalid value: expected {0}", expected),
                    .invalid = &value};
        return false;
    }

    bool encodeTyped(const PayloadCodec& codec, const json::Value& typed, base::BytesView sample,
                     PayloadForm form, base::Bytes& out) {
        EncodedValue encoded = codec.encode(typed, sample, form);
        if (!encoded.error.empty()) {
            m_result = {.error = std::move(encoded.error), .invalid = encoded.invalid};
            return false;
        }
        out = std::move(encoded.bytes);
        return true;
    }

    bool collapse(const PayloadCodec& codec, json::Value& value, const SamplePlace& place,
                  int level) {
        if (isContainer(value)) {
            return collapseChildren(codec, value, place, level);
        }
        if (value.type != json::Type::Call) {
            return true;
        }
        if (place.typed.type != json::Type::Null && json::haveSameContent(value, place.shown)) {
            replaceContent(value, place.typed);
            return true;
        }
        base::Bytes bytes;
        // In protobuf, the bytes of a time depend on the type of its field.
        if (isCall(value, kTimeCall) && codec.syntax == PayloadSource::Syntax::Gob) {
            if (!encodeTime(value, bytes)) {
                return false;
            }
            replaceContent(value, makeBytesCall(kBytesCall, bytes));
        } else if (isBinaryField(value)) {
            if (!encodeField(value, FieldEncoding::Raw, place, level, bytes)) {
                return false;
            }
            value.children.back() = json::makeString(base::asText(bytes));
        } else if (isBase64Field(value) && value.children.size() == 1) {
            if (!encodeField(value, FieldEncoding::Base64, place, level, bytes)) {
                return false;
            }
            replaceContent(value, json::makeString(encodeBase64Field(value.text, bytes)));
        }
        return true;
    }

    bool collapseChildren(const PayloadCodec& codec, json::Value& value, const SamplePlace& place,
                          int level) {
        // A mask can change how a field is decoded.
        const bool hasSameShape = place.shown.type == place.typed.type &&
                                  place.shown.children.size() == place.typed.children.size();
        const std::vector<ChildOrigin> origins =
            matchChildren(value, hasSameShape ? place.shown : m_missing);
        for (std::size_t i = 0; i < value.children.size(); ++i) {
            json::Value& child = value.children[i];
            const std::optional<std::size_t> origin = origins[i].index;
            const SamplePlace childPlace{origin ? place.shown.children[*origin] : m_missing,
                                         origin ? place.typed.children[*origin] : m_missing,
                                         value.type == json::Type::Object ? child.key : place.name,
                                         place.isAdded || origins[i].isAdded};
            if (!collapse(codec, child, childPlace, level)) {
                return false;
            }
        }
        return true;
    }

    bool encodeTime(const json::Value& call, base::Bytes& out) {
        const auto text = findCallArgument(call, kTimeCall);
        std::optional<base::Bytes> bytes = text ? encodeGoTime(base::asText(*text)) : std::nullopt;
        if (!bytes) {
            return fail(call, describeTimeSyntax());
        }
        out = *std::move(bytes);
        return true;
    }

    /// Returns the format of the content of a field, or null if the content names none.
    static const PayloadCodec* findContentCodec(const json::Value& content) {
        if (isContainer(content)) {
            return &findPayloadCodec(PayloadSource::Syntax::Json);
        }
        if (content.type == json::Type::String) {
            return &findPayloadCodec(PayloadSource::Syntax::Text);
        }
        const bool hasOneArgument =
            content.type == json::Type::Call && content.children.size() == 1;
        return hasOneArgument ? findPayloadCodec(content.text) : nullptr;
    }

    template <typename Value>
    static Value& unwrapFormatCall(Value& content) {
        // NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): every caller passes an lvalue.
        return content.type == json::Type::Call ? content.children.back() : content;
    }

    bool encodeField(json::Value& call, FieldEncoding encoding, const SamplePlace& place, int level,
                     base::Bytes& out) {
        json::Value& content = call.children.back();
        if (isCall(content, kTimeCall)) {
            return encodeTime(content, out);
        }
        const PayloadCodec* codec = findContentCodec(content);
        if (codec == nullptr) {
            return fail(content, base::phrase("a string, JSON, or a call that names a format"));
        }
        if (level >= kMaxEncodedFieldLevels) {
            return fail(call, base::phrase("at most {0} levels of nested payloads",
                                           kMaxEncodedFieldLevels));
        }
        const bool wasField = isBinaryField(place.shown) || isBase64Field(place.shown);
        const base::Bytes sample = readSampleField(place.typed, encoding);
        const json::Value typed = decodeSample(*codec, sample);
        const json::Value& shown = wasField ? unwrapFormatCall(place.shown.children.back()) : typed;
        json::Value& tree = unwrapFormatCall(content);
        if (isContainer(typed) && tree == shown) {
            out = sample;
            return true;
        }
        if (!collapse(*codec, tree, {shown, typed, place.name, place.isAdded}, level + 1) ||
            !encodeTyped(*codec, tree, sample, PayloadForm::Typed, out)) {
            return false;
        }
        const bool isResized = wasField && !place.isAdded && out.size() != sample.size();
        if (!codec->hasFields() && isResized && m_result.warning.empty()) {
            m_result.warning = base::phrase(
                "The field \"{0}\" had {1} bytes and now has {2}. Update any length or checksum "
                "that "
                "depends on it.",
                base::printable(place.name.substr(0, kMaxQuotedName)), sample.size(), out.size());
        }
        return true;
    }

    const json::Value m_missing{};
    EncodedValue m_result;
};

const json::Value* findNewKeyMask(const json::Value& value, const json::Value& shown) {
    if (value == shown) {
        return nullptr;
    }
    if (containsKeyMask(value.text) || (value.key != shown.key && containsKeyMask(value.key))) {
        return &value;
    }
    const json::Value missing;
    const std::vector<ChildOrigin> origins = matchChildren(value, shown);
    for (std::size_t i = 0; i < value.children.size(); ++i) {
        const bool hasOrigin = origins[i].index && !origins[i].isAdded;
        if (const json::Value* found = findNewKeyMask(
                value.children[i], hasOrigin ? shown.children[*origins[i].index] : missing)) {
            return found;
        }
    }
    return nullptr;
}

bool searchFieldsForKey(base::BytesView bytes, int level);

bool searchStringsForKey(const json::Value& value, int level) {
    if (value.type != json::Type::String) {
        return std::ranges::any_of(value.children, [level](const json::Value& child) {
            return searchStringsForKey(child, level);
        });
    }
    const std::optional<base::Bytes> content = decodeBase64Field(value.text);
    return searchFieldsForKey(base::asBytes(value.text), level + 1) ||
           (content && searchFieldsForKey(*content, level + 1));
}

bool searchFieldsForKey(base::BytesView bytes, int level) {
    if (base::containsKnownKey(base::asText(bytes))) {
        return true;
    }
    return level < kMaxFieldLevels &&
           searchStringsForKey(decodePayload(bytes, PayloadForm::Typed).value, level);
}

/// `decoded` has the typed form of `bytes`.
DecodedPayload expandForComparison(DecodedPayload decoded, base::BytesView bytes) {
    if (!decoded.isStructured()) {
        return decoded;
    }
    PayloadCodec gob = findPayloadCodec(PayloadSource::Syntax::Gob);
    gob.decode = decodeGobForComparison;
    const base::BytesView body = bytes.subspan(decoded.typeByte ? 1 : 0);
    const bool isGob = decoded.format == gob.format;
    if (isGob) {
        decoded.value = gob.decode(body, PayloadForm::Typed).value_or(json::Value());
    }
    decoded.value =
        expandWithinBudget(isGob ? gob : makeCodec(decoded), std::move(decoded.value), body, gob);
    return decoded;
}

}  // namespace

json::Value expandFields(const PayloadCodec& codec, json::Value typed, base::BytesView body) {
    return expandWithinBudget(codec, std::move(typed), body,
                              findPayloadCodec(PayloadSource::Syntax::Gob));
}

json::Value expandField(const PayloadCodec& codec, json::Value field) {
    const std::string& content = isBinaryField(field) ? field.children.back().text : field.text;
    FieldExpander(findDecodingBudget(content.size()), findPayloadCodec(PayloadSource::Syntax::Gob))
        .expand(codec, field, /*level=*/0);
    return field;
}

DecodedPayload decodeComparedTree(base::BytesView bytes) {
    return expandForComparison(decodePayload(bytes, PayloadForm::Typed), bytes);
}

std::array<DecodedPayload, 2> decodeComparedTrees(base::BytesView first, base::BytesView second,
                                                  const PayloadSchema& schema) {
    DecodedPayload a = decodePayload(first, PayloadForm::Typed, schema);
    DecodedPayload b = decodePayload(second, PayloadForm::Typed, schema);
    if (a.type != b.type) {
        return decodeComparedTrees(first, second, {});
    }
    if (a.type == nullptr && a.format == DecodedPayload::Format::Protobuf && b.format == a.format) {
        const base::BytesView bodies[] = {first.subspan(a.typeByte ? 1 : 0),
                                          second.subspan(b.typeByte ? 1 : 0)};
        if (std::vector<json::Value> values = guessMessages(bodies, PayloadForm::Typed);
            !values.empty()) {
            a.value = std::move(values[0]);
            b.value = std::move(values[1]);
        }
    }
    return {expandForComparison(std::move(a), first), expandForComparison(std::move(b), second)};
}

json::Value wrapInFormatCall(const PayloadCodec& codec, json::Value tree) {
    if (codec.syntax == PayloadSource::Syntax::Json) {
        return tree;
    }
    return json::makeCall(codec.id, std::move(tree));
}

EncodedValue encodeTree(const PayloadCodec& codec, json::Value& tree, base::BytesView sample,
                        PayloadForm form) {
    return TreeEncoder().encode(codec, tree, sample, form);
}

bool containsKeyMask(std::string_view text) {
    // The shortest key has 16 bytes.
    return text.find("****************") != text.npos;
}

base::Phrase describeKeyMask() {
    return base::phrase(
        "Cannot send a masked gossip key. To send a row of asterisks, write some of them as "
        "\\u002a");
}

const json::Value* findEditedKeyMask(const PayloadCodec& codec, const json::Value& tree,
                                     base::BytesView sample) {
    return findNewKeyMask(tree,
                          expandFields(codec, TreeEncoder::decodeSample(codec, sample), sample));
}

bool containsKnownKeyInFields(base::BytesView bytes) {
    return searchFieldsForKey(bytes, /*level=*/0);
}

}  // namespace swimscope::payload
