#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "engine/common/json/json.h"
#include "engine/payload/notation.h"
#include "engine/payload/projection.h"
#include "engine/payload/protobuf_wire.h"

/// Decodes protobuf without a schema, in the notation of protobuf_json.h. A field gets one type
/// from all of its values, including those in other entries of an enclosing list. Every result
/// encodes to the same bytes, so a wrong guess changes no data. Callable from any thread.
namespace swimscope::payload {

/// Returns 0 unless `step` is a number.
std::uint32_t readFieldNumber(const FieldPath::Step& step);

/// Returns one value for each of `payloads`, whose fields all get the same types. Returns nothing
/// if one is malformed or has an implausible field number.
std::vector<json::Value> guessMessages(std::span<const base::BytesView> payloads, PayloadForm form,
                                       Projection projection = {});

/// Adds the repetitions of one field with one wire type to `message`, under the key `name`.
void addGuessedField(json::Value& message, std::string_view name,
                     std::span<const WireField> repetitions, PayloadForm form);

}  // namespace swimscope::payload
