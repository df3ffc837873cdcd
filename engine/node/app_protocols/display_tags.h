#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "engine/common/base/bytes.h"
#include "engine/common/base/phrase.h"
#include "engine/common/json/json.h"
#include "engine/node/app_protocols/event.h"
#include "engine/payload/schema.h"

namespace swimscope::app_protocols {

/// Maximum number of fields and maximum nesting depth of JSON or msgpack metadata.
inline constexpr std::size_t kMaxMetaFields = 64;
inline constexpr std::size_t kMaxMetaDepth = 8;
/// Maximum total size of the keys and values of those fields, which are stored for every node.
inline constexpr std::size_t kMaxMetaFieldBytes = 2048;

/// The encoding of a plain program's metadata or ack payload.
enum class PayloadFormat : std::uint8_t {
    Empty,
    TagText,  ///< "k=v k=v"
    Json,     ///< A JSON object
    Msgpack,  ///< A msgpack map
    Unknown,
};
/// Callable from any thread.
PayloadFormat detectPayloadFormat(base::BytesView payload);

/// Returns the tags by which a node is displayed, filtered and grouped: the fields of a JSON
/// object, a msgpack map or protobuf with a type in `schema`, or else readTags(). Nested keys are
/// joined with dots, and a value other than a string keeps its JSON form. Metadata that is
/// malformed or exceeds kMaxMetaBytes or one of the limits above has no fields. Callable from any
/// thread.
///
/// The diagnosis uses readTags(), because a field such as `role` has no meaning to Serf or Consul.
Tags readDisplayTags(base::BytesView meta, const payload::SchemaRef& schema = {});

/// Converts a JSON or msgpack container to compact JSON with sorted keys, so that equal values have
/// equal text. A type byte is skipped. Returns nullopt for other input and above
/// payload::kMaxDecodedBytes. Callable from any thread.
std::optional<std::string> toCanonicalJson(base::BytesView bytes);

/// Returns payload::previewPayload() of a node's metadata, or an empty line if `meta` only encodes
/// an empty set of tags: Serf's empty tag map, or Swimscope's JSON object without fields.
base::Phrase previewMeta(base::BytesView meta, std::size_t maxChars,
                         const payload::SchemaRef& schema = {});

}  // namespace swimscope::app_protocols
