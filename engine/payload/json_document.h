#pragma once

#include <optional>

#include "engine/payload/encoded_value.h"
#include "engine/payload/notation.h"

/// JSON as a payload format. All functions accept untrusted input and are thread-safe.
namespace swimscope::payload {

/// Returns nullopt unless `bytes` is one object or array.
std::optional<json::Value> decodeJsonDocument(base::BytesView bytes, PayloadForm form);

/// Returns true if one byte precedes an opening bracket. The type bytes 9, 10, 13 and 32 are also
/// whitespace, which the tree of a document would lose.
bool hasByteBeforeJson(base::BytesView bytes);

/// Copies the whitespace and the unchanged values from `sample`, which can also be the notation of
/// `value` itself. Without a sample, the result is compact.
EncodedValue encodeJsonDocument(const json::Value& value, base::BytesView sample, PayloadForm form);

}  // namespace swimscope::payload
