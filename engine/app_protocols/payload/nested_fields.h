#pragma once

#include <optional>
#include <string_view>

#include "engine/app_protocols/payload/field_notation.h"
#include "engine/app_protocols/payload/payload.h"

/// Looks into the Base64 strings of JSON and the bytes of msgpack, protobuf and gob. All functions
/// accept untrusted input and are thread-safe.
namespace swimscope::app_protocols {

/// Returns the value of `decoded`, which is the structured result of decodePayload(`bytes`), with a
/// json::Type::Call for each field whose content is readable. Returns nullopt if there is none.
///
///  - Content in a known format appears as in `bytes(msgpack({…}))`, or as `base64({…})` for JSON.
///  - Mostly printable content appears as in `bytes("a\x00")`.
///  - Go's time.Time appears as `time("2027-01-04T09:30:00Z")`.
///
/// All levels share one findDecodingBudget(). Known gossip keys are masked.
std::optional<json::Value> revealFields(base::BytesView bytes, const DecodedPayload& decoded);
/// Returns decodePayload(`bytes`), with the value of revealFields() if there is one.
DecodedPayload decodeWithFields(base::BytesView bytes);

/// Returns the field in the notation of field_notation.h, if revealFields() looks into it and it
/// has no gossip key. The first function is a FieldReader.
std::optional<json::Value> toEditableField(base::BytesView bytes, FieldKind kind);
std::optional<json::Value> toEditableBase64(std::string_view text);

/// Returns true if `bytes` or one of its fields contains a known gossip key.
bool containsKnownKeyInFields(base::BytesView bytes);

}  // namespace swimscope::app_protocols
