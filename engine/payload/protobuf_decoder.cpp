#include <algorithm>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "engine/payload/limits.h"
#include "engine/payload/protobuf_guess.h"
#include "engine/payload/protobuf_json.h"
#include "engine/payload/protobuf_scalars.h"

namespace swimscope::payload {

namespace {

/// Consecutive values of one field with one wire type.
using Repetitions = std::span<const WireField>;

/// The default limit of Go's and Google's parsers is higher, but each level also nests the text.
constexpr int kMaxNamedDepth = 100;

/// Returns true if a later field of the same oneof replaces `field`.
bool isReplacedInOneof(const MessageType& type, const SchemaField& field, Repetitions later) {
    return field.oneof && std::ranges::any_of(type.fields, [&](const SchemaField& other) {
               return &other != &field && other.oneof == field.oneof &&
                      std::ranges::contains(later, other.number, &WireField::number);
           });
}

std::int64_t readSelector(const SchemaField& selector, Repetitions siblings) {
    std::int64_t number = selector.defaultNumber();
    for (const WireField& sibling : siblings) {
        if (sibling.number == selector.number) {
            number = static_cast<std::int64_t>(sibling.bits);
        }
    }
    return number;
}

/// The content types of the bytes fields in one message.
class VariantSelector {
public:
    explicit VariantSelector(Repetitions siblings) : m_siblings(siblings) {}

    const SchemaField* select(const SchemaField& field) {
        const auto variant = std::ranges::find_if(field.variants, [this](const SchemaField& each) {
            return read(*each.selector) == each.selected;
        });
        return variant != field.variants.end() ? &*variant : &field;
    }

    /// Returns the role of a bytes field. It has a condition if the message has exactly one enum,
    /// which then often states the type of the content.
    std::string nameRole(const MessageType& owner, const SchemaField& field) {
        const auto isEnum = [](const SchemaField& other) {
            return other.enumeration != nullptr && !other.isRepeated;
        };
        if (std::ranges::count_if(owner.fields, isEnum) != 1) {
            return owner.name + '.' + field.name;
        }
        const SchemaField& selector = *std::ranges::find_if(owner.fields, isEnum);
        const std::string* name = selector.enumeration->findName(read(selector));
        return owner.name + '[' + selector.name + '=' +
               (name != nullptr ? *name : std::to_string(read(selector))) + "]." + field.name;
    }

private:
    std::int64_t read(const SchemaField& selector) {
        const auto [entry, isNew] = m_numbers.try_emplace(selector.number);
        if (isNew) {
            entry->second = readSelector(selector, m_siblings);
        }
        return entry->second;
    }

    const Repetitions m_siblings;
    /// Keeps the time linear for a payload that alternates between fields.
    std::map<std::uint32_t, std::int64_t> m_numbers;
};

bool hasPlainString(const json::Value& value) {
    return value.type == json::Type::String ||
           (value.type == json::Type::Array && std::ranges::any_of(value.children, hasPlainString));
}

bool isPlainMapEntry(const json::Value& entry) {
    const std::vector<json::Value>& parts = entry.children;
    const bool startsWithKey = !parts.empty() && parts[0].key == "key" && parts[0].children.empty();
    if (!startsWithKey || parts.size() > 2) {
        return false;
    }
    return parts.size() == 1 || (parts[1].key == "value" && parts[1].type != json::Type::Array);
}

void convertToMap(json::Value& entries, PayloadForm form) {
    entries.type = json::Type::Object;
    for (json::Value& entry : entries.children) {
        json::Value key = std::move(entry.children.front());
        json::Value value =
            entry.children.size() == 2 ? std::move(entry.children[1]) : json::Value();
        value.key = std::move(key.text);
        value.hasLiteralKey = key.type != json::Type::String && form == PayloadForm::Typed;
        entry = std::move(value);
    }
}

/// The one field of a message that a projection selects.
struct ProjectedField {
    /// 0 if the message has no such field.
    std::uint32_t number = 0;
    Projection inner{};
};

/// Returns nullopt if all fields are needed.
std::optional<ProjectedField> findProjectedField(const MessageType& type, Projection projection) {
    if (!projection.selectsOneField()) {
        return std::nullopt;
    }
    const SchemaField* field = type.findField(projection.steps.front().text);
    const std::uint32_t number =
        field != nullptr ? field->number : readFieldNumber(projection.steps.front());
    field = type.findField(number);
    // A sibling selects the variant.
    if (field != nullptr && !field->variants.empty()) {
        return std::nullopt;
    }
    // The next step of a map is a key.
    const bool isMap = field != nullptr && field->isMap();
    return ProjectedField{number, isMap ? Projection() : projection.enter()};
}

/// Each function returns false if the type does not fit.
class NamedDecoder {
public:
    NamedDecoder(PayloadForm form, std::vector<BytesField>* bytesFields)
        : m_form(form), m_bytesFields(bytesFields) {}

    std::size_t explainedBytes() const { return m_explained; }

    /// Unlike a nested message, a payload must have a known field.
    bool decodePayload(base::BytesView bytes, const MessageType& type, int depth, json::Value& out,
                       Projection projection = {}) {
        const std::size_t before = m_explained;
        if (decodeMessage(bytes, type, depth, out, projection) &&
            (bytes.empty() || m_explained > before)) {
            return true;
        }
        m_explained = before;
        return false;
    }

private:
    bool decodeMessage(base::BytesView bytes, const MessageType& type, int depth, json::Value& out,
                       Projection projection) {
        WireFields fields;
        if (depth > kMaxNamedDepth || !splitFields(bytes, kMaxFieldNumber, fields)) {
            return false;
        }
        out.type = json::Type::Object;
        const std::optional<ProjectedField> only = findProjectedField(type, projection);
        out.children.reserve(only ? 0 : std::min(type.fields.size(), fields.size()));
        VariantSelector variants(fields);
        for (Repetitions rest = fields; !rest.empty();) {
            const WireField& first = rest.front();
            const auto end = std::ranges::find_if(rest, [&first](const WireField& next) {
                return next.number != first.number || next.wireType != first.wireType;
            });
            const Repetitions values(rest.begin(), end);
            rest = rest.subspan(values.size());
            const SchemaField* field = type.findField(first.number);
            if (field != nullptr && !acceptsWireType(*field, first.wireType)) {
                return false;
            }
            const bool isNamed =
                field != nullptr &&
                !isReplacedInOneof(type, *field,
                                   rest.first(std::min(rest.size(), kMaxOneofLookahead)));
            if (only && first.number != only->number) {
                if (isNamed && !checkField(*field, values, depth)) {
                    return false;
                }
                continue;
            }
            if (!isNamed) {
                addGuessedField(out, std::to_string(first.number), values, m_form);
                continue;
            }
            if (field->kind == FieldKind::Bytes && m_bytesFields != nullptr) {
                listBytesField(variants.nameRole(type, *field), first.content);
            }
            if (!addField(out, *variants.select(*field), values, depth,
                          only ? only->inner : Projection())) {
                return false;
            }
        }
        return true;
    }

    static bool acceptsWireType(const SchemaField& field, WireType wireType) {
        const NumberCodec* codec = findNumberCodec(field.kind);
        if (wireType == WireType::LengthDelimited) {
            return codec == nullptr || field.isRepeated;
        }
        if (field.kind == FieldKind::Missing) {
            return wireType == WireType::Varint;
        }
        return codec != nullptr && codec->wireType == wireType;
    }

    /// Like addField(), for a field outside the projection.
    bool checkField(const SchemaField& field, Repetitions values, int depth) {
        static const FieldPath::Step kNoField;
        const NumberCodec* codec = findNumberCodec(field.kind);
        return std::ranges::all_of(values, [&](const WireField& value) {
            m_explained += value.size - value.content.size();
            if (field.kind == FieldKind::Message) {
                json::Value ignored;
                return decodeMessage(value.content, *field.message, depth + 1, ignored,
                                     {{&kNoField, 1}});
            }
            for (base::BytesView packed = value.content; codec != nullptr && !packed.empty();) {
                if (!takeWireNumber(packed, codec->wireType)) {
                    return false;
                }
            }
            return true;
        });
    }

    bool addField(json::Value& out, const SchemaField& field, Repetitions values, int depth,
                  Projection projection) {
        for (const WireField& value : values) {
            m_explained += value.size - value.content.size();
        }
        if (field.kind == FieldKind::Missing) {
            addGuessedField(out, field.name, values, m_form);
            // A message or an enum is never a string, so the encoder refuses one under that name.
            if (json::Value& added = out.children.back();
                added.key == field.name && hasPlainString(added)) {
                added.key = std::to_string(field.number);
            }
        } else if (field.kind == FieldKind::Message) {
            return addMessages(out, field, values, depth, projection);
        } else if (field.kind == FieldKind::String) {
            addStrings(out, field, values);
        } else if (field.kind == FieldKind::Bytes) {
            addBytes(out, field, values, depth);
        } else if (values.front().wireType == WireType::LengthDelimited) {
            return std::ranges::all_of(
                values, [&](const WireField& value) { return addPacked(out, field, value); });
        } else {
            addNumbers(out, field, values);
        }
        return true;
    }

    /// Adds an array for a repeated field, and otherwise one member per value. `convert` fills a
    /// value. If it returns false, nothing is added.
    template <typename Convert>
    static bool addValues(json::Value& out, const SchemaField& field, std::string_view suffix,
                          Repetitions values, const Convert& convert) {
        const std::size_t start = out.children.size();
        json::Value& parent = field.isRepeated ? out.children.emplace_back(json::Type::Array) : out;
        if (field.isRepeated) {
            parent.children.reserve(values.size());
        }
        const bool isConverted = std::ranges::all_of(values, [&](const WireField& value) {
            return convert(value, parent.children.emplace_back());
        });
        if (!isConverted) {
            out.children.resize(start);
        }
        for (json::Value& added : std::span(out.children).subspan(start)) {
            added.key.assign(field.name).append(suffix);
        }
        return isConverted;
    }

    static bool convertNumber(const SchemaField& field, std::uint64_t bits, json::Value& out) {
        const std::string* name = field.enumeration != nullptr
                                      ? field.enumeration->findName(static_cast<std::int64_t>(bits))
                                      : nullptr;
        std::optional<json::Value> value =
            name != nullptr ? json::makeString(*name) : findNumberCodec(field.kind)->format(bits);
        if (!value) {
            return false;
        }
        out = *std::move(value);
        return true;
    }

    static void addNumbers(json::Value& out, const SchemaField& field, Repetitions values) {
        const auto convert = [&field](const WireField& value, json::Value& number) {
            return convertNumber(field, value.bits, number);
        };
        if (addValues(out, field, field.isPacked ? ":unpacked" : "", values, convert)) {
            return;
        }
        static const std::map<WireType, std::string_view> kRawSuffixes{
            {WireType::Varint, ":varint"},
            {WireType::Fixed64, ":fixed64"},
            {WireType::Fixed32, ":fixed32"}};
        addValues(out, field, kRawSuffixes.at(values.front().wireType), values,
                  [](const WireField& value, json::Value& number) {
                      number = json::makeNumber(std::to_string(value.bits));
                      return true;
                  });
    }

    bool addPacked(json::Value& out, const SchemaField& field, const WireField& value) {
        json::Value array{json::Type::Array};
        bool isExact = !value.content.empty();
        for (base::BytesView rest = value.content; !rest.empty();) {
            const auto bits = takeWireNumber(rest, findNumberCodec(field.kind)->wireType);
            if (!bits) {
                return false;
            }
            if (!convertNumber(field, *bits, array.children.emplace_back())) {
                isExact = false;
            }
        }
        if (isExact) {
            m_explained += value.content.size();
            out.add(field.isPacked ? field.name : field.name + ":packed", std::move(array));
        } else {
            out.add(field.name + ":bytes", json::makeString(base::toHex(value.content)));
        }
        return true;
    }

    void addStrings(json::Value& out, const SchemaField& field, Repetitions values) {
        const auto convert = [this](const WireField& value, json::Value& text) {
            if (base::isPrintableUtf8(value.content)) {
                m_explained += value.content.size();
            } else if (findInvalidUtf8(base::asText(value.content)) != std::string_view::npos) {
                return false;
            }
            text.type = json::Type::String;
            text.text = base::asText(value.content);
            return true;
        };
        if (!addValues(out, field, "", values, convert)) {
            addOpaque(out, field, values);
        }
    }

    void addBytes(json::Value& out, const SchemaField& field, Repetitions values, int depth) {
        const auto convert = [&](const WireField& value, json::Value& message) {
            return decodePayload(value.content, *field.message, depth + 1, message);
        };
        if (field.message == nullptr || !addValues(out, field, "", values, convert)) {
            addOpaque(out, field, values);
        }
    }

    void addOpaque(json::Value& out, const SchemaField& field, Repetitions values) const {
        const bool isTyped = m_form == PayloadForm::Typed;
        addValues(out, field, isTyped ? "" : ":bytes", values,
                  [isTyped](const WireField& value, json::Value& bytes) {
                      bytes = isTyped ? makeBytesCall(kBytesCall, value.content)
                                      : json::makeString(base::toHex(value.content));
                      return true;
                  });
    }

    bool addMessages(json::Value& out, const SchemaField& field, Repetitions values, int depth,
                     Projection projection) {
        const auto convert = [&](const WireField& value, json::Value& message) {
            if (auto time = formatTimeMessage(*field.message, value.content, m_form)) {
                m_explained += value.content.size();
                message = *std::move(time);
                return true;
            }
            return decodeMessage(value.content, *field.message, depth + 1, message, projection);
        };
        if (!addValues(out, field, "", values, convert)) {
            return false;
        }
        json::Value& added = out.children.back();
        if (field.isMap() && std::ranges::all_of(added.children, isPlainMapEntry)) {
            convertToMap(added, m_form);
        }
        return true;
    }

    void listBytesField(std::string name, base::BytesView content) {
        if (!content.empty() && !std::ranges::contains(*m_bytesFields, name, &BytesField::name)) {
            m_bytesFields->push_back({std::move(name), content});
        }
    }

    /// Bounds the time for a payload that alternates between fields.
    static constexpr std::size_t kMaxOneofLookahead = 64;

    const PayloadForm m_form;
    std::vector<BytesField>* const m_bytesFields;
    std::size_t m_explained = 0;
};

json::Value readPackedVarints(const WireField& field) {
    json::Value array{json::Type::Array};
    base::BytesView rest = field.content;
    while (const std::optional<std::uint64_t> bits = takeWireNumber(rest, WireType::Varint)) {
        array.add({}, json::makeNumber(std::to_string(static_cast<std::int64_t>(*bits))));
    }
    return array;
}

json::Value readNestedMessages(const WireField& field) {
    return decodeProtobuf(field.content).value_or(json::Value());
}

template <FieldKind kKind>
json::Value readNumberField(const WireField& field) {
    return findNumberCodec(kKind)->format(field.bits).value_or(json::Value());
}

/// One way to read a field. It applies only if its result encodes to the same bytes.
struct FieldReading {
    std::string_view suffix;
    json::Value (*read)(const WireField& field);
};
constexpr FieldReading kFieldReadings[] = {
    {"", readNumberField<FieldKind::UInt64>},
    {"", readNumberField<FieldKind::Int64>},
    {":sint", readNumberField<FieldKind::SInt64>},
    {":fixed64", readNumberField<FieldKind::Fixed64>},
    {":fixed32", readNumberField<FieldKind::Fixed32>},
    {":double", readNumberField<FieldKind::Double>},
    {":float", readNumberField<FieldKind::Float>},
    {"", [](const WireField& field) { return json::makeString(base::asText(field.content)); }},
    {"", readNestedMessages},
    {":delimited", readNestedMessages},
    {":packed", readPackedVarints},
    {":bytes", [](const WireField& field) { return json::makeString(base::toHex(field.content)); }},
};

}  // namespace

std::optional<json::Value> decodeProtobuf(base::BytesView bytes, PayloadForm form,
                                          Projection projection) {
    if (bytes.empty() || bytes.size() > kMaxDecodedBytes) {
        return std::nullopt;
    }
    std::vector<json::Value> messages = guessMessages({&bytes, 1}, form, projection);
    return messages.empty() ? std::nullopt : std::optional(std::move(messages.front()));
}

std::optional<NamedMessage> decodeProtobuf(base::BytesView bytes, PayloadForm form,
                                           const MessageType& type,
                                           std::vector<BytesField>* bytesFields,
                                           Projection projection) {
    NamedDecoder decoder(form, bytesFields);
    NamedMessage message;
    if (bytes.size() > kMaxDecodedBytes ||
        !decoder.decodePayload(bytes, type, /*depth=*/0, message.value, projection)) {
        return std::nullopt;
    }
    message.explainedBytes = decoder.explainedBytes();
    return message;
}

std::vector<json::Value> listProtobufFieldReadings(base::BytesView bytes) {
    WireFields repetitions;
    std::vector<json::Value> readings;
    if (bytes.empty() || !splitFields(bytes, kMaxFieldNumber, repetitions)) {
        return readings;
    }
    for (const FieldReading& reading : kFieldReadings) {
        json::Value values{json::Type::Array};
        for (const WireField& repetition : repetitions) {
            values.add({}, reading.read(repetition));
        }
        json::Value message{json::Type::Object};
        message.add(std::to_string(repetitions.front().number).append(reading.suffix),
                    values.children.size() == 1 ? values.children.front() : values);
        // The text is what the user edits, and it cannot hold a string that is not valid UTF-8.
        const std::string text = json::write(message);
        const std::optional<json::Value> parsed = json::parse(text, kMaxJsonDepth);
        const bool isNew = !std::ranges::contains(readings, message.children.front());
        if (isNew && parsed && base::equal(encodeProtobuf(*parsed).bytes, bytes)) {
            readings.push_back(std::move(message.children.front()));
        }
    }
    return readings;
}

}  // namespace swimscope::payload
