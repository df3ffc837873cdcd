#include "engine/payload/field_values.h"

#include <algorithm>
#include <span>
#include <utility>

#include "engine/common/base/natural_order.h"
#include "engine/common/base/redactor.h"
#include "engine/payload/payload_tree.h"
#include "engine/payload/protobuf_json.h"
#include "engine/payload/protobuf_scalars.h"

namespace swimscope::payload {

namespace {

using PathSteps = std::span<const FieldPath::Step>;

bool isProtobufCall(const json::Value& value) {
    return isCall(value, syntaxName(PayloadSource::Syntax::Protobuf));
}

/// Skips the calls around a value, as in `bytes(msgpack({…}))`.
const json::Value& findInnermostArgument(const json::Value& value) {
    const json::Value* inner = &value;
    while (inner->type == json::Type::Call && !inner->children.empty()) {
        inner = &inner->children.back();
    }
    return *inner;
}

FieldValue toFieldValue(const json::Value& value) {
    if (value.type == json::Type::String) {
        return {value.text};
    }
    if (value.type == json::Type::Number) {
        return {value.text, ExactNumber::parse(value.text)};
    }
    return {json::write(value)};
}

/// What is known about a value apart from its notation.
struct FieldContext {
    /// The format of the typed form. Null within a field that has been decoded further.
    const PayloadCodec* codec = nullptr;
    bool isProtobuf = false;
    /// The type of an object, and the field that has the value. Both can be null.
    const MessageType* type = nullptr;
    const SchemaField* field = nullptr;

    FieldContext enter(const SchemaField* inner) const {
        return {codec, isProtobuf, inner != nullptr ? inner->message : nullptr, inner};
    }
};

void collectValues(const json::Value& value, const FieldContext& context, PathSteps steps,
                   FieldValues& out);

void addLeafValue(const json::Value& value, const FieldContext& context, FieldValues& out) {
    FieldValue& added = out.emplace_back(toFieldValue(value));
    if (value.type != json::Type::String || context.field == nullptr) {
        return;
    }
    if (const EnumType* enumeration = context.field->enumeration) {
        const std::optional<std::int32_t> number = enumeration->findNumber(value.text);
        added.number = number ? ExactNumber::parse(std::to_string(*number)) : std::nullopt;
    } else if (context.type != nullptr && context.type->kind == MessageType::Kind::Duration) {
        added.number =
            ExactNumber::parse(std::string_view(value.text).substr(0, value.text.size() - 1));
    }
}

void addDefaultValue(const FieldContext& context, FieldValues& out) {
    const SchemaField& field = *context.field;
    if (field.enumeration != nullptr) {
        addLeafValue(json::makeString(field.enumeration->values.front().first), context, out);
    } else if (const NumberCodec* codec = findNumberCodec(field.kind)) {
        addLeafValue(*codec->format(0), context, out);
    } else if (field.kind == FieldKind::String || field.kind == FieldKind::Bytes) {
        out.emplace_back();
    }
}

const SchemaField* findFieldByNameOrNumber(const MessageType& type, std::string_view key) {
    if (const SchemaField* field = type.findField(key)) {
        return field;
    }
    const std::optional<std::int64_t> number = json::makeNumber(std::string(key)).toInteger();
    return number ? type.findField(static_cast<std::uint64_t>(*number)) : nullptr;
}

void collectMapValues(const json::Value& map, const FieldContext& context, PathSteps steps,
                      FieldValues& out) {
    const FieldContext inner = context.enter(&context.type->fields.back());
    for (const json::Value& entry : map.children) {
        if (entry.key != steps.front().text) {
            continue;
        }
        if (entry.type != json::Type::Null) {
            collectValues(entry, inner, steps.subspan(1), out);
        } else if (steps.size() == 1) {
            addDefaultValue(inner, out);
        }
    }
}

void collectMembers(const json::Value& object, const FieldContext& context, PathSteps steps,
                    FieldValues& out) {
    const std::string& key = steps.front().text;
    const SchemaField* field =
        context.type != nullptr ? findFieldByNameOrNumber(*context.type, key) : nullptr;
    const std::string_view name = field != nullptr ? field->name : key;
    const FieldContext inner =
        context.enter(field != nullptr ? &field->selectVariant(object) : nullptr);
    bool isPresent = false;
    for (const json::Value& member : object.children) {
        if (member.key == name || (context.isProtobuf && removeFieldType(member.key) == name)) {
            isPresent = true;
            collectValues(member, inner, steps.subspan(1), out);
        }
    }
    const bool hasDefault = field != nullptr && !field->hasPresence && !field->isRepeated;
    if (!isPresent && hasDefault && steps.size() == 1) {
        addDefaultValue(inner, out);
    }
}

bool isSelected(const json::Value& entry, const FieldContext& context,
                const FieldPath::Step& step) {
    FieldValues values;
    collectValues(entry, context, step.selector, values);
    return std::ranges::contains(values, step.text, &FieldValue::text);
}

/// An array under a map field has whole entries, and an object has keys and values.
bool isMapObject(const FieldContext& context) {
    return context.field != nullptr && context.field->isMap();
}

void collectValues(const json::Value& value, const FieldContext& context, PathSteps steps,
                   FieldValues& out) {
    const bool hasContent = value.type == json::Type::String || value.type == json::Type::Call;
    if (hasContent && context.codec != nullptr) {
        FieldContext expanded = context;
        expanded.codec = nullptr;
        collectValues(expandField(*context.codec, value), expanded, steps, out);
    } else if (value.type == json::Type::Call && !value.children.empty()) {
        collectValues(value.children.back(), {.isProtobuf = isProtobufCall(value)}, steps, out);
    } else if (value.type == json::Type::Array) {
        FieldContext entries = context;
        if (isMapObject(context)) {
            entries.field = nullptr;
        }
        for (const json::Value& entry : value.children) {
            collectValues(entry, entries, steps, out);
        }
    } else if (steps.empty()) {
        addLeafValue(value, context, out);
    } else if (!steps.front().selector.empty()) {
        if (isSelected(value, context, steps.front())) {
            collectValues(value, context, steps.subspan(1), out);
        }
    } else if (isMapObject(context)) {
        collectMapValues(value, context, steps, out);
    } else {
        collectMembers(value, context, steps, out);
    }
}

/// Appends a selector for each scalar of `value` that is not in a list, outer ones first.
void listSelectors(const json::Value& value, bool isProtobuf, std::vector<FieldPath::Step> keys,
                   std::vector<std::pair<bool, FieldPath::Step>>& out) {
    constexpr std::size_t kMaxSelectorDepth = 4;
    constexpr std::size_t kMaxSelectors = 32;
    const json::Value& inner = findInnermostArgument(value);
    if (inner.type == json::Type::String || inner.type == json::Type::Number) {
        out.emplace_back(inner.type == json::Type::Number,
                         FieldPath::Step{inner.text, std::move(keys)});
        return;
    }
    if (inner.type != json::Type::Object || keys.size() == kMaxSelectorDepth) {
        return;
    }
    keys.emplace_back();
    for (const json::Value& member : inner.children) {
        keys.back().text = isProtobuf ? removeFieldType(member.key) : member.key;
        if (out.size() < kMaxSelectors) {
            listSelectors(member, isProtobuf, keys, out);
        }
    }
}

/// Returns a selector that matches only `entry`. Text is more often a key than a number is.
std::optional<FieldPath::Step> chooseSelector(const json::Value& list, const json::Value& entry,
                                              bool isProtobuf) {
    std::vector<std::pair<bool, FieldPath::Step>> candidates;
    listSelectors(entry, isProtobuf, {}, candidates);
    std::ranges::stable_sort(candidates, {}, [](const auto& candidate) {
        return std::pair(candidate.first, candidate.second.selector.size());
    });
    for (const auto& [isNumber, step] : candidates) {
        const auto matches = [&](const json::Value& other) {
            return isSelected(other, {.isProtobuf = isProtobuf}, step);
        };
        if (!step.selector.empty() && std::ranges::count_if(list.children, matches) == 1) {
            return step;
        }
    }
    return std::nullopt;
}

}  // namespace

FieldValues readField(const DecodedPayload& typed, const FieldPath& path) {
    FieldValues values;
    if (typed.isStructured()) {
        const bool isProtobuf = typed.format == DecodedPayload::Format::Protobuf;
        collectValues(typed.value, {findPayloadCodec(typed.format), isProtobuf, typed.type},
                      path.steps, values);
    }
    return values;
}

std::string formatFieldValues(const FieldValues& values, std::size_t maxChars) {
    std::string text;
    for (const FieldValue& value : values) {
        if (text.size() > maxChars) {
            break;
        }
        text += (&value == &values.front() ? "" : ", ") + value.text;
    }
    return base::printable(base::truncateText(base::maskKnownKeys(text), maxChars));
}

std::weak_ordering compareFieldValues(const FieldValues& a, const FieldValues& b) {
    if (a.empty() || b.empty()) {
        return !a.empty() <=> !b.empty();
    }
    const FieldValue& first = a.front();
    const FieldValue& second = b.front();
    if (first.number && second.number) {
        return *first.number <=> *second.number;
    }
    if (first.number || second.number) {
        return !first.number <=> !second.number;
    }
    return base::compareNatural(first.text, second.text) <=> 0;
}

std::optional<LocatedField> locateField(std::string_view text, std::size_t offset) {
    const ParsedNotation parsed = parseNotation(text);
    if (!parsed.value) {
        return std::nullopt;
    }
    LocatedField located;
    const json::Value* value = &*parsed.value;
    const ValueSpan* span = &parsed.span;
    bool isProtobuf = false;
    while (!value->children.empty()) {
        std::size_t index = value->children.size() - 1;
        if (value->type == json::Type::Call) {
            isProtobuf = isProtobufCall(*value);
        } else {
            const auto child =
                std::ranges::find_if(span->children, [offset](const ValueSpan& each) {
                    return each.keyBegin <= offset && offset < each.end;
                });
            if (child == span->children.end()) {
                break;
            }
            index = static_cast<std::size_t>(child - span->children.begin());
        }
        const json::Value& child = value->children[index];
        if (value->type == json::Type::Object) {
            const FieldPath::Step step{
                std::string(isProtobuf ? removeFieldType(child.key) : child.key)};
            located.path.steps.push_back(step);
            located.keyedPath.steps.push_back(step);
        } else if (value->type == json::Type::Array) {
            if (std::optional<FieldPath::Step> step = chooseSelector(*value, child, isProtobuf)) {
                located.keyedPath.steps.push_back(*std::move(step));
            }
        }
        value = &child;
        span = &span->children[index];
    }
    if (!isContainer(*value)) {
        located.value = toFieldValue(*value);
    }
    return located.path.steps.empty() ? std::nullopt : std::optional(std::move(located));
}

}  // namespace swimscope::payload
