#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/common/json/json.h"
#include "engine/payload/notation.h"
#include "engine/payload/protobuf_wire.h"
#include "engine/payload/schema.h"

/// The notation of protobuf's numbers and times. Callable from any thread.
namespace swimscope::payload {

struct NumberCodec {
    /// The name in a .proto file.
    std::string_view name;
    WireType wireType;
    /// Returns nullopt unless `parse` restores `bits` from the result.
    std::optional<json::Value> (*format)(std::uint64_t bits);
    /// Returns nullopt if `value` has another type or is out of range.
    std::optional<std::uint64_t> (*parse)(const json::Value& value);
};
/// Returns null for a length-delimited or missing type. An enum is an int32.
const NumberCodec* findNumberCodec(FieldKind kind);

/// Returns `time("2027-01-04T09:30:00Z")` for a Timestamp, or "1.5s" for a Duration. Returns
/// nullopt for any other type, and unless encodeTimeMessage() restores `bytes`.
std::optional<json::Value> formatTimeMessage(const MessageType& type, base::BytesView bytes,
                                             PayloadForm form);
std::optional<base::Bytes> encodeTimeMessage(const MessageType& type, const json::Value& value);

}  // namespace swimscope::payload
