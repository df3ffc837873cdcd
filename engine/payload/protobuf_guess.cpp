#include "engine/payload/protobuf_guess.h"

#include <algorithm>
#include <bit>
#include <charconv>
#include <cmath>
#include <string>
#include <utility>

#include "engine/payload/protobuf_scalars.h"

namespace swimscope::payload {

namespace {

constexpr int kMaxGuessedDepth = 16;
/// Schemas number their fields from 1, whereas random bytes mostly give huge numbers.
constexpr std::uint64_t kMaxGuessedFieldNumber = 2047;

using FieldIdentity = std::pair<std::uint32_t, WireType>;

FieldIdentity identifyField(const WireField& field) {
    return {field.number, field.wireType};
}

struct GuessedType {
    FieldIdentity field{};
    FieldKind kind = FieldKind::Bytes;
    /// True if each value of a Message is a sequence of length-prefixed messages.
    bool isDelimited = false;
    /// The projected fields of a Message, sorted.
    std::vector<GuessedType> fields{};
};

GuessedType guessFieldType(std::span<const WireField> values, int depth, Projection projection);

bool splitDelimitedMessages(base::BytesView bytes, WireFields& fields) {
    while (!bytes.empty()) {
        const std::optional<base::BytesView> message = takeWithLength(bytes);
        if (!message || message->empty() ||
            !splitFields(*message, kMaxGuessedFieldNumber, fields)) {
            return false;
        }
    }
    return true;
}

/// Returns nullopt unless the content of every value is a message, or that of every value is a
/// sequence of messages.
std::optional<GuessedType> guessMessageType(std::span<const WireField> values, int depth,
                                            Projection projection) {
    if (depth > kMaxGuessedDepth) {
        return std::nullopt;
    }
    WireFields fields;
    bool isSorted = true;
    const bool areSingle = std::ranges::all_of(values, [&](const WireField& value) {
        const std::size_t start = fields.size();
        const bool isValid = splitFields(value.content, kMaxGuessedFieldNumber, fields);
        if (!std::ranges::is_sorted(std::span(fields).subspan(start), {}, &WireField::number)) {
            isSorted = false;
        }
        return isValid;
    });
    GuessedType type{.kind = FieldKind::Message};
    // A length can pass for a tag. Encoders write the fields in order, which chance rarely does.
    if (!areSingle || !isSorted) {
        WireFields delimited;
        type.isDelimited = std::ranges::all_of(values, [&delimited](const WireField& value) {
            return splitDelimitedMessages(value.content, delimited);
        });
        if (type.isDelimited) {
            fields = std::move(delimited);
        } else if (!areSingle) {
            return std::nullopt;
        }
    }
    Projection inner;
    if (projection.selectsOneField()) {
        std::erase_if(fields, [number = readFieldNumber(projection.steps.front())](
                                  const WireField& field) { return field.number != number; });
        inner = projection.enter();
    }
    if (!std::ranges::is_sorted(fields, {}, identifyField)) {
        std::ranges::sort(fields, {}, identifyField);
    }
    for (auto start = fields.begin(); start != fields.end();) {
        const auto end =
            std::ranges::upper_bound(start, fields.end(), identifyField(*start), {}, identifyField);
        type.fields.push_back(guessFieldType({start, end}, depth, inner));
        start = end;
    }
    return type;
}

/// Small integers are denormal as floats, and hashes are mostly huge or tiny.
bool isOrdinaryFloat(const WireField& field) {
    const double number = field.wireType == WireType::Fixed64
                              ? std::bit_cast<double>(field.bits)
                              : std::bit_cast<float>(static_cast<std::uint32_t>(field.bits));
    return std::abs(number) >= 1e-9 && std::abs(number) <= 1e15;
}

bool areFloats(std::span<const WireField> values) {
    const auto isPlausible = [](const WireField& value) {
        return value.bits == 0 || isOrdinaryFloat(value);
    };
    return std::ranges::all_of(values, isPlausible) && std::ranges::any_of(values, isOrdinaryFloat);
}

/// A quantity is rarely below this number, whereas half of all IDs and hashes would be.
bool resemblesUnsigned(const WireField& value) {
    return static_cast<std::int64_t>(value.bits) < -(std::int64_t{1} << 48);
}

GuessedType guessContentType(std::span<const WireField> values, int depth, Projection projection) {
    const bool areText = std::ranges::all_of(
        values, [](const WireField& value) { return base::isPrintableUtf8(value.content); });
    // The tag of a string in field 1 is a line break, with which text rarely starts.
    const bool hasLineBreak = std::ranges::any_of(values, [](const WireField& value) {
        return base::asText(value.content).starts_with('\n');
    });
    if (!areText || hasLineBreak) {
        if (std::optional<GuessedType> message = guessMessageType(values, depth + 1, projection)) {
            return *std::move(message);
        }
    }
    return {.kind = areText ? FieldKind::String : FieldKind::Bytes};
}

GuessedType guessFieldType(std::span<const WireField> values, int depth, Projection projection) {
    GuessedType type;
    switch (values.front().wireType) {
        case WireType::Varint:
            type.kind = std::ranges::any_of(values, resemblesUnsigned) ? FieldKind::UInt64
                                                                       : FieldKind::Int64;
            break;
        case WireType::Fixed64:
            type.kind = areFloats(values) ? FieldKind::Double : FieldKind::Fixed64;
            break;
        case WireType::Fixed32:
            type.kind = areFloats(values) ? FieldKind::Float : FieldKind::Fixed32;
            break;
        case WireType::LengthDelimited:
            type = guessContentType(values, depth, projection);
            break;
    }
    type.field = identifyField(values.front());
    return type;
}

void addGuessedValues(json::Value& message, std::string key, std::span<const WireField> values,
                      const GuessedType& type, PayloadForm form);

json::Value convertGuessedMessage(base::BytesView bytes, const GuessedType& type,
                                  PayloadForm form) {
    WireFields fields;
    splitFields(bytes, kMaxGuessedFieldNumber, fields);
    json::Value message{json::Type::Object};
    message.children.reserve(type.fields.size());
    for (auto start = fields.begin(); start != fields.end();) {
        const FieldIdentity field = identifyField(*start);
        const auto end = std::find_if(start, fields.end(), [field](const WireField& next) {
            return identifyField(next) != field;
        });
        const auto known = std::ranges::lower_bound(type.fields, field, {}, &GuessedType::field);
        if (known != type.fields.end() && known->field == field) {
            addGuessedValues(message, std::to_string(field.first), {start, end}, *known, form);
        }
        start = end;
    }
    return message;
}

json::Value convertGuessedValue(const WireField& value, const GuessedType& type, PayloadForm form) {
    if (const NumberCodec* codec = findNumberCodec(type.kind)) {
        return *codec->format(value.bits);
    }
    if (type.kind == FieldKind::String) {
        return json::makeString(base::asText(value.content));
    }
    if (type.kind == FieldKind::Bytes) {
        return form == PayloadForm::Typed ? makeBytesCall(kBytesCall, value.content)
                                          : json::makeString(base::toHex(value.content));
    }
    if (!type.isDelimited) {
        return convertGuessedMessage(value.content, type, form);
    }
    json::Value array{json::Type::Array};
    for (base::BytesView rest = value.content; !rest.empty();) {
        array.children.push_back(convertGuessedMessage(*takeWithLength(rest), type, form));
    }
    return array;
}

std::string_view nameGuessedType(const GuessedType& type, PayloadForm form) {
    if (type.isDelimited) {
        return "delimited";
    }
    if (type.kind == FieldKind::Bytes && form == PayloadForm::Outer) {
        return "bytes";
    }
    const WireType wireType = type.field.second;
    const bool isFixed = wireType == WireType::Fixed64 || wireType == WireType::Fixed32;
    return isFixed ? findNumberCodec(type.kind)->name : "";
}

void addGuessedValues(json::Value& message, std::string key, std::span<const WireField> values,
                      const GuessedType& type, PayloadForm form) {
    if (const std::string_view name = nameGuessedType(type, form); !name.empty()) {
        key.append(":").append(name);
    }
    if (values.size() == 1 || type.isDelimited) {
        for (const WireField& value : values) {
            message.add(key, convertGuessedValue(value, type, form));
        }
        return;
    }
    json::Value array{json::Type::Array};
    array.children.reserve(values.size());
    for (const WireField& value : values) {
        array.children.push_back(convertGuessedValue(value, type, form));
    }
    message.add(std::move(key), std::move(array));
}

}  // namespace

std::uint32_t readFieldNumber(const FieldPath::Step& step) {
    std::uint32_t number = 0;
    const char* end = step.text.data() + step.text.size();
    return std::from_chars(step.text.data(), end, number).ptr == end ? number : 0;
}

std::vector<json::Value> guessMessages(std::span<const base::BytesView> payloads, PayloadForm form,
                                       Projection projection) {
    WireFields values;
    for (const base::BytesView payload : payloads) {
        values.push_back({.content = payload});
    }
    std::vector<json::Value> messages;
    if (const std::optional<GuessedType> type = guessMessageType(values, /*depth=*/0, projection)) {
        for (const WireField& value : values) {
            messages.push_back(convertGuessedValue(value, *type, form));
        }
    }
    return messages;
}

void addGuessedField(json::Value& message, std::string_view name,
                     std::span<const WireField> repetitions, PayloadForm form) {
    addGuessedValues(message, std::string(name), repetitions,
                     guessFieldType(repetitions, /*depth=*/0, {}), form);
}

}  // namespace swimscope::payload
