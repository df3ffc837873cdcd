#pragma once

#include <array>

#include "engine/payload/payload_codec.h"

/// The tree of a payload is its typed form, in which the content of each binary field is decoded
/// too, as in `bytes(msgpack({…}))`. These functions convert between the two for every format. They
/// accept untrusted input and are thread-safe.
namespace swimscope::payload {

/// Returns the tree of `body`, for which `codec` has decoded the typed form `typed`. All levels
/// share one findDecodingBudget(). Known gossip keys in binary fields are masked.
json::Value expandFields(const PayloadCodec& codec, json::Value typed, base::BytesView body);

/// Like expandFields(), for one string or binary field of a typed form.
json::Value expandField(const PayloadCodec& codec, json::Value field);

/// Like decodePayloadTree(), but decodes gob at every level with decodeGobForComparison().
DecodedPayload decodeComparedTree(base::BytesView bytes);
/// Like decodeComparedTree(), but a protobuf field has the same key in both trees. They have names
/// only if the same type fits both.
std::array<DecodedPayload, 2> decodeComparedTrees(base::BytesView first, base::BytesView second,
                                                  const PayloadSchema& schema);

/// Returns the call that selects the format of `codec` for `tree`, or `tree` itself for JSON.
json::Value wrapInFormatCall(const PayloadCodec& codec, json::Value tree);

/// Encodes `tree`, which was edited from the tree of `sample`. An unedited field keeps its bytes,
/// and an edited one is encoded with its own bytes as the sample.
///
/// Replaces each field of `tree` with its typed form. After an error, `tree` still contains the
/// invalid value in its original place.
EncodedValue encodeTree(const PayloadCodec& codec, json::Value& tree, base::BytesView sample,
                        PayloadForm form);

/// Returns true if `text` has the asterisks with which base::maskKnownKeys() replaces a key.
bool containsKeyMask(std::string_view text);
base::Phrase describeKeyMask();
/// Returns the first value of `tree` with such a mask that is not unchanged from `sample`, or null.
const json::Value* findEditedKeyMask(const PayloadCodec& codec, const json::Value& tree,
                                     base::BytesView sample);

}  // namespace swimscope::payload
