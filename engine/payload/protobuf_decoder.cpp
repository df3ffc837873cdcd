#include "engine/payload/protobuf_json.h"

#include <algorithm>
#include <bit>
#include <cfloat>
#include <charconv>
#include <cmath>
#include <span>
#include <utility>
#include <vector>

#include <google/protobuf/io/coded_stream.h>

#include "engine/payload/json_scalars.h"
#include "engine/payload/limits.h"

namespace swimscope::payload {

namespace {

using google::protobuf::io::CodedOutputStream;

constexpr int kMaxProtobufDepth = 16;
/// Schemas number their fields from 1, whereas random bytes mostly give huge numbers.
constexpr std::uint64_t kMaxGuessedFieldNumber = 2047;
constexpr std::uint64_t kMaxFieldNumber = (1u << 29) - 1;

/// The low three bits of a tag.
enum WireType : std::uint32_t { Varint = 0, Fixed64 = 1, LengthDelimited = 2, Fixed32 = 5 };

struct WireField {
    std::uint64_t number = 0;
    std::uint64_t wireType = Varint;
    /// The value of a varint or a fixed-width field.
    std::uint64_t bits = 0;
    base::BytesView content{};
};
using WireFields = std::vector<WireField>;

/// Rejects a padded varint, which would be encoded differently.
std::optional<std::uint64_t> takeShortestVarint(base::BytesView& bytes) {
    const base::BytesView start = bytes;
    const std::optional<std::uint64_t> number = base::takeVarint(bytes);
    if (!number) {
        return std::nullopt;
    }
    std::uint8_t shortest[10];
    std::uint8_t* end = CodedOutputStream::WriteVarint64ToArray(*number, shortest);
    const base::BytesView taken = start.first(start.size() - bytes.size());
    return std::equal(shortest, end, taken.begin(), taken.end()) ? number : std::nullopt;
}

std::optional<base::BytesView> takeWireBytes(base::BytesView& bytes,
                                             std::optional<std::uint64_t> count) {
    if (!count || *count > bytes.size()) {
        return std::nullopt;
    }
    const base::BytesView taken = bytes.first(static_cast<std::size_t>(*count));
    bytes = bytes.subspan(taken.size());
    return taken;
}

bool takeWireValue(base::BytesView& bytes, WireField& field) {
    if (field.wireType == Varint) {
        const auto number = takeShortestVarint(bytes);
        field.bits = number.value_or(0);
        return number.has_value();
    }
    if (field.wireType == LengthDelimited) {
        const auto length = takeShortestVarint(bytes);
        const auto content = takeWireBytes(bytes, length);
        field.content = content.value_or(base::BytesView());
        return content.has_value();
    }
    if (field.wireType != Fixed64 && field.wireType != Fixed32) {
        return false;
    }
    const auto content = takeWireBytes(bytes, field.wireType == Fixed64 ? 8 : 4);
    for (std::size_t i = 0; content && i < content->size(); ++i) {
        field.bits |= std::uint64_t{(*content)[i]} << (8 * i);
    }
    return content.has_value();
}

/// Does not descend into the fields, so that a failed guess costs only one pass.
std::optional<WireFields> splitFields(base::BytesView bytes) {
    WireFields fields;
    while (!bytes.empty()) {
        const std::uint64_t tag = takeShortestVarint(bytes).value_or(0);
        WireField field{tag >> 3, tag & 7};
        const bool isPlausible = field.number > 0 && field.number <= kMaxGuessedFieldNumber;
        if (!isPlausible || !takeWireValue(bytes, field)) {
            return std::nullopt;
        }
        fields.push_back(field);
    }
    return fields.empty() ? std::nullopt : std::optional(std::move(fields));
}

std::optional<std::vector<WireFields>> splitDelimitedMessages(base::BytesView bytes) {
    std::vector<WireFields> messages;
    while (!bytes.empty()) {
        const auto length = takeShortestVarint(bytes);
        const auto content = takeWireBytes(bytes, length);
        std::optional<WireFields> fields = content ? splitFields(*content) : std::nullopt;
        if (!fields) {
            return std::nullopt;
        }
        messages.push_back(*std::move(fields));
    }
    return messages;
}

json::Value convertProtobufMessage(const WireFields& fields, int depth, PayloadForm form);

/// Returns an object for one message, and an array for length-prefixed messages.
std::optional<json::Value> guessMessages(base::BytesView bytes, int depth, PayloadForm form) {
    if (bytes.empty() || depth > kMaxProtobufDepth) {
        return std::nullopt;
    }
    const auto single = splitFields(bytes);
    // A length can pass for a tag. Encoders write the fields in order, which chance rarely does.
    if (single && std::ranges::is_sorted(*single, {}, &WireField::number)) {
        return convertProtobufMessage(*single, depth, form);
    }
    const auto messages = splitDelimitedMessages(bytes);
    if (!messages) {
        return single ? std::optional(convertProtobufMessage(*single, depth, form)) : std::nullopt;
    }
    json::Value array{json::Type::Array};
    for (const WireFields& fields : *messages) {
        array.children.push_back(convertProtobufMessage(fields, depth, form));
    }
    return array;
}

/// Small integers are denormal as floats, and hashes are mostly huge or tiny.
bool isOrdinaryFloat(double number) {
    return std::abs(number) >= 1e-9 && std::abs(number) <= 1e15;
}

/// Returns the suffix of the key, and the value.
std::pair<std::string_view, json::Value> guessFieldValue(const WireField& field, int depth,
                                                         PayloadForm form) {
    if (field.wireType == Varint) {
        return {"", json::makeNumber(std::to_string(static_cast<std::int64_t>(field.bits)))};
    }
    if (field.wireType == Fixed64) {
        if (const auto number = std::bit_cast<double>(field.bits); isOrdinaryFloat(number)) {
            return {":double", makeFloatValue(number)};
        }
        return {":fixed64", json::makeNumber(std::to_string(field.bits))};
    }
    if (field.wireType == Fixed32) {
        const auto number = std::bit_cast<float>(static_cast<std::uint32_t>(field.bits));
        json::Value value = makeFloatValue(number);
        // The encoder rounds twice, first to a double.
        if (isOrdinaryFloat(number) && static_cast<float>(*readFloatValue(value)) == number) {
            return {":float", std::move(value)};
        }
        return {":fixed32", json::makeNumber(std::to_string(field.bits))};
    }
    // The tag of a string in field 1 is a line break, with which text rarely starts.
    const bool isText = base::isPrintableUtf8(field.content);
    if (!isText || base::asText(field.content).starts_with('\n')) {
        if (auto nested = guessMessages(field.content, depth + 1, form)) {
            return {nested->type == json::Type::Array ? ":delimited" : "", *std::move(nested)};
        }
    }
    if (isText) {
        return {"", json::makeString(base::asText(field.content))};
    }
    if (form == PayloadForm::Typed) {
        return {"", makeBytesCall(kBytesCall, field.content)};
    }
    return {":bytes", json::makeString(base::toHex(field.content))};
}

json::Value convertProtobufMessage(const WireFields& fields, int depth, PayloadForm form) {
    json::Value message{json::Type::Object};
    for (const WireField& field : fields) {
        auto [suffix, value] = guessFieldValue(field, depth, form);
        const std::string key = std::to_string(field.number).append(suffix);
        const bool isRepetition = !message.children.empty() && message.children.back().key == key;
        if (!isRepetition || value.type == json::Type::Array) {
            message.add(key, std::move(value));
            continue;
        }
        json::Value& repeated = message.children.back();
        if (repeated.type != json::Type::Array) {
            json::Value first = std::exchange(repeated, {json::Type::Array, {}, {}, key});
            repeated.add({}, std::move(first));
        }
        repeated.add({}, std::move(value));
    }
    return message;
}

void appendWireVarint(base::Bytes& out, std::uint64_t number) {
    std::uint8_t bytes[10];
    out.insert(out.end(), bytes, CodedOutputStream::WriteVarint64ToArray(number, bytes));
}

void appendWithLength(base::Bytes& out, base::BytesView content) {
    appendWireVarint(out, content.size());
    out.insert(out.end(), content.begin(), content.end());
}

/// Accepts the signed and the unsigned 64-bit range, and Booleans.
std::optional<std::uint64_t> readIntegerBits(const json::Value& value) {
    if (value.type == json::Type::Bool) {
        return value.text == "true" ? 1u : 0u;
    }
    if (const auto number = value.toInteger()) {
        return static_cast<std::uint64_t>(*number);
    }
    return readUnsignedValue(value);
}

std::optional<std::uint64_t> readZigZagBits(const json::Value& value) {
    const auto number = value.toInteger();
    if (!number) {
        return std::nullopt;
    }
    return (static_cast<std::uint64_t>(*number) << 1) ^ static_cast<std::uint64_t>(*number >> 63);
}

std::optional<std::uint64_t> readFixed32Bits(const json::Value& value) {
    const auto number = value.toInteger();
    if (!number || *number < INT32_MIN || *number > std::int64_t{UINT32_MAX}) {
        return std::nullopt;
    }
    return static_cast<std::uint32_t>(*number);
}

std::optional<std::uint64_t> readDoubleBits(const json::Value& value) {
    const auto number = readFloatValue(value);
    return number ? std::optional(std::bit_cast<std::uint64_t>(*number)) : std::nullopt;
}

std::optional<std::uint64_t> readFloatBits(const json::Value& value) {
    const auto number = readFloatValue(value);
    if (!number || (std::isfinite(*number) && std::abs(*number) > FLT_MAX)) {
        return std::nullopt;
    }
    return std::bit_cast<std::uint32_t>(static_cast<float>(*number));
}

struct NumberType {
    std::string_view name;
    WireType wireType;
    std::optional<std::uint64_t> (*read)(const json::Value&);
};
constexpr NumberType kNumberTypes[] = {
    {"", Varint, readIntegerBits},         {"sint", Varint, readZigZagBits},
    {"fixed64", Fixed64, readIntegerBits}, {"fixed32", Fixed32, readFixed32Bits},
    {"double", Fixed64, readDoubleBits},   {"float", Fixed32, readFloatBits},
};

/// A key of a message, such as "3:double".
struct FieldKey {
    std::string_view text;
    std::uint64_t number = 0;
    std::string_view type{};
};

base::Status appendNumberField(base::Bytes& out, const FieldKey& key, const NumberType& type,
                               const json::Value& value) {
    const std::optional<std::uint64_t> bits = type.read(value);
    if (!bits) {
        return makeValueError(
            key.text, type.name.empty()
                          ? base::phrase("an integer, a string or an object, or a key such as "
                                         "\"1:double\"")
                          : base::phrase("a number that fits {0}", type.name));
    }
    appendWireVarint(out, key.number << 3 | type.wireType);
    if (type.wireType == Varint) {
        appendWireVarint(out, *bits);
        return {};
    }
    for (int shift = 0; shift < (type.wireType == Fixed64 ? 64 : 32); shift += 8) {
        out.push_back(static_cast<std::uint8_t>(*bits >> shift));
    }
    return {};
}

base::Result<base::Bytes> encodePackedVarints(const FieldKey& key, const json::Value& array) {
    base::Bytes content;
    for (const json::Value& element : array.children) {
        const auto bits = readIntegerBits(element);
        if (!bits) {
            return makeValueError(key.text, base::phrase("an integer"));
        }
        appendWireVarint(content, *bits);
    }
    return content;
}

/// `current` follows the encoding, so after an error it points to the invalid value.
base::Result<base::Bytes> encodeMessages(const json::Value& value, const json::Value*& current);

base::Result<base::Bytes> encodeFieldContent(const FieldKey& key, const json::Value& value,
                                             const json::Value*& current) {
    const auto binary = findCallArgument(value, kBytesCall);
    if (binary && (key.type.empty() || key.type == "bytes")) {
        return base::toBytes(*binary);
    }
    if (key.type.empty() && value.type == json::Type::String) {
        return base::toBytes(std::string_view(value.text));
    }
    if (key.type.empty()) {
        return encodeMessages(value, current);
    }
    if (key.type == "bytes") {
        if (auto bytes = readHexValue(value)) {
            return *std::move(bytes);
        }
        return makeValueError(key.text, base::phrase("pairs of hex digits"));
    }
    if (key.type != "packed" && key.type != "delimited") {
        return base::Error{
            base::phrase("Invalid type in \"{0}\": expected double, float, fixed64, fixed32, sint, "
                         "bytes, packed or delimited",
                         base::printable(key.text.substr(0, kMaxQuotedName)))};
    }
    if (value.type != json::Type::Array) {
        return makeValueError(key.text, base::phrase("an array"));
    }
    return key.type == "packed" ? encodePackedVarints(key, value) : encodeMessages(value, current);
}

base::Status appendWireField(base::Bytes& out, const FieldKey& key, const json::Value& value,
                             const json::Value*& current) {
    current = &value;
    const bool hasLength = value.type == json::Type::String || value.type == json::Type::Object ||
                           value.type == json::Type::Call;
    const auto type = std::ranges::find(kNumberTypes, key.type, &NumberType::name);
    if (type != std::end(kNumberTypes) && !(key.type.empty() && hasLength)) {
        return appendNumberField(out, key, *type, value);
    }
    const base::Result<base::Bytes> content = encodeFieldContent(key, value, current);
    if (!content) {
        return content.error();
    }
    appendWireVarint(out, key.number << 3 | LengthDelimited);
    appendWithLength(out, *content);
    return {};
}

std::optional<FieldKey> parseFieldKey(std::string_view text) {
    FieldKey key{text};
    const std::string_view digits = text.substr(0, text.find(':'));
    const char* end = digits.data() + digits.size();
    const bool isNumber = std::from_chars(digits.data(), end, key.number).ptr == end;
    if (!isNumber || key.number == 0 || key.number > kMaxFieldNumber) {
        return std::nullopt;
    }
    key.type = text.substr(std::min(digits.size() + 1, text.size()));
    return key;
}

base::Result<base::Bytes> encodeProtobufMessage(const json::Value& message,
                                                const json::Value*& current) {
    current = &message;
    if (message.type != json::Type::Object) {
        return base::Error{base::phrase("Invalid protobuf message: expected an object")};
    }
    base::Bytes out;
    for (const json::Value& field : message.children) {
        const std::optional<FieldKey> key = parseFieldKey(field.key);
        if (!key) {
            current = &field;
            return base::Error{base::phrase("Invalid key \"{0}\": expected a field number",
                                            base::printable(field.key.substr(0, kMaxQuotedName)))};
        }
        const bool isRepeated =
            field.type == json::Type::Array && key->type != "packed" && key->type != "delimited";
        for (const json::Value& value :
             isRepeated ? std::span(field.children) : std::span(&field, 1)) {
            if (const base::Status status = appendWireField(out, *key, value, current); !status) {
                return status.error();
            }
        }
    }
    return out;
}

base::Result<base::Bytes> encodeMessages(const json::Value& value, const json::Value*& current) {
    if (value.type != json::Type::Array) {
        return encodeProtobufMessage(value, current);
    }
    base::Bytes out;
    for (const json::Value& element : value.children) {
        const base::Result<base::Bytes> message = encodeProtobufMessage(element, current);
        if (!message) {
            return message.error();
        }
        appendWithLength(out, *message);
    }
    return out;
}

json::Value readPackedVarints(const WireField& field) {
    json::Value array{json::Type::Array};
    base::BytesView rest = field.content;
    while (const std::optional<std::uint64_t> bits = takeShortestVarint(rest)) {
        array.add({}, json::makeNumber(std::to_string(static_cast<std::int64_t>(*bits))));
    }
    return array;
}

json::Value readNestedMessages(const WireField& field) {
    return guessMessages(field.content, 1, PayloadForm::Outer).value_or(json::Value());
}

/// One way to read a field. It applies only if its result encodes to the same bytes.
struct FieldReading {
    std::string_view suffix;
    json::Value (*read)(const WireField& field);
};
constexpr FieldReading kFieldReadings[] = {
    {"", [](const WireField& field) { return json::makeNumber(std::to_string(field.bits)); }},
    {":sint",
     [](const WireField& field) {
         const std::uint64_t bits = (field.bits >> 1) ^ (0 - (field.bits & 1));
         return json::makeNumber(std::to_string(static_cast<std::int64_t>(bits)));
     }},
    {":fixed64",
     [](const WireField& field) { return json::makeNumber(std::to_string(field.bits)); }},
    {":fixed32",
     [](const WireField& field) { return json::makeNumber(std::to_string(field.bits)); }},
    {":double",
     [](const WireField& field) { return makeFloatValue(std::bit_cast<double>(field.bits)); }},
    {":float",
     [](const WireField& field) {
         return makeFloatValue(std::bit_cast<float>(static_cast<std::uint32_t>(field.bits)));
     }},
    {"", [](const WireField& field) { return json::makeString(base::asText(field.content)); }},
    {"", readNestedMessages},
    {":delimited", readNestedMessages},
    {":packed", readPackedVarints},
    {":bytes", [](const WireField& field) { return json::makeString(base::toHex(field.content)); }},
};

}  // namespace

std::optional<json::Value> decodeProtobuf(base::BytesView bytes, PayloadForm form) {
    return bytes.size() <= kMaxDecodedBytes ? guessMessages(bytes, 0, form) : std::nullopt;
}

EncodedValue encodeProtobuf(const json::Value& value) {
    const json::Value* current = &value;
    base::Result<base::Bytes> bytes = encodeMessages(value, current);
    if (!bytes) {
        return {.error = bytes.error().phrase(), .invalid = current};
    }
    return {*std::move(bytes)};
}

std::vector<json::Value> listProtobufFieldReadings(base::BytesView bytes) {
    const std::optional<WireFields> repetitions = splitFields(bytes);
    std::vector<json::Value> readings;
    if (!repetitions) {
        return readings;
    }
    for (const FieldReading& reading : kFieldReadings) {
        json::Value values{json::Type::Array};
        for (const WireField& repetition : *repetitions) {
            values.add({}, reading.read(repetition));
        }
        json::Value message{json::Type::Object};
        message.add(std::to_string(repetitions->front().number).append(reading.suffix),
                    values.children.size() == 1 ? values.children.front() : values);
        // The text is what the user edits, and it cannot hold a string that is not valid UTF-8.
        const std::string text = json::write(message);
        const std::optional<json::Value> parsed = json::parse(text, kMaxJsonDepth);
        if (parsed && base::equal(encodeProtobuf(*parsed).bytes, bytes)) {
            readings.push_back(std::move(message.children.front()));
        }
    }
    return readings;
}

}  // namespace swimscope::payload
