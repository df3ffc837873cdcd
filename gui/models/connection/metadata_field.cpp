#include "gui/models/connection/metadata_field.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/json_marker.h"
#include "engine/node/app_protocols/tags.h"
#include "engine/payload/payload.h"
#include "engine/payload/payload_source.h"

namespace swimscope::gui {

namespace {

json::Value parseFieldLike(const json::Value& peerField, const std::string& text) {
    if (peerField.type == json::Type::String) {
        return json::makeString(text);
    }
    return json::parse(text, app_protocols::kMaxMetaDepth).value_or(json::makeString(text));
}

/// Follows `path` through `peer`, because a dot can also be part of a key.
void setJsonField(json::Value& object, const json::Value& peer, std::string_view path,
                  const std::string& text) {
    if (object.type != json::Type::Object) {
        object = {.type = json::Type::Object, .key = object.key};
    }
    for (const json::Value& peerField : peer.children) {
        const std::string& key = peerField.key;
        const bool isNested = peerField.type == json::Type::Object;
        const bool isOnPath = isNested ? path.starts_with(key + '.') : path == key;
        if (!isOnPath) {
            continue;
        }
        auto field = std::ranges::find(object.children, key, &json::Value::key);
        if (field == object.children.end()) {
            field = object.children.insert(field, json::Value{.key = key});
        }
        if (isNested) {
            setJsonField(*field, peerField, path.substr(key.size() + 1), text);
        } else {
            *field = parseFieldLike(peerField, text);
            field->key = key;
        }
        if (text.empty() && field->children.empty()) {
            object.children.erase(field);
        }
    }
}

}  // namespace

base::Bytes setMetadataField(base::BytesView meta, base::BytesView peerMeta, const std::string& key,
                             const std::string& text) {
    using Source = payload::PayloadSource;
    const payload::DecodedPayload peer = payload::decodePayload(peerMeta);
    const bool isTagMap = app_protocols::isTagMap(meta) || app_protocols::isTagMap(peerMeta);
    if (isTagMap || !peer.isStructured()) {
        app_protocols::Tags tags = app_protocols::readTags(meta);
        tags[key] = text;
        if (text.empty()) {
            tags.erase(key);
        }
        if (isTagMap) {
            return app_protocols::encodeTagMap(tags);
        }
        const base::Result<base::Bytes> encoded = app_protocols::encodeTagText(tags);
        return encoded ? *encoded : base::toBytes(meta);
    }

    json::Value fields = payload::decodePayload(meta).value;
    setJsonField(fields, peer.value, key, text);
    // Only msgpack has values that JSON cannot represent.
    Source source = payload::toOuterSource(peerMeta).value_or(
        Source{.syntax = Source::Syntax::Msgpack, .typeByte = peer.typeByte});
    source.text = json::write(fields);
    if (source.syntax == Source::Syntax::Json) {
        // The whitespace of the sample would replace the marker.
        source.sample.clear();
    }
    if (base::asText(meta).starts_with(app_protocols::kSwimscopeJsonPrefix)) {
        source.text.replace(0, 1, app_protocols::kSwimscopeJsonPrefix);
    }
    const auto encoded = payload::encodePayload(source);
    return encoded ? encoded->bytes : base::toBytes(meta);
}

}  // namespace swimscope::gui
