#pragma once

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/node/app_protocols/display_tags.h"
#include "engine/node/app_protocols/event.h"

/// Encodes and decodes tags in node metadata, either as Serf's tag map or as plain "k=v k=v" text.
namespace swimscope::app_protocols {

/// The local node's tags, as configured by the user and as advertised to peers.
struct LocalTags {
    Tags configured;
    /// See AppOptions::swimscopeVersion.
    std::string swimscopeVersion;

    /// Returns the configured tags plus kSwimscopeTag, unless that tag is already set.
    Tags advertisedTags() const;
};

/// Returns true if `meta` starts with the marker of Serf's tag map.
bool isTagMap(base::BytesView meta);
/// Encodes tags in Serf's format: the byte 0xff followed by a msgpack map with sorted keys.
base::Bytes encodeTagMap(const Tags& tags);
/// Decodes Serf's tag map up to the first malformed entry, as Serf agents do. Returns no tags if
/// the 0xff marker is missing.
Tags decodeTagMap(base::BytesView meta);

/// Encodes tags as "k=v k=v", sorted by key. Fails if a key is empty or contains "=", or if a key
/// or value contains whitespace.
base::Result<base::Bytes> encodeTagText(const Tags& tags);
/// Decodes "k=v k=v" text. Returns no tags unless every token has that form.
Tags decodeTagText(base::BytesView meta);

/// Encodes tags as a JSON object or a msgpack map of strings. For any other format, returns the
/// result of encodeTagText().
base::Result<base::Bytes> encodeTags(const Tags& tags, PayloadFormat format);

}  // namespace swimscope::app_protocols
