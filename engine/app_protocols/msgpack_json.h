#pragma once

#include <optional>
#include <set>
#include <string>

#include "engine/base/bytes.h"
#include "engine/json/json.h"

namespace swimscope::app_protocols {

/// Converts a msgpack map or array to JSON for display, keeping the order of the keys.
/// Binary data and extension values become strings such as "0x7f000001", map keys become strings,
/// and infinite numbers and NaN become null. The result is at most eight times as long as the
/// input.
///
/// Returns nullopt if `bytes` is malformed, has trailing bytes, is longer than kMaxDecodedBytes, is
/// nested deeper than wire::kMaxMsgpackDepth or has a container as a map key. A top-level scalar is
/// rejected too, because almost any single byte is one. Callable from any thread.
std::optional<json::Value> decodeMsgpack(base::BytesView bytes);
/// Returns the result of decodeMsgpack() as compact text.
std::optional<std::string> msgpackToJson(base::BytesView bytes);

/// A msgpack value as JSON. A number with a fraction or an exponent is a float64.
struct MsgpackDocument {
    json::Value value;
    /// The map keys whose positive integers have a signed form. Go decodes such an integer into an
    /// interface as int64 instead of uint64. An array element counts for the key of its array, and
    /// the top-level value for the empty key.
    std::set<std::string> signedKeys;
};

/// Like decodeMsgpack(), but returns nullopt unless appendMsgpack() restores every value and type.
/// That excludes binary data, extensions, float32, infinity, NaN and keys that are not strings.
/// Only the width of an integer or a length can differ.
std::optional<MsgpackDocument> decodeMsgpackLosslessly(base::BytesView bytes);

/// Returns the first integer in `value` that needs more than 64 bits, or null.
const json::Value* findOversizedInteger(const json::Value& value);
/// Encodes `document`, which must have no oversized integer, in the forms that every version of
/// hashicorp/go-msgpack decodes.
void appendMsgpack(base::Bytes& out, const MsgpackDocument& document);

}  // namespace swimscope::app_protocols
