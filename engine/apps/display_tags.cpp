#include "engine/apps/display_tags.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "engine/apps/app_protocol.h"
#include "engine/apps/limits.h"
#include "engine/apps/msgpack_json.h"
#include "engine/apps/tags.h"
#include "engine/json/json.h"
#include "engine/wire/checksum.h"

namespace swimscope::apps {

namespace {

constexpr std::size_t kMaxCanonicalDepth = 32;

/// Gives "1.0" and "1e0" the form "1". A number that a double might round stays unchanged.
std::string normalizeNumber(std::string_view word) {
    constexpr std::size_t kExactDigits = 15;
    const char* end = word.data() + word.size();
    double number = 0;
    const auto parsed = std::from_chars(word.data(), end, number);
    if (word.size() > kExactDigits || parsed.ec != std::errc() || parsed.ptr != end) {
        return std::string(word);
    }
    char text[32];
    return {
        text,
        std::to_chars(text, std::end(text), number, std::chars_format::general, kExactDigits).ptr};
}

/// Sorts the keys and normalizes the numbers.
void canonicalize(json::Value& value) {
    if (value.type == json::Type::Number) {
        value.text = normalizeNumber(value.text);
    } else if (value.type == json::Type::Object) {
        std::ranges::stable_sort(value.children, {}, &json::Value::key);
    }
    for (json::Value& child : value.children) {
        canonicalize(child);
    }
}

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

/// Returns a null value unless `bytes` is JSON or a msgpack container within the limits.
json::Value parseJsonOrMsgpack(base::BytesView bytes, std::size_t maxDepth) {
    const std::optional<std::string> converted = msgpackToJson(bytes);
    const std::string_view text = converted ? std::string_view(*converted) : base::asText(bytes);
    return json::parse(text, maxDepth).value_or(json::Value{});
}

}  // namespace

PayloadFormat detectPayloadFormat(base::BytesView payload) {
    if (payload.empty()) {
        return PayloadFormat::Empty;
    }
    if (const auto value = json::parse(base::asText(payload), kMaxMetaDepth);
        value && value->type == json::Type::Object) {
        return PayloadFormat::Json;
    }
    if (const auto converted = msgpackToJson(payload); converted && converted->starts_with('{')) {
        return PayloadFormat::Msgpack;
    }
    return decodeTagText(payload).empty() ? PayloadFormat::Unknown : PayloadFormat::TagText;
}

std::optional<std::string> toCanonicalJson(base::BytesView bytes) {
    if (bytes.size() > kMaxDecodedBytes) {
        return std::nullopt;
    }
    json::Value value = parseJsonOrMsgpack(bytes, kMaxCanonicalDepth);
    if (value.type != json::Type::Object && value.type != json::Type::Array) {
        return std::nullopt;
    }
    canonicalize(value);
    return json::write(value);
}

std::uint32_t digestByValue(base::BytesView bytes) {
    const std::optional<std::string> json = toCanonicalJson(bytes);
    return wire::crc32(json ? base::asBytes(*json) : bytes);
}

Tags readDisplayTags(base::BytesView meta) {
    if (meta.size() <= kMaxMetaBytes) {
        // Fields take precedence, because JSON that contains "=" can also be valid tag text.
        const json::Value value = parseJsonOrMsgpack(meta, kMaxMetaDepth);
        Tags fields;
        if (value.type == json::Type::Object) {
            flattenObject(value, "", fields);
        }
        if (!fields.empty() && fields.size() <= kMaxMetaFields) {
            return fields;
        }
    }
    return readTags(meta);
}

}  // namespace swimscope::apps
