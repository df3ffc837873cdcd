#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/common/base/result.h"
#include "engine/common/json/json.h"

/// What the user has stated about protobuf payloads: the message types, and which payloads have
/// them. schema_files.h creates a Schema, which is then immutable and shared between threads.
namespace swimscope::payload {

/// The types of protobuf. Missing is a message or an enum that no loaded file defines.
enum class FieldKind : std::uint8_t {
    Double,
    Float,
    Int32,
    Int64,
    UInt32,
    UInt64,
    SInt32,
    SInt64,
    Fixed32,
    Fixed64,
    SFixed32,
    SFixed64,
    Bool,
    Enum,
    String,
    Bytes,
    Message,
    Missing,
};

struct EnumType {
    /// In the order of declaration. Several names can have one number.
    std::vector<std::pair<std::string, std::int32_t>> values;

    /// Returns the first name of `number`, or null.
    const std::string* findName(std::int64_t number) const;
    std::optional<std::int32_t> findNumber(std::string_view name) const;
};

struct MessageType;

struct SchemaField {
    std::string name;
    std::uint32_t number = 0;
    FieldKind kind = FieldKind::Missing;
    bool isRepeated = false;
    bool isPacked = false;
    /// False if an absent field is equal to one with the default value.
    bool hasPresence = false;
    /// The index of the enclosing oneof.
    std::optional<int> oneof{};
    /// The type of a Message, or the type that the user has assigned to the content of Bytes.
    const MessageType* message = nullptr;
    const EnumType* enumeration = nullptr;
    /// Copies of a Bytes field, each of which applies while the sibling `selector` has the value
    /// `selected`.
    std::vector<SchemaField> variants{};
    const SchemaField* selector = nullptr;
    std::int64_t selected = 0;

    bool isMap() const;
    /// Returns the number of an absent enum or integer.
    std::int64_t defaultNumber() const;
    /// Returns the variant that applies in `owner`, which is in the notation, or else this field.
    const SchemaField& selectVariant(const json::Value& owner) const;
};

struct MessageType {
    /// A MapEntry has the fields "key" and "value".
    enum class Kind : std::uint8_t { Plain, MapEntry, Timestamp, Duration };

    /// Includes the package.
    std::string name;
    Kind kind = Kind::Plain;
    /// True for a type of google/protobuf.
    bool isBuiltIn = false;
    /// Sorted by number.
    std::vector<SchemaField> fields{};

    /// Each returns null if there is no such field.
    const SchemaField* findField(std::uint64_t number) const;
    const SchemaField* findField(std::string_view fieldName) const;
};

enum class PayloadRole : std::uint8_t { Message, Meta, State, Ack };

/// The payloads to which a type is assigned.
struct PayloadTarget {
    PayloadRole role = PayloadRole::Message;
    /// If set, the type applies to what follows this first byte.
    std::optional<std::uint8_t> typeByte{};

    /// Parses "message", "meta", "state" or "ack", a type byte of messages such as "7", or both as
    /// in "state:7".
    static std::optional<PayloadTarget> parse(std::string_view text);
    std::string toString() const;
    auto operator<=>(const PayloadTarget&) const = default;
};

/// Returns the ROLE of an assignment "[ROLE=]NAME" in its usual spelling.
std::string findAssignedRole(std::string_view assignment);

class Schema {
public:
    Schema() = default;
    /// The types point to each other.
    Schema(const Schema&) = delete;
    Schema& operator=(const Schema&) = delete;

    MessageType& addMessageType(MessageType type) { return m_types.emplace_back(std::move(type)); }
    EnumType& addEnumType(EnumType type) { return m_enums.emplace_back(std::move(type)); }
    /// Applies "[ROLE=]NAME". The role is a PayloadTarget, or a bytes field as in "Envelope.body"
    /// and "Envelope[kind=PUT].body". Fails if the role already has another type.
    base::Status assign(std::string_view assignment);

    /// Returns the types that the user's files define, sorted by name.
    std::vector<const MessageType*> listTypes() const;
    /// Accepts a full name, or an end of one that is unique.
    base::Result<const MessageType*> findType(std::string_view name) const;
    const std::map<PayloadTarget, const MessageType*>& assignedTypes() const { return m_assigned; }

private:
    base::Result<std::size_t> findTypeIndex(std::string_view name) const;
    base::Result<const MessageType**> findSlot(std::string_view role);

    std::deque<MessageType> m_types;
    std::deque<EnumType> m_enums;
    std::map<PayloadTarget, const MessageType*> m_assigned;
};

/// Null if the user has given no schema.
using SchemaRef = std::shared_ptr<const Schema>;

/// A schema, and the role of the payloads to which a caller applies it.
struct PayloadSchema {
    SchemaRef schema{};
    PayloadRole role = PayloadRole::Message;

    /// Returns null unless the user has assigned a type.
    const MessageType* findAssignedType(std::optional<std::uint8_t> typeByte) const;
    bool operator==(const PayloadSchema&) const = default;
};

}  // namespace swimscope::payload
