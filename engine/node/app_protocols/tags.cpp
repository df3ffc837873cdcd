#include "engine/node/app_protocols/tags.h"

#include "engine/common/base/text_list.h"
#include "engine/common/msgpack/unpacker.h"
#include "engine/common/msgpack/writer.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/json_marker.h"
#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/member_role.h"
#include "engine/payload/msgpack_json.h"

namespace swimscope::app_protocols {

namespace {

constexpr std::uint8_t kTagMark = 0xff;

bool hasWhitespace(std::string_view text) {
    return text.find_first_of(" \t\r\n") != std::string_view::npos;
}

}  // namespace

Tags LocalTags::advertisedTags() const {
    Tags tags = configured;
    if (!swimscopeVersion.empty()) {
        tags.emplace(kSwimscopeTag, swimscopeVersion);
    }
    return tags;
}

bool isTagMap(base::BytesView meta) {
    return !meta.empty() && meta[0] == kTagMark;
}

base::Bytes encodeTagMap(const Tags& tags) {
    base::Bytes out{kTagMark};
    msgpack::Writer writer(out);
    writer.writeMapHeader(tags.size());
    for (const auto& [key, value] : tags) {
        writer.writeString(key);
        writer.writeString(value);
    }
    return out;
}

Tags decodeTagMap(base::BytesView meta) {
    Tags tags;
    if (!isTagMap(meta)) {
        return tags;
    }
    msgpack::Unpacker reader(meta.subspan(1));
    reader.readMap([&](std::string_view key) {
        std::string value;
        if (!reader.read(value)) {
            return false;
        }
        tags.insert_or_assign(std::string(key), std::move(value));
        return tags.size() < kMaxTags;
    });
    return tags;
}

base::Result<base::Bytes> encodeTagText(const Tags& tags) {
    std::string text;
    for (const auto& [key, value] : tags) {
        if (key.empty() || hasWhitespace(key) || key.contains('=')) {
            return base::Error{base::phrase(
                "Invalid tag name \"{0}\": must not be empty or contain whitespace or \"=\"", key)};
        }
        if (hasWhitespace(value)) {
            return base::Error{
                base::phrase("Invalid value for tag \"{0}\": must not contain whitespace", key)};
        }
        base::appendItem(text, " ", key + "=" + value);
    }
    return base::toBytes(std::string_view(text));
}

Tags decodeTagText(base::BytesView meta) {
    Tags tags;
    if (!base::isPrintableUtf8(meta)) {
        return tags;
    }
    std::string_view text = base::asText(meta);
    while (!text.empty()) {
        const std::size_t end = std::min(text.find(' '), text.size());
        const std::string_view word = text.substr(0, end);
        text.remove_prefix(std::min(end + 1, text.size()));
        const std::size_t equals = word.find('=');
        if (word.empty()) {
            continue;
        }
        if (equals == 0 || equals == std::string_view::npos || tags.size() >= kMaxTags) {
            return {};
        }
        tags.insert_or_assign(std::string(word.substr(0, equals)),
                              std::string(word.substr(equals + 1)));
    }
    return tags;
}

base::Result<base::Bytes> encodeTags(const Tags& tags, PayloadFormat format) {
    if (format != PayloadFormat::Json && format != PayloadFormat::Msgpack) {
        return encodeTagText(tags);
    }
    Tags fields = tags;
    const auto version = format == PayloadFormat::Json ? fields.extract(std::string(kSwimscopeTag))
                                                       : Tags::node_type();
    base::Bytes map = encodeTagMap(fields);
    map.erase(map.begin());
    if (format == PayloadFormat::Msgpack) {
        return map;
    }
    std::optional<std::string> json = payload::msgpackToJson(map);
    if (!json) {
        return base::Error{
            base::phrase("Tags too large: {0} bytes (maximum {1})", map.size(), kMaxMetaBytes)};
    }
    if (version && !version.mapped().empty()) {
        json->replace(0, 1, kSwimscopeJsonPrefix);
    }
    return base::toBytes(std::string_view(*json));
}

Tags readTags(base::BytesView meta) {
    return isTagMap(meta) ? decodeTagMap(meta) : decodeTagText(meta);
}

Tags readTagsAsSerf(base::BytesView meta) {
    return isTagMap(meta) ? decodeTagMap(meta) : Tags{{"role", std::string(base::asText(meta))}};
}

base::BytesView displayableMeta(base::BytesView meta) {
    static const base::Bytes none = encodeTagMap({});
    return base::equal(meta, none) ? base::BytesView() : meta;
}

}  // namespace swimscope::app_protocols
