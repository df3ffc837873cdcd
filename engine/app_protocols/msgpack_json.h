#pragma once

#include <optional>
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

}  // namespace swimscope::app_protocols
