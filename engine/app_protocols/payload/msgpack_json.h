#pragma once

#include <optional>
#include <string>

#include "engine/app_protocols/payload/encoded_value.h"
#include "engine/app_protocols/payload/field_notation.h"

namespace swimscope::app_protocols {

/// Converts a msgpack map or array to JSON for display, keeping the order of the keys.
/// Binary data and extension values become strings such as "0x7f000001", map keys become strings,
/// and infinite numbers and NaN become null. The result is at most eight times as long as the
/// input.
///
/// Returns nullopt if `bytes` is malformed, has trailing bytes, is longer than kMaxDecodedBytes, is
/// nested deeper than wire::kMaxMsgpackDepth or has a container as a map key. A top-level scalar is
/// rejected too, because almost any single byte is one. Callable from any thread.
std::optional<json::Value> decodeMsgpack(base::BytesView bytes, const FieldReader& fields = {});
/// Returns the result of decodeMsgpack() as compact text.
std::optional<std::string> msgpackToJson(base::BytesView bytes);

/// Encodes `value` in the forms that every version of hashicorp/go-msgpack decodes.
///
/// `sample` supplies the types that JSON cannot express, if decodeMsgpack() accepts it. A scalar
/// that the sample has under the same key keeps its bytes. Any other scalar gets a type of that
/// key: binary data, an extension, a float or a signed integer. An array element counts for the key
/// of its array. In an array as long as one of the sample, the position comes first. Fails for a
/// scalar that has two encodings in its place. `bytes(…)` is binary data, unless its place has only
/// strings.
EncodedValue encodeMsgpack(const json::Value& value, base::BytesView sample);

}  // namespace swimscope::app_protocols
