#pragma once

#include <optional>

#include "engine/base/bytes.h"
#include "engine/json/json.h"

namespace swimscope::app_protocols {

/// Decodes a protobuf message without a schema, as `protoc --decode_raw` does. The keys are the
/// field numbers, and a repeated field is an array. A length-delimited field is text if it is
/// printable, else a nested message if it is one, and else a string such as "0x7f000001". Numbers
/// are unsigned.
///
/// Returns nullopt if `bytes` is empty, malformed or longer than kMaxDecodedBytes, or if it has a
/// group or an implausible field number. Callable from any thread.
std::optional<json::Value> decodeProtobuf(base::BytesView bytes);

}  // namespace swimscope::app_protocols
