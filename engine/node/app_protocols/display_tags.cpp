#include "engine/node/app_protocols/display_tags.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "engine/common/json/json.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/json_marker.h"
#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/tags.h"
#include "engine/payload/comparison.h"
#include "engine/payload/field_values.h"
#include "engine/payload/payload.h"
#include "engine/payload/protobuf_scalars.h"

namespace swimscope::app_protocols {

namespace {

constexpr std::size_t kMaxCanonicalDepth = 32;

void flattenObject(const json::Value& object, const std::string& prefix, Tags& fields) {
    for (const json::Value& member : object.children) {
        if (member.type == json::Type::Object) {
            flattenObject(member, prefix + member.key + '.', fields);
        } else if (member.type == json::Type::String) {
            fields[prefix + member.key] = member.text;
        } else {
            fields[prefix + member.key] = json::write(member);
        }
    }
}

std::size_t measureFields(const Tags& fields) {
    std::size_t bytes = 0;
    for (const auto& [key, value] : fields) {
        bytes += key.size() + value.size();
    }
    return bytes;
}

/// Adds the numbers, Booleans and enums that protobuf omits because they are zero.
void addDefaultFields(const payload::DecodedPayload& payload, Tags& fields) {
    for (const payload::SchemaField& field : payload.type->fields) {
        const bool hasRoom =
            fields.size() < kMaxMetaFields && measureFields(fields) < kMaxMetaFieldBytes / 2;
        const bool isNumeric = payload::findNumberCodec(field.kind) != nullptr && !field.isRepeated;
        if (!hasRoom || !isNumeric || fields.contains(field.name)) {
            continue;
        }
        const payload::FieldValues values =
            payload::readField(payload, {.steps = {{.text = field.name}}});
        if (!values.empty()) {
            fields[field.name] = values.front().text;
        }
    }
}

std::size_t measureDepth(const json::Value& value) {
    std::size_t depth = 0;
    for (const json::Value& child : value.children) {
        depth = std::max(depth, measureDepth(child));
    }
    const bool isContainer = value.type == json::Type::Object || value.type == json::Type::Array;
    return isContainer ? depth + 1 : 0;
}

/// Returns true for JSON, msgpack or gob with at most `maxDepth` levels. Protobuf has names
/// only with a schema.
bool hasNamedFields(const payload::DecodedPayload& payload, std::size_t maxDepth) {
    const bool hasNames =
        payload.format != payload::DecodedPayload::Format::Protobuf || payload.type != nullptr;
    return payload.isStructured() && hasNames && measureDepth(payload.value) <= maxDepth;
}

void canonicalize(json::Value& value) {
    if (value.type == json::Type::Number) {
        value.text = payload::normalizeNumber(value.text);
    } else if (value.type == json::Type::Object) {
        std::ranges::stable_sort(value.children, {}, &json::Value::key);
    }
    for (json::Value& child : value.children) {
        canonicalize(child);
    }
}

}  // namespace

PayloadFormat detectPayloadFormat(base::BytesView payload) {
    if (payload.empty()) {
        return PayloadFormat::Empty;
    }
    const payload::DecodedPayload decoded = payload::decodePayload(payload);
    // The local node cannot write gob without a sample.
    const bool canBeWritten =
        !decoded.isGuess() && decoded.format != payload::DecodedPayload::Format::Gob;
    if (canBeWritten && hasNamedFields(decoded, kMaxMetaDepth) &&
        decoded.value.type == json::Type::Object) {
        return decoded.format == payload::DecodedPayload::Format::Json ? PayloadFormat::Json
                                                                       : PayloadFormat::Msgpack;
    }
    return decodeTagText(payload).empty() ? PayloadFormat::Unknown : PayloadFormat::TagText;
}

std::optional<std::string> toCanonicalJson(base::BytesView bytes) {
    payload::DecodedPayload payload = payload::decodePayload(bytes);
    if (!hasNamedFields(payload, kMaxCanonicalDepth)) {
        return std::nullopt;
    }
    canonicalize(payload.value);
    return json::write(payload.value);
}

Tags readDisplayTags(base::BytesView meta, const payload::SchemaRef& schema) {
    if (meta.size() <= kMaxMetaBytes && !isTagMap(meta)) {
        // Fields take precedence, because JSON that contains "=" can also be valid tag text.
        const payload::DecodedPayload payload = payload::decodePayload(
            meta, payload::PayloadForm::Outer, {schema, payload::PayloadRole::Meta});
        Tags fields;
        if (payload.value.type == json::Type::Object && hasNamedFields(payload, kMaxMetaDepth)) {
            flattenObject(payload.value, "", fields);
        }
        if (payload.type != nullptr && !fields.empty()) {
            addDefaultFields(payload, fields);
        }
        if (!fields.empty() && fields.size() <= kMaxMetaFields &&
            measureFields(fields) <= kMaxMetaFieldBytes) {
            return fields;
        }
    }
    return readTags(meta);
}

base::Phrase previewMeta(base::BytesView meta, std::size_t maxChars,
                         const payload::SchemaRef& schema) {
    if (isBareJsonMarker(base::asText(meta))) {
        return {};
    }
    return payload::previewPayload(displayableMeta(meta), maxChars,
                                   {schema, payload::PayloadRole::Meta});
}

}  // namespace swimscope::app_protocols
