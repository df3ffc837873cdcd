#pragma once

#include <optional>
#include <string>

#include "engine/payload/encoded_value.h"
#include "engine/payload/notation.h"
#include "engine/payload/projection.h"

/// Converts between msgpack and a tree. Callable from any thread.
namespace swimscope::payload {

/// Converts a msgpack map or array, keeping the order of the keys. In the outer form, binary data
/// and extension values become strings such as "0x7f000001", map keys become strings, and infinite
/// numbers and NaN become null. That form is at most eight times as long as the input.
///
/// Returns nullopt if `bytes` is malformed, has trailing bytes, is longer than kMaxDecodedBytes, is
/// nested deeper than msgpack::kMaxMsgpackDepth or has a container as a map key. A top-level scalar
/// is rejected too, because almost any single byte is one.
std::optional<json::Value> decodeMsgpack(base::BytesView bytes,
                                         PayloadForm form = PayloadForm::Outer,
                                         Projection projection = {});
/// Returns the outer form as compact text.
std::optional<std::string> msgpackToJson(base::BytesView bytes);

/// Copies each unchanged value from `sample`, and writes the others in the forms that every version
/// of hashicorp/go-msgpack decodes. In the outer form, a changed scalar gets the type of the scalar
/// that it replaces, and an added element gets that of its neighbor.
EncodedValue encodeMsgpack(const json::Value& value, base::BytesView sample, PayloadForm form);

}  // namespace swimscope::payload
