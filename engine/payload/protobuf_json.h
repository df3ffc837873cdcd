#pragma once

#include <optional>
#include <vector>

#include "engine/payload/encoded_value.h"
#include "engine/payload/notation.h"

/// Converts between protobuf and JSON without a schema. Callable from any thread.
///
/// A message is an object with the fields in their order. A key is a field number, and consecutive
/// repetitions of a field are an array. An integer or a Boolean is a varint, and a string or an
/// object is length-delimited. Any other type follows the number, as in "3:double":
///
///  - double, float, fixed64, fixed32: a number of that fixed width
///  - sint: a ZigZag varint
///  - bytes: a string of hex digits. The typed form has bytes("…") without a type in the key.
///  - packed: an array of varints in one field
///  - delimited: an array of length-prefixed messages in one field
///
/// A top-level array is a sequence of length-prefixed messages.
namespace swimscope::payload {

/// Returns a value that encodes to exactly `bytes`, so a wrong guess of a type changes no data. A
/// fixed-width field is a float if that has an ordinary magnitude.
///
/// Returns nullopt if `bytes` is empty, malformed or longer than kMaxDecodedBytes, or if it has a
/// group, a padded varint or an implausible field number.
std::optional<json::Value> decodeProtobuf(base::BytesView bytes,
                                          PayloadForm form = PayloadForm::Outer);

EncodedValue encodeProtobuf(const json::Value& value);

/// Returns the keys and values that encode to `bytes`, which has the repetitions of one field.
std::vector<json::Value> listProtobufFieldReadings(base::BytesView bytes);

}  // namespace swimscope::payload
