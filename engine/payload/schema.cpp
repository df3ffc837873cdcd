#include "engine/payload/schema.h"

#include <algorithm>
#include <charconv>
#include <iterator>

#include "engine/common/base/bytes.h"
#include "engine/payload/limits.h"

namespace swimscope::payload {

namespace {

/// In the order of PayloadRole.
constexpr std::string_view kRoleNames[] = {"message", "meta", "state", "ack"};

/// Returns the role and the name of the type.
std::pair<std::string_view, std::string_view> splitAssignment(std::string_view assignment) {
    const std::size_t equals = assignment.rfind('=');
    if (equals == assignment.npos) {
        return {kRoleNames[0], assignment};
    }
    return {assignment.substr(0, equals), assignment.substr(equals + 1)};
}

std::optional<std::uint8_t> parseTypeByte(std::string_view text) {
    std::uint8_t byte = 0;
    const char* end = text.data() + text.size();
    const auto parsed = std::from_chars(text.data(), end, byte);
    return parsed.ec == std::errc() && parsed.ptr == end ? std::optional(byte) : std::nullopt;
}

std::string shortenSchemaName(std::string_view name) {
    return std::string(name.substr(0, kMaxQuotedName));
}

/// Accepts the name of an enum value or an integer.
std::optional<std::int64_t> parseSelected(const SchemaField& selector, const std::string& text) {
    if (selector.enumeration != nullptr) {
        if (const std::optional<std::int32_t> number = selector.enumeration->findNumber(text)) {
            return number;
        }
    }
    return json::makeNumber(text).toInteger();
}

/// `condition` is "NAME=VALUE". Adds the variant if it is new, and returns null if it is invalid.
SchemaField* findVariant(const MessageType& owner, SchemaField& field, std::string_view condition) {
    constexpr FieldKind kSelectorKinds[] = {FieldKind::Enum, FieldKind::Int32, FieldKind::Int64,
                                            FieldKind::UInt32, FieldKind::UInt64};
    const std::size_t equals = condition.find('=');
    const SchemaField* selector = owner.findField(condition.substr(0, equals));
    const bool canSelect = selector != nullptr && !selector->isRepeated &&
                           std::ranges::contains(kSelectorKinds, selector->kind);
    if (equals == condition.npos || !canSelect) {
        return nullptr;
    }
    const auto selected = parseSelected(*selector, std::string(condition.substr(equals + 1)));
    if (!selected) {
        return nullptr;
    }
    for (SchemaField& variant : field.variants) {
        if (variant.selector == selector && variant.selected == selected) {
            return &variant;
        }
    }
    SchemaField variant = field;
    variant.message = nullptr;
    variant.variants.clear();
    variant.selector = selector;
    variant.selected = *selected;
    return &field.variants.emplace_back(std::move(variant));
}

}  // namespace

const std::string* EnumType::findName(std::int64_t number) const {
    const auto value = std::ranges::find(values, number, &decltype(values)::value_type::second);
    return value == values.end() ? nullptr : &value->first;
}

std::optional<std::int32_t> EnumType::findNumber(std::string_view name) const {
    const auto value = std::ranges::find(values, name, &decltype(values)::value_type::first);
    return value == values.end() ? std::nullopt : std::optional(value->second);
}

bool SchemaField::isMap() const {
    return kind == FieldKind::Message && message->kind == MessageType::Kind::MapEntry;
}

std::int64_t SchemaField::defaultNumber() const {
    return enumeration != nullptr ? enumeration->values.front().second : 0;
}

const SchemaField& SchemaField::selectVariant(const json::Value& owner) const {
    for (const SchemaField& variant : variants) {
        const json::Value& value = owner.at(variant.selector->name);
        const std::optional<std::int64_t> actual =
            value.type == json::Type::Null ? variant.selector->defaultNumber()
                                           : parseSelected(*variant.selector, value.text);
        if (actual == variant.selected) {
            return variant;
        }
    }
    return *this;
}

const SchemaField* MessageType::findField(std::uint64_t number) const {
    const auto field = std::ranges::lower_bound(fields, number, {}, &SchemaField::number);
    return field != fields.end() && field->number == number ? &*field : nullptr;
}

const SchemaField* MessageType::findField(std::string_view fieldName) const {
    const auto field = std::ranges::find(fields, fieldName, &SchemaField::name);
    return field == fields.end() ? nullptr : &*field;
}

std::optional<PayloadTarget> PayloadTarget::parse(std::string_view text) {
    if (const std::optional<std::uint8_t> byte = parseTypeByte(text)) {
        return PayloadTarget{PayloadRole::Message, byte};
    }
    const std::size_t colon = text.find(':');
    const auto name = std::ranges::find(kRoleNames, text.substr(0, colon));
    if (name == std::end(kRoleNames)) {
        return std::nullopt;
    }
    PayloadTarget target{static_cast<PayloadRole>(name - std::begin(kRoleNames))};
    if (colon == text.npos) {
        return target;
    }
    target.typeByte = parseTypeByte(text.substr(colon + 1));
    return target.typeByte ? std::optional(target) : std::nullopt;
}

std::string PayloadTarget::toString() const {
    std::string name(kRoleNames[static_cast<std::size_t>(role)]);
    if (!typeByte) {
        return name;
    }
    return (role == PayloadRole::Message ? "" : name + ':') + std::to_string(*typeByte);
}

std::string findAssignedRole(std::string_view assignment) {
    const std::string_view role = splitAssignment(assignment).first;
    const std::optional<PayloadTarget> target = PayloadTarget::parse(role);
    return target ? target->toString() : std::string(role);
}

base::Status Schema::assign(std::string_view assignment) {
    const auto [role, name] = splitAssignment(assignment);
    const base::Result<const MessageType*> type = findType(name);
    if (!type) {
        return type.error();
    }
    const base::Result<const MessageType**> slot = findSlot(role);
    if (!slot) {
        return slot.error();
    }
    const MessageType*& assigned = **slot;
    if (assigned != nullptr && assigned != *type) {
        return base::Error{base::phrase("The role \"{0}\" already has the type {1}",
                                        shortenSchemaName(role), assigned->name)};
    }
    assigned = *type;
    return {};
}

base::Result<const MessageType**> Schema::findSlot(std::string_view role) {
    if (const std::optional<PayloadTarget> target = PayloadTarget::parse(role)) {
        return &m_assigned[*target];
    }
    const std::size_t dot = role.rfind('.');
    if (dot == role.npos) {
        return base::Error{
            base::phrase("Invalid role \"{0}\": expected message, meta, state, ack, a type byte "
                         "from 0 to 255, or a bytes field such as Envelope.body",
                         shortenSchemaName(role))};
    }
    const std::size_t bracket = std::min(role.find('['), dot);
    const base::Result<std::size_t> owner = findTypeIndex(role.substr(0, bracket));
    if (!owner) {
        return owner.error();
    }
    std::vector<SchemaField>& fields = m_types[*owner].fields;
    const auto field = std::ranges::find(fields, role.substr(dot + 1), &SchemaField::name);
    if (field == fields.end() || field->kind != FieldKind::Bytes) {
        return base::Error{base::phrase("Invalid role \"{0}\": {1} has no bytes field of this name",
                                        shortenSchemaName(role), m_types[*owner].name)};
    }
    if (bracket == dot) {
        return &field->message;
    }
    SchemaField* variant =
        role[dot - 1] == ']'
            ? findVariant(m_types[*owner], *field, role.substr(bracket + 1, dot - bracket - 2))
            : nullptr;
    if (variant == nullptr) {
        return base::Error{
            base::phrase("Invalid role \"{0}\": expected an enum or integer field of {1} and its "
                         "value, as in [kind=PUT]",
                         shortenSchemaName(role), m_types[*owner].name)};
    }
    return &variant->message;
}

std::vector<const MessageType*> Schema::listTypes() const {
    std::vector<const MessageType*> types;
    for (const MessageType& type : m_types) {
        if (!type.isBuiltIn && type.kind != MessageType::Kind::MapEntry) {
            types.push_back(&type);
        }
    }
    std::ranges::sort(types, {}, &MessageType::name);
    return types;
}

base::Result<std::size_t> Schema::findTypeIndex(std::string_view name) const {
    const std::string ending = name.starts_with('.') ? std::string(name) : '.' + std::string(name);
    std::vector<std::string> matches;
    std::size_t match = 0;
    for (std::size_t i = 0; i < m_types.size(); ++i) {
        if (m_types[i].name == std::string_view(ending).substr(1)) {
            return i;
        }
        if (!m_types[i].isBuiltIn && m_types[i].name.ends_with(ending)) {
            matches.push_back(m_types[i].name);
            match = i;
        }
    }
    if (matches.size() == 1) {
        return match;
    }
    if (!matches.empty()) {
        return base::Error{base::phrase("The message type \"{0}\" is ambiguous. It matches {1}",
                                        shortenSchemaName(name), base::formatList(matches))};
    }
    for (const MessageType* type : listTypes()) {
        matches.push_back(type->name);
    }
    if (matches.empty()) {
        return base::Error{
            base::phrase("Unknown message type \"{0}\": no loaded .proto file defines a message",
                         shortenSchemaName(name))};
    }
    return base::Error{base::phrase("Unknown message type \"{0}\". The schema has {1}",
                                    shortenSchemaName(name),
                                    base::formatList(matches, kMaxListedNames))};
}

base::Result<const MessageType*> Schema::findType(std::string_view name) const {
    return findTypeIndex(name).transform([this](std::size_t index) { return &m_types[index]; });
}

const MessageType* PayloadSchema::findAssignedType(std::optional<std::uint8_t> typeByte) const {
    if (!schema) {
        return nullptr;
    }
    const auto assigned = schema->assignedTypes().find({role, typeByte});
    return assigned == schema->assignedTypes().end() ? nullptr : assigned->second;
}

}  // namespace swimscope::payload
