#include "engine/payload/type_suggestions.h"

#include <algorithm>
#include <span>
#include <utility>

#include "engine/payload/payload.h"
#include "engine/payload/protobuf_json.h"
#include "engine/payload/protobuf_scalars.h"

namespace swimscope::payload {

namespace {

/// Beyond these limits, a nested message is null.
constexpr std::size_t kMaxNewMessageDepth = 4;
constexpr std::size_t kMaxNewMessageFields = 300;

void addFittingTypes(const std::string& role, base::BytesView content,
                     std::span<const MessageType* const> types, std::vector<TypeSuggestion>& out) {
    for (const MessageType* type : types) {
        const auto message = decodeProtobuf(content, PayloadForm::Outer, *type);
        if (message && !content.empty()) {
            out.push_back({role, type, content, message->explainedBytes});
        }
    }
}

/// Of two types that explain as much, the one with fewer absent fields is the closer fit.
void rankSuggestions(std::span<TypeSuggestion> suggestions) {
    std::ranges::stable_sort(suggestions, [](const TypeSuggestion& a, const TypeSuggestion& b) {
        return std::pair(b.explainedBytes, a.type->fields.size()) <
               std::pair(a.explainedBytes, b.type->fields.size());
    });
}

class NewMessageBuilder {
public:
    json::Value makeMessage(const MessageType& type) {
        m_enclosing.push_back(&type);
        json::Value message{json::Type::Object};
        for (const SchemaField& field : type.fields) {
            ++m_fieldCount;
            message.add(field.name, makeField(field));
        }
        m_enclosing.pop_back();
        return message;
    }

private:
    json::Value makeField(const SchemaField& field) {
        if (field.isMap()) {
            return {json::Type::Object};
        }
        json::Value value = makeValue(field);
        if (!field.isRepeated) {
            return value;
        }
        json::Value array{json::Type::Array};
        if (value.type == json::Type::Object) {
            array.children.push_back(std::move(value));
        }
        return array;
    }

    json::Value makeValue(const SchemaField& field) {
        if (field.enumeration != nullptr) {
            return json::makeString(field.enumeration->values.front().first);
        }
        if (const NumberCodec* codec = findNumberCodec(field.kind)) {
            return *codec->format(0);
        }
        if (field.message == nullptr) {
            return field.kind == FieldKind::Missing ? json::Value() : json::makeString("");
        }
        if (field.message->kind == MessageType::Kind::Timestamp) {
            return {json::Type::Call, std::string(kNowCall)};
        }
        if (field.message->kind == MessageType::Kind::Duration) {
            return json::makeString("0s");
        }
        const bool isTooLarge =
            m_enclosing.size() >= kMaxNewMessageDepth || m_fieldCount > kMaxNewMessageFields;
        if (isTooLarge || std::ranges::contains(m_enclosing, field.message)) {
            return {};
        }
        return makeMessage(*field.message);
    }

    std::vector<const MessageType*> m_enclosing;
    std::size_t m_fieldCount = 0;
};

}  // namespace

std::vector<TypeSuggestion> suggestTypes(base::BytesView bytes, const PayloadSchema& schema) {
    std::vector<TypeSuggestion> suggestions;
    if (!schema.schema || bytes.empty()) {
        return suggestions;
    }
    const std::vector<const MessageType*> types = schema.schema->listTypes();
    addFittingTypes(PayloadTarget{schema.role}.toString(), bytes, types, suggestions);
    addFittingTypes(PayloadTarget{schema.role, bytes.front()}.toString(), bytes.subspan(1), types,
                    suggestions);
    rankSuggestions(suggestions);

    const DecodedPayload assigned = decodePayload(bytes, PayloadForm::Outer, schema);
    std::vector<BytesField> fields;
    if (assigned.type != nullptr) {
        decodeProtobuf(bytes.subspan(assigned.typeByte ? 1 : 0), PayloadForm::Outer, *assigned.type,
                       &fields);
    }
    for (const BytesField& field : fields) {
        const std::size_t start = suggestions.size();
        addFittingTypes(field.name, field.content, types, suggestions);
        rankSuggestions(std::span(suggestions).subspan(start));
    }
    return suggestions;
}

std::string formatNewMessage(const MessageType& type, std::optional<std::uint8_t> typeByte) {
    json::Value call = json::makeCall("protobuf", json::makeString(type.name));
    call.add({}, NewMessageBuilder().makeMessage(type));
    return json::write(wrapInTypeByteCall(typeByte, std::move(call)), json::Layout::Indented);
}

}  // namespace swimscope::payload
