#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/payload/encoded_value.h"
#include "engine/payload/notation.h"
#include "engine/payload/protobuf_guess.h"
#include "engine/payload/schema.h"

/// Converts between protobuf and JSON, with or without a schema. Callable from any thread.
///
/// A message is an object with the fields in their order, and consecutive repetitions of a field
/// are an array. A decoded value encodes to exactly the same bytes.
///
/// Under a field number, an integer or a Boolean is a varint, and a string or an object is
/// length-delimited. Any other type follows the number, as in "3:double":
///
///  - double, float, fixed64, fixed32: a number of that fixed width
///  - sint: a ZigZag varint
///  - bytes: a string of hex digits. The typed form has bytes("…") without a type in the key.
///  - packed: an array of varints in one field
///  - delimited: an array of length-prefixed messages in one field
///
/// A top-level array is a sequence of length-prefixed messages.
///
/// Under a field name, a value has the type of the schema, and null omits the field. A map is an
/// object, or an array of its entries if an object would lose their bytes. "packed" or "unpacked"
/// after the name overrides the encoding of a list. Any type above, or "varint", overrides that of
/// the schema, which keeps a value such as a Boolean 2.
namespace swimscope::payload {

/// Decodes without a schema; see protobuf_guess.h. Returns nullopt if `bytes` is empty, malformed
/// or longer than kMaxDecodedBytes, or if it has a group, a padded varint or an implausible field
/// number.
std::optional<json::Value> decodeProtobuf(base::BytesView bytes,
                                          PayloadForm form = PayloadForm::Outer,
                                          Projection projection = {});

/// The content of a bytes field.
struct BytesField {
    /// The role for Schema::assign(), as in "home.Envelope.body".
    std::string name;
    base::BytesView content;
};

struct NamedMessage {
    json::Value value;
    /// Number of bytes in known fields, without the content that is opaque or has no such type.
    std::size_t explainedBytes = 0;
};
/// Returns nullopt unless `type` fits: it knows a present field, and no field at any depth has a
/// conflicting wire type. An empty message fits every type. `bytesFields` receives the first
/// content of each bytes field, unless it is null.
std::optional<NamedMessage> decodeProtobuf(base::BytesView bytes, PayloadForm form,
                                           const MessageType& type,
                                           std::vector<BytesField>* bytesFields = nullptr,
                                           Projection projection = {});

/// Field names need `type`.
EncodedValue encodeProtobuf(const json::Value& value, const MessageType* type = nullptr);

/// Returns the number or the name in a key such as "3:double".
std::string_view removeFieldType(std::string_view key);

/// Returns the keys and values that encode to `bytes`, which has the repetitions of one field.
std::vector<json::Value> listProtobufFieldReadings(base::BytesView bytes);

}  // namespace swimscope::payload
