#pragma once

#include <optional>

#include "engine/payload/encoded_value.h"
#include "engine/payload/notation.h"

/// Converts between Go's encoding/gob and JSON. Callable from any thread.
///
///  - A struct is an object with all fields. An omitted field is zero, or null for a struct, an
///    array, a map, an interface or a custom encoding. If those zeros would exceed
///    findDecodingBudget(), every struct has only the fields that were sent.
///  - A map with printable string keys is an object. Any other map is an array of [key, value].
///  - A string or []byte that is not printable is {"hex": "00ff"}, as is a custom encoding such as
///    that of time.Time. The typed form has bytes("…") instead.
///  - An interface is {"type": "main.Put", "value": ...}, and a complex number is [real,
///  imaginary].
///  - A stream with several values is an array of them.
namespace swimscope::payload {

/// Returns nullopt unless `bytes` is a whole stream that defines its types. Also returns nullopt if
/// the stream exceeds kMaxDecodedBytes, or if the result would exceed findDecodingBudget().
std::optional<json::Value> decodeGob(base::BytesView bytes, PayloadForm form = PayloadForm::Outer);
/// Like decodeGob(), but every map is an object, so that none can be taken for a slice of pairs. A
/// key that is not text is a literal key, with any known gossip key masked. The result cannot be
/// encoded.
std::optional<json::Value> decodeGobForComparison(base::BytesView bytes, PayloadForm form);

/// Returns true if `bytes` looks like one struct from a reused encoder, which has sent the type
/// definitions in an earlier message.
bool isGobWithoutTypes(base::BytesView bytes);

/// Encodes `value` with the types of `sample`, a stream that decodeGob() accepts. An interface can
/// have only the types that occur in `sample`.
EncodedValue encodeGob(const json::Value& value, base::BytesView sample, PayloadForm form);

}  // namespace swimscope::payload
