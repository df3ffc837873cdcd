#include "engine/payload/gob_json.h"

#include <algorithm>
#include <bit>
#include <functional>
#include <initializer_list>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/common/base/redactor.h"
#include "engine/payload/json_scalars.h"
#include "engine/payload/limits.h"

// The documentation of the package encoding/gob specifies the format. In summary:
//
//  - A stream is a sequence of messages, each of which starts with its length.
//  - A message starts with a type ID. A negative ID defines the type -ID, and a wireType follows.
//    After any other ID, a value of that type follows.
//  - A struct is a sequence of fields, and ends with 0. Each field starts with the difference from
//    the previous field number. Fields with a zero value are omitted.
//  - An interface is the registered name of its concrete type, the definitions that this type still
//    needs, its ID, a length and the value.
//
// GobReader collects the definitions in a GobSchema while it decodes. GobWriter encodes with the
// schema of a sample and copies its definitions unchanged, because JSON cannot express Go's types.
namespace swimscope::payload {

namespace {

using GobTypeId = std::int64_t;

constexpr GobTypeId kFirstGobUserType = 64;
/// Limits the recursion, because a type can contain itself.
constexpr int kMaxGobDepth = 64;
/// The least share of the decoding budget that a value uses, because it needs far more time and
/// memory than its few characters of JSON.
constexpr std::size_t kGobValueCost = 8;

/// Selects whether the JSON has the fields that the sender omitted. Their zeros can exceed the
/// decoding budget, because one byte can stand for a struct with many fields.
enum class OmittedFields : std::uint8_t { AddZeros, Skip };

/// The form of a map whose keys are not text.
enum class GobMapForm : std::uint8_t { Pairs, LiteralKeys };

/// The first eight are the predefined type IDs, from 1.
enum class GobKind : std::uint8_t {
    Bool = 1,
    Int,
    Uint,
    Float,
    Bytes,
    String,
    Complex,
    Interface,
    Array,
    Slice,
    Struct,
    Map,
    Custom,
};

struct GobField {
    std::string name;
    GobTypeId type = 0;
};

struct GobType {
    GobKind kind = GobKind::Custom;
    GobTypeId element = 0;           ///< Of an array, a slice or a map.
    GobTypeId key = 0;               ///< Of a map.
    std::int64_t length = 0;         ///< Of an array.
    std::vector<GobField> fields{};  ///< Of a struct.
};

/// The type of a value of a stream or an interface.
struct GobTypeUse {
    GobTypeId id = 0;
    /// The number of definitions that precede the first such value in the stream.
    std::size_t definitionCount = 0;
};

/// What a stream defines.
struct GobSchema {
    const GobType* find(GobTypeId id) const {
        // Shared, because the detection creates a schema for each payload of any format.
        static const std::map<GobTypeId, GobType> kBuiltInTypes = [] {
            std::map<GobTypeId, GobType> builtIn;
            for (int kind = 1; kind <= static_cast<int>(GobKind::Interface); ++kind) {
                builtIn[kind].kind = static_cast<GobKind>(kind);
            }
            return builtIn;
        }();
        const auto& table = id <= static_cast<int>(GobKind::Interface) ? kBuiltInTypes : types;
        const auto found = table.find(id);
        return found == table.end() ? nullptr : &found->second;
    }
    bool hasKind(GobTypeId id, GobKind kind) const { return find(id) && find(id)->kind == kind; }

    /// The types that the stream defines.
    std::map<GobTypeId, GobType> types;
    /// The encoded definitions with their IDs, in the order of the stream.
    std::vector<base::BytesView> definitions;
    /// The concrete types of interfaces by their registered names.
    std::map<std::string, GobTypeUse> registeredTypes;
    /// The type of each top-level value.
    std::vector<GobTypeUse> valueTypes;
};

json::Value makeGobBinary(base::BytesView bytes, PayloadForm form) {
    if (form == PayloadForm::Typed) {
        return makeBytesCall(kBytesCall, bytes);
    }
    json::Value value{json::Type::Object};
    value.add("hex", json::makeString(base::toHex(bytes)));
    return value;
}

json::Value makeGobPair(json::Value first, json::Value second) {
    json::Value pair{json::Type::Array};
    pair.add({}, std::move(first));
    pair.add({}, std::move(second));
    return pair;
}

/// The redactor cannot recognize a key once its bytes are escaped.
void maskGobStrings(json::Value& value) {
    if (value.type == json::Type::String) {
        value.text = base::maskKnownKeys(value.text);
    }
    std::ranges::for_each(value.children, maskGobStrings);
}

/// Returns the value of an omitted field, which is null if the kind has no simple zero.
json::Value makeGobZero(GobKind kind) {
    switch (kind) {
        case GobKind::Bool:
            return json::makeBool(false);
        case GobKind::Int:
        case GobKind::Uint:
            return json::makeNumber("0");
        case GobKind::Float:
            return makeFloatValue(0.0);
        case GobKind::Complex:
            return makeGobPair(makeFloatValue(0.0), makeFloatValue(0.0));
        case GobKind::Bytes:
        case GobKind::String:
            return json::makeString("");
        case GobKind::Slice:
            return {json::Type::Array};
        default:
            return {};
    }
}

/// Reads one stream. After a failure, every read returns zero, which ends all loops.
class GobReader {
public:
    GobReader(base::BytesView bytes, OmittedFields omittedFields,
              PayloadForm form = PayloadForm::Outer, GobMapForm mapForm = GobMapForm::Pairs)
        : m_rest(bytes),
          m_messageEnd(bytes.size()),
          m_budget(findDecodingBudget(bytes.size())),
          m_omittedFields(omittedFields),
          m_form(form),
          m_mapForm(mapForm) {}

    /// Returns the only value, or an array of all values.
    std::optional<json::Value> readStream() {
        json::Value values{json::Type::Array};
        while (!m_rest.empty()) {
            readMessageLength();
            const GobTypeId id = readTypeSequence();
            if (m_hasFailed) {
                break;
            }
            m_schema.valueTypes.push_back({id, m_schema.definitions.size()});
            values.add({}, readOuterValue(id, 0));
            check(m_rest.size() == m_messageEnd);
        }
        if (m_hasFailed || m_schema.definitions.empty()) {
            return std::nullopt;
        }
        return values.children.size() == 1 ? std::move(values.children.front()) : std::move(values);
    }

    /// Returns true if the input has the outline of one struct of a user-defined type.
    bool readValueWithoutTypes() {
        const std::size_t length = readCount();
        const bool isOneMessage = length == m_rest.size();
        const bool hasUserType = readInt() >= kFirstGobUserType;
        const bool endsLikeAStruct = m_rest.size() > 1 && m_rest.back() == 0;
        return isOneMessage && hasUserType && endsLikeAStruct;
    }

    const GobSchema& schema() const { return m_schema; }
    bool isBudgetExhausted() const { return m_budget == 0; }

private:
    /// Fails the stream unless `condition` is true. Returns false after any failure.
    bool check(bool condition) {
        if (!condition) {
            m_hasFailed = true;
            m_rest = {};
        }
        return !m_hasFailed;
    }

    /// Deducts `bytes` from the decoding budget, and fails the stream if they exceed it.
    bool charge(std::size_t bytes) {
        const bool fits = bytes <= m_budget;
        m_budget -= std::min(bytes, m_budget);
        return check(fits);
    }

    base::BytesView take(std::uint64_t count) {
        if (!check(count <= m_rest.size())) {
            return {};
        }
        const base::BytesView taken = m_rest.first(static_cast<std::size_t>(count));
        m_rest = m_rest.subspan(taken.size());
        return taken;
    }

    std::uint64_t readUint() {
        const base::BytesView first = take(1);
        if (first.empty()) {
            return 0;
        }
        if (first[0] < 0x80) {
            return first[0];
        }
        // The byte is the negated number of big-endian bytes, at most eight.
        check(first[0] >= 0xf8);
        std::uint64_t number = 0;
        for (const std::uint8_t byte : take(0x100u - first[0])) {
            number = number << 8 | byte;
        }
        return number;
    }

    std::int64_t readInt() {
        const std::uint64_t bits = readUint();
        const bool isComplemented = (bits & 1) != 0;
        return static_cast<std::int64_t>(isComplemented ? ~(bits >> 1) : bits >> 1);
    }

    json::Value readFloat() {
        // gob sends the bytes of a float in reverse order, which shortens round numbers.
        return makeFloatValue(std::bit_cast<double>(std::byteswap(readUint())));
    }

    /// Reads a number of bytes or elements. Each element takes at least one byte.
    std::size_t readCount() {
        const std::uint64_t count = readUint();
        return check(count <= m_rest.size()) ? static_cast<std::size_t>(count) : 0;
    }

    std::string readName() { return std::string(base::asText(take(readCount()))); }

    /// Calls `readField` with the index of each field that is present.
    void readFields(std::size_t fieldCount, const auto& readField) {
        std::size_t next = 0;
        for (std::uint64_t delta = readUint(); delta != 0; delta = readUint()) {
            if (check(delta <= fieldCount - next)) {
                next += static_cast<std::size_t>(delta);
                readField(next - 1);
            }
        }
    }

    /// Reads a struct with one reader for each of its fields, in the order of the fields.
    void readKnownStruct(std::initializer_list<std::function<void()>> readers) {
        readFields(readers.size(), [&](std::size_t field) { std::data(readers)[field](); });
    }

    /// Reads a fieldType, or a CommonType, which has the same layout.
    GobField readNameAndId() {
        GobField field;
        readKnownStruct({[&] { field.name = readName(); }, [&] { field.type = readInt(); }});
        return field;
    }

    std::vector<GobField> readFieldTypes() {
        std::vector<GobField> fields;
        std::set<std::string> names;
        for (std::size_t count = readCount(); count > 0 && !m_hasFailed; --count) {
            const GobField& field = fields.emplace_back(readNameAndId());
            const bool isUnique = names.insert(field.name).second;
            check(isUnique && base::isPrintableUtf8(base::asBytes(field.name)));
        }
        return fields;
    }

    /// Reads an arrayType, a sliceType, a structType, a mapType or a gobEncoderType.
    GobType readTypeDefinition(GobKind kind) {
        GobType type{.kind = kind};
        const auto common = [&] { readNameAndId(); };
        const auto element = [&] { type.element = readInt(); };
        switch (kind) {
            case GobKind::Array:
                readKnownStruct({common, element, [&] { type.length = readInt(); }});
                break;
            case GobKind::Slice:
                readKnownStruct({common, element});
                break;
            case GobKind::Struct:
                readKnownStruct({common, [&] { type.fields = readFieldTypes(); }});
                break;
            case GobKind::Map:
                readKnownStruct({common, [&] { type.key = readInt(); }, element});
                break;
            default:
                readKnownStruct({common});
                break;
        }
        return type;
    }

    /// Reads a wireType, a struct in which exactly one field is set.
    GobType readWireType() {
        // The last three are GobEncoder, BinaryMarshaler and TextMarshaler.
        static constexpr GobKind kFieldKinds[] = {GobKind::Array, GobKind::Slice,  GobKind::Struct,
                                                  GobKind::Map,   GobKind::Custom, GobKind::Custom,
                                                  GobKind::Custom};
        GobType type;
        int count = 0;
        readFields(std::size(kFieldKinds), [&](std::size_t field) {
            ++count;
            type = readTypeDefinition(kFieldKinds[field]);
        });
        check(count == 1);
        return type;
    }

    /// A definition inside an interface ends the current message, and the value continues in the
    /// next one. Inside another interface, the length is part of that interface's data instead.
    void readMessageLength() {
        const bool startsMessage = m_rest.size() == m_messageEnd;
        const std::size_t length = readCount();
        if (startsMessage) {
            m_messageEnd = m_rest.size() - length;
        }
    }

    /// Reads type definitions up to the type ID of a value, and returns that ID.
    GobTypeId readTypeSequence() {
        for (;;) {
            const base::BytesView start = m_rest;
            const GobTypeId id = readInt();
            const bool isDefinition = id < 0;
            if (!isDefinition || !check(id <= -kFirstGobUserType && id > INT32_MIN)) {
                return id;
            }
            const bool isNewType = m_schema.types.emplace(-id, readWireType()).second;
            check(isNewType);
            m_schema.definitions.push_back(start.first(start.size() - m_rest.size()));
            readMessageLength();
        }
    }

    /// Reads a value of a stream or an interface, which gob wraps in a struct unless it is one.
    json::Value readOuterValue(GobTypeId id, int depth) {
        if (!m_schema.hasKind(id, GobKind::Struct)) {
            check(readUint() == 0);
        }
        return readValue(id, depth);
    }

    json::Value readValue(GobTypeId id, int depth) {
        const GobType* type = m_schema.find(id);
        check(type != nullptr && depth <= kMaxGobDepth);
        if (type == nullptr || m_hasFailed || !charge(kGobValueCost)) {
            return {};
        }
        switch (type->kind) {
            case GobKind::Bool:
                return json::makeBool(readUint() != 0);
            case GobKind::Int:
                return json::makeNumber(std::to_string(readInt()));
            case GobKind::Uint:
                return json::makeNumber(std::to_string(readUint()));
            case GobKind::Float:
                return readFloat();
            case GobKind::Complex: {
                json::Value real = readFloat();
                return makeGobPair(std::move(real), readFloat());
            }
            case GobKind::Bytes:
            case GobKind::String: {
                const base::BytesView bytes = take(readCount());
                return base::isPrintableUtf8(bytes) ? json::makeString(base::asText(bytes))
                                                    : makeGobBinary(bytes, m_form);
            }
            case GobKind::Interface:
                return readInterface(depth);
            case GobKind::Array:
            case GobKind::Slice:
                return readElements(*type, depth);
            case GobKind::Struct:
                return readStruct(*type, depth);
            case GobKind::Map:
                return readMap(*type, depth);
            case GobKind::Custom:
                break;
        }
        return makeGobBinary(take(readCount()), m_form);
    }

    json::Value readInterface(int depth) {
        const std::string name = readName();
        if (name.empty() || !check(base::isPrintableUtf8(base::asBytes(name)))) {
            return {};
        }
        const GobTypeId id = readTypeSequence();
        const GobTypeUse use{id, m_schema.definitions.size()};
        const GobTypeUse& firstUse = m_schema.registeredTypes.emplace(name, use).first->second;
        check(firstUse.id == id);
        // This length serves only to skip the value.
        readUint();
        json::Value value{json::Type::Object};
        value.add("type", json::makeString(name));
        value.add("value", readOuterValue(id, depth + 1));
        return value;
    }

    json::Value readElements(const GobType& type, int depth) {
        std::size_t count = readCount();
        check(type.kind == GobKind::Slice || std::cmp_equal(count, type.length));
        json::Value array{json::Type::Array};
        for (; count > 0 && !m_hasFailed; --count) {
            array.add({}, readValue(type.element, depth + 1));
        }
        return array;
    }

    json::Value readStruct(const GobType& type, int depth) {
        json::Value object{json::Type::Object};
        // GobWriter visits every field, including the omitted ones, so a sample must pay for them.
        charge(type.fields.size() / kGobValueCost);
        std::size_t next = 0;
        const auto addZerosUpTo = [&](std::size_t end) {
            if (m_omittedFields == OmittedFields::Skip) {
                return;
            }
            for (; next < end; ++next) {
                const auto& [name, id] = type.fields[next];
                if (!charge(kGobValueCost + name.size())) {
                    return;
                }
                // A custom encoding of a pointer has no definition until it is sent.
                const GobType* field = m_schema.find(id);
                object.add(name, makeGobZero(field ? field->kind : GobKind::Custom));
            }
        };
        readFields(type.fields.size(), [&](std::size_t field) {
            const auto& [name, id] = type.fields[field];
            addZerosUpTo(field);
            charge(name.size());
            object.add(name, readValue(id, depth + 1));
            next = field + 1;
        });
        addZerosUpTo(type.fields.size());
        return object;
    }

    json::Value readMap(const GobType& type, int depth) {
        json::Value pairs{json::Type::Array};
        bool hasTextKeys = m_schema.hasKind(type.key, GobKind::String);
        for (std::size_t count = readCount(); count > 0 && !m_hasFailed; --count) {
            json::Value key = readValue(type.key, depth + 1);
            if (key.type != json::Type::String) {
                hasTextKeys = false;
            }
            pairs.add({}, makeGobPair(std::move(key), readValue(type.element, depth + 1)));
        }
        if (!hasTextKeys && m_mapForm == GobMapForm::Pairs) {
            return pairs;
        }
        json::Value object{json::Type::Object};
        for (json::Value& pair : pairs.children) {
            json::Value& key = pair.children[0];
            const bool isLiteral = key.type != json::Type::String;
            if (isLiteral) {
                maskGobStrings(key);
            }
            object.add(isLiteral ? json::write(key) : key.text, std::move(pair.children[1]));
            object.children.back().hasLiteralKey = isLiteral;
        }
        return object;
    }

    base::BytesView m_rest;
    /// The size of m_rest at the end of the current message.
    std::size_t m_messageEnd;
    std::size_t m_budget;
    const OmittedFields m_omittedFields;
    const PayloadForm m_form;
    const GobMapForm m_mapForm;
    bool m_hasFailed = false;
    GobSchema m_schema;
};

void appendGobUint(base::Bytes& out, std::uint64_t number) {
    if (number < 0x80) {
        out.push_back(static_cast<std::uint8_t>(number));
        return;
    }
    const int size = (static_cast<int>(std::bit_width(number)) + 7) / 8;
    out.push_back(static_cast<std::uint8_t>(-size));
    for (int shift = 8 * (size - 1); shift >= 0; shift -= 8) {
        out.push_back(static_cast<std::uint8_t>(number >> shift));
    }
}

void appendGobInt(base::Bytes& out, std::int64_t number) {
    const std::uint64_t doubled = static_cast<std::uint64_t>(number) << 1;
    appendGobUint(out, number < 0 ? ~doubled : doubled);
}

void appendGobBytes(base::Bytes& out, base::BytesView bytes) {
    appendGobUint(out, bytes.size());
    out.insert(out.end(), bytes.begin(), bytes.end());
}

/// Writes values with the types of one schema. `field` names the enclosing field for an error.
class GobWriter {
public:
    explicit GobWriter(const GobSchema& schema) : m_schema(schema) {}

    base::Status writeStreamValue(base::Bytes& out, const GobTypeUse& type,
                                  const json::Value& value) {
        base::Bytes messages;
        writeTypeSequence(messages, type);
        base::Status status = writeOuterValue(messages, type.id, value, "gob");
        appendMessages(out, messages);
        return status;
    }

    /// Returns the value that has caused an error.
    const json::Value* lastValue() const { return m_lastValue; }

private:
    /// Writes the missing definitions where Go does, so that an edit does not move them.
    void writeTypeSequence(base::Bytes& out, const GobTypeUse& type) {
        for (; m_writtenDefinitions < type.definitionCount; ++m_writtenDefinitions) {
            const base::BytesView definition = m_schema.definitions[m_writtenDefinitions];
            out.insert(out.end(), definition.begin(), definition.end());
            m_messageEnds.push_back(out.size());
        }
        appendGobInt(out, type.id);
    }

    /// Splits `messages` at m_messageEnds, and appends each part with its length.
    void appendMessages(base::Bytes& out, base::BytesView messages) {
        std::size_t start = 0;
        for (const std::size_t end : std::exchange(m_messageEnds, {})) {
            appendGobBytes(out, messages.subspan(start, end - start));
            start = end;
        }
        appendGobBytes(out, messages.subspan(start));
    }

    base::Status writeOuterValue(base::Bytes& out, GobTypeId id, const json::Value& value,
                                 std::string_view field) {
        if (!m_schema.hasKind(id, GobKind::Struct)) {
            appendGobUint(out, 0);
        }
        return write(out, id, value, field);
    }

    base::Status write(base::Bytes& out, GobTypeId id, const json::Value& value,
                       std::string_view field) {
        m_lastValue = &value;
        const GobType* type = m_schema.find(id);
        if (type == nullptr) {
            return makeValueError(field, base::phrase("a type that the sample contains"));
        }
        switch (type->kind) {
            case GobKind::Bool:
                return writeBool(out, value, field);
            case GobKind::Int:
                return writeInt(out, value, field);
            case GobKind::Uint:
                return writeUint(out, value, field);
            case GobKind::Float:
                return writeFloat(out, value, field);
            case GobKind::Complex:
                return writeComplex(out, value, field);
            case GobKind::Interface:
                return writeInterface(out, value, field);
            case GobKind::Array:
            case GobKind::Slice:
                return writeElements(out, *type, value, field);
            case GobKind::Struct:
                return writeStruct(out, *type, value, field);
            case GobKind::Map:
                return writeMap(out, *type, value, field);
            case GobKind::Bytes:
            case GobKind::String:
            case GobKind::Custom:
                break;
        }
        return writeString(out, value, field);
    }

    /// Returns the key of a member of an object as a value.
    static json::Value readKey(const json::Value& member) {
        return member.hasLiteralKey ? parseNotation(member.key).value.value_or(json::Value())
                                    : json::makeString(member.key);
    }

    static bool isPair(const json::Value& value) {
        return value.type == json::Type::Array && value.children.size() == 2;
    }

    static base::Status writeBool(base::Bytes& out, const json::Value& value,
                                  std::string_view field) {
        if (value.type != json::Type::Bool) {
            return makeValueError(field, base::phrase("true or false"));
        }
        appendGobUint(out, value.text == "true" ? 1 : 0);
        return {};
    }

    static base::Status writeInt(base::Bytes& out, const json::Value& value,
                                 std::string_view field) {
        const auto number = value.toInteger();
        if (!number) {
            return makeValueError(field,
                                  base::phrase("a number that fits {0}", base::verbatim("int64")));
        }
        appendGobInt(out, *number);
        return {};
    }

    static base::Status writeUint(base::Bytes& out, const json::Value& value,
                                  std::string_view field) {
        const auto number = readUnsignedValue(value);
        if (!number) {
            return makeValueError(field,
                                  base::phrase("a number that fits {0}", base::verbatim("uint64")));
        }
        appendGobUint(out, *number);
        return {};
    }

    static base::Status writeFloat(base::Bytes& out, const json::Value& value,
                                   std::string_view field) {
        const std::optional<double> number = readFloatValue(value);
        if (!number) {
            return makeValueError(
                field, base::phrase("a number that fits {0}", base::verbatim("float64")));
        }
        appendGobUint(out, std::byteswap(std::bit_cast<std::uint64_t>(*number)));
        return {};
    }

    static base::Status writeComplex(base::Bytes& out, const json::Value& value,
                                     std::string_view field) {
        if (!isPair(value)) {
            return makeValueError(field, base::phrase("an array of length {0}", 2));
        }
        if (base::Status status = writeFloat(out, value.children[0], field); !status) {
            return status;
        }
        return writeFloat(out, value.children[1], field);
    }

    static base::Status writeString(base::Bytes& out, const json::Value& value,
                                    std::string_view field) {
        if (value.type == json::Type::String) {
            appendGobBytes(out, base::asBytes(value.text));
            return {};
        }
        if (const auto binary = findCallArgument(value, kBytesCall)) {
            appendGobBytes(out, *binary);
            return {};
        }
        const std::optional<base::Bytes> bytes = readHexValue(value.at("hex"));
        if (!bytes || value.children.size() != 1) {
            return makeValueError(field, base::phrase("a string, or an object with \"hex\""));
        }
        appendGobBytes(out, *bytes);
        return {};
    }

    base::Status writeInterface(base::Bytes& out, const json::Value& value,
                                std::string_view field) {
        if (value.type == json::Type::Null) {
            appendGobUint(out, 0);
            return {};
        }
        const auto type = m_schema.registeredTypes.find(value.at("type").text);
        if (type == m_schema.registeredTypes.end() || value.children.size() != 2) {
            return makeValueError(field, base::phrase("a type that the sample contains"));
        }
        appendGobBytes(out, base::asBytes(type->first));
        writeTypeSequence(out, type->second);
        // The value has its own buffer, to which the offsets of its definitions refer.
        std::vector<std::size_t> outerEnds = std::exchange(m_messageEnds, {});
        base::Bytes content;
        base::Status status = writeOuterValue(content, type->second.id, value.at("value"), field);
        appendMessages(out, content);
        m_messageEnds = std::move(outerEnds);
        return status;
    }

    base::Status writeElements(base::Bytes& out, const GobType& type, const json::Value& array,
                               std::string_view field) {
        if (array.type != json::Type::Array) {
            return makeValueError(field, base::phrase("an array"));
        }
        if (type.kind == GobKind::Array && std::cmp_not_equal(array.children.size(), type.length)) {
            return makeValueError(
                field, base::phrase("an array of length {0}", std::to_string(type.length)));
        }
        appendGobUint(out, array.children.size());
        for (const json::Value& element : array.children) {
            if (base::Status status = write(out, type.element, element, field); !status) {
                return status;
            }
        }
        return {};
    }

    /// Returns true if `encoded` is a zero value. Omitting it keeps a pointer to the field nil.
    bool isOmittedByGo(GobTypeId id, base::BytesView encoded) const {
        const bool hasSimpleZero = makeGobZero(m_schema.find(id)->kind).type != json::Type::Null;
        return hasSimpleZero && std::cmp_equal(std::ranges::count(encoded, 0), encoded.size());
    }

    base::Status writeStruct(base::Bytes& out, const GobType& type, const json::Value& object,
                             std::string_view field) {
        if (object.type != json::Type::Object) {
            return makeValueError(field, base::phrase("an object"));
        }
        std::map<std::string_view, const json::Value*> remaining;
        for (const json::Value& member : object.children) {
            remaining[member.key] = &member;
        }
        std::uint64_t delta = 0;
        for (const auto& [name, id] : type.fields) {
            ++delta;
            const auto member = remaining.extract(name);
            if (!member || member.mapped()->type == json::Type::Null) {
                continue;
            }
            const std::size_t fieldStart = out.size();
            appendGobUint(out, delta);
            const std::size_t valueStart = out.size();
            if (base::Status status = write(out, id, *member.mapped(), name); !status) {
                return status;
            }
            if (isOmittedByGo(id, base::BytesView(out).subspan(valueStart))) {
                out.resize(fieldStart);
            } else {
                delta = 0;
            }
        }
        if (!remaining.empty()) {
            m_lastValue = remaining.begin()->second;
            return base::Error{
                base::phrase("Invalid key \"{0}\": expected a field of the sample",
                             base::printable(remaining.begin()->first.substr(0, kMaxQuotedName)))};
        }
        appendGobUint(out, 0);
        return {};
    }

    base::Status writeMap(base::Bytes& out, const GobType& type, const json::Value& map,
                          std::string_view field) {
        const bool isObject = map.type == json::Type::Object;
        const bool hasPairs =
            map.type == json::Type::Array && std::ranges::all_of(map.children, isPair);
        if (!isObject && !hasPairs) {
            return makeValueError(field, base::phrase("an object, or an array of pairs"));
        }
        appendGobUint(out, map.children.size());
        for (const json::Value& entry : map.children) {
            base::Status status = isObject ? writeMapMember(out, type, entry, field)
                                           : writeMapPair(out, type, entry, field);
            if (!status) {
                return status;
            }
        }
        return {};
    }

    base::Status writeMapMember(base::Bytes& out, const GobType& type, const json::Value& member,
                                std::string_view field) {
        if (base::Status status = write(out, type.key, readKey(member), field); !status) {
            // The key was a temporary value.
            m_lastValue = &member;
            return status;
        }
        return write(out, type.element, member, member.key);
    }

    base::Status writeMapPair(base::Bytes& out, const GobType& type, const json::Value& pair,
                              std::string_view field) {
        if (base::Status status = write(out, type.key, pair.children[0], field); !status) {
            m_lastValue = &pair;
            return status;
        }
        return write(out, type.element, pair.children[1], field);
    }

    const GobSchema& m_schema;
    const json::Value* m_lastValue = nullptr;
    std::size_t m_writtenDefinitions = 0;
    /// Each definition ends a message. These are the offsets in the innermost value of a stream or
    /// an interface.
    std::vector<std::size_t> m_messageEnds;
};

std::optional<json::Value> readGobStream(base::BytesView bytes, PayloadForm form,
                                         GobMapForm mapForm) {
    if (bytes.size() > kMaxDecodedBytes) {
        return std::nullopt;
    }
    // The second attempt is for a valid stream whose zeros exceed the budget.
    for (const OmittedFields omittedFields : {OmittedFields::AddZeros, OmittedFields::Skip}) {
        GobReader reader(bytes, omittedFields, form, mapForm);
        std::optional<json::Value> value = reader.readStream();
        if (!value && !reader.isBudgetExhausted()) {
            break;
        }
        // The reader does not count digits and escapes.
        if (value && json::write(*value).size() <= findDecodingBudget(bytes.size())) {
            return value;
        }
    }
    return std::nullopt;
}

}  // namespace

std::optional<json::Value> decodeGob(base::BytesView bytes, PayloadForm form) {
    return readGobStream(bytes, form, GobMapForm::Pairs);
}

std::optional<json::Value> decodeGobForComparison(base::BytesView bytes, PayloadForm form) {
    return readGobStream(bytes, form, GobMapForm::LiteralKeys);
}

bool isGobWithoutTypes(base::BytesView bytes) {
    return GobReader(bytes, OmittedFields::Skip).readValueWithoutTypes();
}

EncodedValue encodeGob(const json::Value& value, base::BytesView sample, PayloadForm) {
    GobReader reader(sample, OmittedFields::Skip);
    if (sample.size() > kMaxDecodedBytes || !reader.readStream()) {
        return {.error = base::phrase("Cannot encode gob without the types of a received message"),
                .invalid = &value};
    }
    const GobSchema& schema = reader.schema();
    const std::size_t count = schema.valueTypes.size();
    if (count > 1 && (value.type != json::Type::Array || value.children.size() != count)) {
        return {.error = base::phrase("Invalid value: expected {0}",
                                      base::phrase("an array of length {0}", count)),
                .invalid = &value};
    }
    base::Bytes out;
    GobWriter writer(schema);
    for (std::size_t i = 0; i < count; ++i) {
        const base::Status status = writer.writeStreamValue(out, schema.valueTypes[i],
                                                            count > 1 ? value.children[i] : value);
        if (!status) {
            return {.error = status.error().phrase(), .invalid = writer.lastValue()};
        }
    }
    return {std::move(out)};
}

}  // namespace swimscope::payload
