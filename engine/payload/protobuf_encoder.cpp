#include <algorithm>
#include <charconv>
#include <iterator>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "engine/payload/go_time.h"
#include "engine/payload/json_scalars.h"
#include "engine/payload/limits.h"
#include "engine/payload/protobuf_json.h"
#include "engine/payload/protobuf_scalars.h"

namespace swimscope::payload {

namespace {

/// A number type in a key. Without a schema, the signedness is unknown, so a value can have
/// the range of any of `kinds`. They share their wire type.
struct KeyType {
    std::string_view name;
    FieldKind kinds[3];
};
constexpr KeyType kKeyTypes[] = {
    {"", {FieldKind::Int64, FieldKind::UInt64, FieldKind::Bool}},
    {"varint", {FieldKind::Int64, FieldKind::UInt64, FieldKind::Bool}},
    {"sint", {FieldKind::SInt64, FieldKind::SInt64, FieldKind::SInt64}},
    {"fixed64", {FieldKind::Fixed64, FieldKind::SFixed64, FieldKind::SFixed64}},
    {"fixed32", {FieldKind::Fixed32, FieldKind::SFixed32, FieldKind::SFixed32}},
    {"double", {FieldKind::Double, FieldKind::Double, FieldKind::Double}},
    {"float", {FieldKind::Float, FieldKind::Float, FieldKind::Float}},
};
constexpr std::string_view kContentKeyTypes[] = {"bytes", "packed", "unpacked", "delimited"};

std::optional<std::uint64_t> parseKeyTypeBits(const KeyType& type, const json::Value& value) {
    for (const FieldKind kind : type.kinds) {
        if (const std::optional<std::uint64_t> bits = findNumberCodec(kind)->parse(value)) {
            return bits;
        }
    }
    return std::nullopt;
}

/// A key of a message, such as "3:double" or "room".
struct FieldKey {
    std::string_view text;
    std::uint64_t number = 0;
    std::string_view type{};
    /// Null if the key is a number.
    const SchemaField* field = nullptr;

    /// Returns true if the schema determines the type of the value.
    bool isTypedBySchema() const {
        if (field == nullptr || field->kind == FieldKind::Missing) {
            return false;
        }
        const bool isPackable = field->isRepeated && findNumberCodec(field->kind) != nullptr;
        const bool statesPacking = type == "packed" || type == "unpacked";
        return type.empty() || (isPackable && statesPacking);
    }
};

base::Error makeFieldKeyError(std::string_view text, const MessageType* type) {
    const std::string key = base::printable(text.substr(0, kMaxQuotedName));
    if (type == nullptr) {
        return {
            base::phrase("Invalid key \"{0}\": expected a field number. A field name needs a type "
                         "from a .proto file that is assigned to the payload or to its type byte",
                         key)};
    }
    std::vector<std::string> names;
    names.reserve(type->fields.size());
    for (const SchemaField& field : type->fields) {
        names.push_back(field.name);
    }
    if (names.empty()) {
        return {base::phrase("Unknown field \"{0}\": {1} has no fields", key, type->name)};
    }
    return {base::phrase("Unknown field \"{0}\": {1} has {2}", key, type->name,
                         base::formatList(names, kMaxListedNames))};
}

base::Result<FieldKey> parseFieldKey(std::string_view text, const MessageType* type) {
    const std::string_view stem = text.substr(0, text.find(':'));
    FieldKey key{.text = text, .type = text.substr(std::min(stem.size() + 1, text.size()))};
    key.field = type != nullptr ? type->findField(stem) : nullptr;
    if (key.field != nullptr) {
        key.number = key.field->number;
        return key;
    }
    const char* end = stem.data() + stem.size();
    const bool isNumber = std::from_chars(stem.data(), end, key.number).ptr == end;
    if (!isNumber || key.number == 0 || key.number > kMaxFieldNumber) {
        return makeFieldKeyError(text, type);
    }
    return key;
}

base::Phrase describeFieldType(const SchemaField& field) {
    if (field.enumeration != nullptr) {
        std::vector<std::string> names;
        for (const auto& value : field.enumeration->values) {
            names.push_back(value.first);
        }
        return base::phrase("one of {0}", base::formatList(names, kMaxListedNames));
    }
    if (field.kind == FieldKind::Bool) {
        return base::phrase("true or false");
    }
    if (const NumberCodec* codec = findNumberCodec(field.kind)) {
        return base::phrase("a number that fits {0}", codec->name);
    }
    if (field.kind != FieldKind::Message) {
        return base::phrase("a string");
    }
    if (field.message->kind == MessageType::Kind::Timestamp) {
        return describeTimeSyntax();
    }
    return field.message->kind == MessageType::Kind::Duration
               ? base::phrase("a duration such as \"1.5s\"")
               : base::phrase("an object with the fields of {0}", field.message->name);
}

std::optional<std::uint64_t> parseNamedNumber(const SchemaField& field, const json::Value& value) {
    if (field.enumeration != nullptr && value.type == json::Type::String) {
        return field.enumeration->findNumber(value.text).transform([](std::int32_t number) {
            return static_cast<std::uint64_t>(number);
        });
    }
    return findNumberCodec(field.kind)->parse(value);
}

void appendContentField(base::Bytes& out, std::uint64_t number, base::BytesView content) {
    appendTag(out, number, WireType::LengthDelimited);
    appendWithLength(out, content);
}

class ProtobufEncoder {
public:
    /// Returns the value that was encoded last, which after an error is the invalid one.
    const json::Value* current() const { return m_current; }

    base::Result<base::Bytes> encodeMessages(const json::Value& value, const MessageType* type) {
        if (value.type != json::Type::Array) {
            return encodeMessage(value, type);
        }
        base::Bytes out;
        for (const json::Value& element : value.children) {
            const base::Result<base::Bytes> message = encodeMessage(element, type);
            if (!message) {
                return message.error();
            }
            appendWithLength(out, *message);
        }
        return out;
    }

private:
    base::Result<base::Bytes> encodeMessage(const json::Value& message, const MessageType* type) {
        m_current = &message;
        if (message.type != json::Type::Object) {
            return base::Error{base::phrase("Invalid protobuf message: expected an object")};
        }
        base::Bytes out;
        std::map<int, const SchemaField*> chosenByOneof;
        for (const json::Value& member : message.children) {
            m_current = &member;
            base::Result<FieldKey> key = parseFieldKey(member.key, type);
            if (!key) {
                return key.error();
            }
            const SchemaField* field = key->field;
            if (field != nullptr && member.type == json::Type::Null) {
                continue;
            }
            if (field != nullptr && field->oneof) {
                const SchemaField* chosen =
                    chosenByOneof.try_emplace(*field->oneof, field).first->second;
                if (chosen != field) {
                    return base::Error{base::phrase(
                        "The fields \"{0}\" and \"{1}\" are in one oneof. Remove one of them",
                        chosen->name, field->name)};
                }
            }
            if (field != nullptr) {
                key->field = &field->selectVariant(message);
            }
            if (const base::Status status = appendMember(out, *key, member); !status) {
                return status.error();
            }
        }
        return out;
    }

    base::Status appendMember(base::Bytes& out, const FieldKey& key, const json::Value& member) {
        if (key.isTypedBySchema()) {
            return appendNamedMember(out, key, member);
        }
        const bool isRepeated =
            member.type == json::Type::Array && key.type != "packed" && key.type != "delimited";
        for (const json::Value& value :
             isRepeated ? std::span(member.children) : std::span(&member, 1)) {
            if (base::Status status = appendWireValue(out, key, value); !status) {
                return status;
            }
        }
        return {};
    }

    base::Status appendNamedMember(base::Bytes& out, const FieldKey& key,
                                   const json::Value& member) {
        const SchemaField& field = *key.field;
        if (!field.isRepeated) {
            return appendNamedValue(out, field, member);
        }
        if (field.isMap() && member.type == json::Type::Object) {
            return appendMap(out, field, member);
        }
        if (member.type != json::Type::Array) {
            return makeValueError(
                key.text, field.isMap() ? base::phrase("an object") : base::phrase("an array"));
        }
        const bool isPacked = key.type.empty() ? field.isPacked : key.type == "packed";
        base::Bytes packed;
        for (const json::Value& element : member.children) {
            base::Status status = isPacked ? appendNamedNumber(packed, field, element)
                                           : appendNamedValue(out, field, element);
            if (!status) {
                return status;
            }
        }
        if (!packed.empty()) {
            appendContentField(out, field.number, packed);
        }
        return {};
    }

    base::Status appendMap(base::Bytes& out, const SchemaField& field, const json::Value& map) {
        const SchemaField& keyField = field.message->fields.front();
        const SchemaField& valueField = field.message->fields.back();
        for (const json::Value& member : map.children) {
            const bool isBool =
                keyField.kind == FieldKind::Bool && (member.key == "true" || member.key == "false");
            base::Bytes entry;
            base::Status status = appendNamedValue(
                entry, keyField,
                isBool ? json::makeBool(member.key == "true") : json::makeString(member.key));
            m_current = &member;
            if (status && member.type != json::Type::Null) {
                status =
                    appendMember(entry, {member.key, valueField.number, {}, &valueField}, member);
            }
            if (!status) {
                return status;
            }
            appendContentField(out, field.number, entry);
        }
        return {};
    }

    base::Status appendNamedNumber(base::Bytes& out, const SchemaField& field,
                                   const json::Value& value) {
        m_current = &value;
        const std::optional<std::uint64_t> bits = parseNamedNumber(field, value);
        if (!bits) {
            return makeValueError(field.name, isCall(value, kTimeCall)
                                                  ? base::phrase("a number, such as now(\"ms\")")
                                                  : describeFieldType(field));
        }
        appendWireNumber(out, findNumberCodec(field.kind)->wireType, *bits);
        return {};
    }

    base::Status appendNamedValue(base::Bytes& out, const SchemaField& field,
                                  const json::Value& value) {
        if (const NumberCodec* codec = findNumberCodec(field.kind)) {
            appendTag(out, field.number, codec->wireType);
            return appendNamedNumber(out, field, value);
        }
        m_current = &value;
        const base::Result<base::Bytes> content = encodeNamedContent(field, value);
        if (!content) {
            return content.error();
        }
        appendContentField(out, field.number, *content);
        return {};
    }

    base::Result<base::Bytes> encodeNamedContent(const SchemaField& field,
                                                 const json::Value& value) {
        if (field.message != nullptr && value.type == json::Type::Object) {
            return encodeMessage(value, field.message);
        }
        const std::optional<base::BytesView> time = findCallArgument(value, kTimeCall);
        std::optional<base::Bytes> content;
        if (field.kind == FieldKind::Message) {
            content = encodeTimeMessage(*field.message, value);
        } else if (field.kind == FieldKind::String && time) {
            content = base::toBytes(*time);
        } else {
            content = encodeOpaqueContent(value);
        }
        if (!content) {
            return makeValueError(field.name, describeFieldType(field));
        }
        return *std::move(content);
    }

    static std::optional<base::Bytes> encodeOpaqueContent(const json::Value& value) {
        if (const auto bytes = findCallArgument(value, kBytesCall)) {
            return base::toBytes(*bytes);
        }
        if (const auto time = findCallArgument(value, kTimeCall)) {
            return encodeGoTime(base::asText(*time));
        }
        if (value.type == json::Type::String) {
            return base::toBytes(std::string_view(value.text));
        }
        return std::nullopt;
    }

    base::Status appendWireValue(base::Bytes& out, const FieldKey& key, const json::Value& value) {
        m_current = &value;
        // Such a string would be the name of an enum value, whose number is unknown.
        if (key.field != nullptr && key.type.empty() && value.type == json::Type::String) {
            return makeValueError(
                key.text,
                base::phrase("a number or an object, because no loaded file defines its type"));
        }
        const bool hasLength = value.type == json::Type::String ||
                               value.type == json::Type::Object || value.type == json::Type::Call;
        const auto type = std::ranges::find(kKeyTypes, key.type, &KeyType::name);
        if (type != std::end(kKeyTypes) && !(key.type.empty() && hasLength)) {
            return appendWireNumberField(out, key, *type, value);
        }
        const base::Result<base::Bytes> content = encodeWireContent(key, value);
        if (!content) {
            return content.error();
        }
        appendContentField(out, key.number, *content);
        return {};
    }

    static base::Status appendWireNumberField(base::Bytes& out, const FieldKey& key,
                                              const KeyType& type, const json::Value& value) {
        const std::optional<std::uint64_t> bits = parseKeyTypeBits(type, value);
        if (!bits) {
            return makeValueError(
                key.text, type.name.empty()
                              ? base::phrase("an integer, a string or an object, or a key such as "
                                             "\"1:double\"")
                              : base::phrase("a number that fits {0}", type.name));
        }
        const WireType wireType = findNumberCodec(type.kinds[0])->wireType;
        appendTag(out, key.number, wireType);
        appendWireNumber(out, wireType, *bits);
        return {};
    }

    base::Result<base::Bytes> encodeWireContent(const FieldKey& key, const json::Value& value) {
        if (key.type.empty() || (key.type == "bytes" && isCall(value, kBytesCall))) {
            if (std::optional<base::Bytes> bytes = encodeOpaqueContent(value)) {
                return *std::move(bytes);
            }
            if (isCall(value, kTimeCall)) {
                return base::Error{
                    base::phrase("Invalid value: expected {0}", describeTimeSyntax())};
            }
            return encodeMessages(value, nullptr);
        }
        if (key.type == "bytes") {
            if (auto bytes = readHexValue(value)) {
                return *std::move(bytes);
            }
            return makeValueError(key.text, base::phrase("pairs of hex digits"));
        }
        if (key.type != "packed" && key.type != "delimited") {
            return base::Error{base::phrase(
                "Invalid type in \"{0}\": expected double, float, fixed64, fixed32, sint, "
                "bytes, packed or delimited",
                base::printable(key.text.substr(0, kMaxQuotedName)))};
        }
        if (value.type != json::Type::Array) {
            return makeValueError(key.text, base::phrase("an array"));
        }
        return key.type == "packed" ? encodePackedVarints(key, value)
                                    : encodeMessages(value, nullptr);
    }

    static base::Result<base::Bytes> encodePackedVarints(const FieldKey& key,
                                                         const json::Value& array) {
        base::Bytes content;
        for (const json::Value& element : array.children) {
            const std::optional<std::uint64_t> bits = parseKeyTypeBits(kKeyTypes[0], element);
            if (!bits) {
                return makeValueError(key.text, base::phrase("an integer"));
            }
            appendWireNumber(content, WireType::Varint, *bits);
        }
        return content;
    }

    const json::Value* m_current = nullptr;
};

}  // namespace

EncodedValue encodeProtobuf(const json::Value& value, const MessageType* type) {
    ProtobufEncoder encoder;
    base::Result<base::Bytes> bytes = encoder.encodeMessages(value, type);
    if (!bytes) {
        return {.error = bytes.error().phrase(), .invalid = encoder.current()};
    }
    return {*std::move(bytes)};
}

std::string_view removeFieldType(std::string_view key) {
    const std::size_t colon = key.rfind(':');
    if (colon == key.npos || colon + 1 == key.size()) {
        return key;
    }
    const std::string_view type = key.substr(colon + 1);
    const bool isType = std::ranges::contains(kKeyTypes, type, &KeyType::name) ||
                        std::ranges::contains(kContentKeyTypes, type);
    return isType ? key.substr(0, colon) : key;
}

}  // namespace swimscope::payload
