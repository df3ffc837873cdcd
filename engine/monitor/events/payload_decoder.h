#pragma once

#include <string_view>

#include "engine/monitor/events/message_record.h"
#include "engine/payload/field_path.h"
#include "engine/payload/payload.h"

/// Decodes the payload of a user message for reading. All functions are callable from any thread.
namespace swimscope::events {

/// Decodes with the schema of the product `productId` if it matches and the result fits the
/// decoding budget, and otherwise with payload::decodePayload(), after any decompression. Text that
/// was compressed is a string value. A result with a `productFormat` cannot be encoded.
payload::DecodedPayload decodeMessage(base::BytesView bytes, std::string_view productId,
                                      const payload::PayloadSchema& schema = {},
                                      payload::PayloadForm form = payload::PayloadForm::Outer);
/// Like decodeMessage(), for the result of payload::decodePayloadAlong().
payload::DecodedPayload decodeMessageAlong(base::BytesView bytes, std::string_view productId,
                                           const payload::FieldPath& path,
                                           const payload::PayloadSchema& schema);
/// Like decodeMessage(), for the tree of payload::decodePayloadTree().
payload::DecodedPayload decodeMessageTree(base::BytesView bytes, std::string_view productId,
                                          const payload::PayloadSchema& schema);

/// Returns "Does not fit TYPE" if the assigned type does not fit, and otherwise nothing.
base::Phrase describeUnfitType(const MessageRecord& message, const payload::SchemaRef& schema);

/// The objects `decoded` and `named` of docs/reference/json.md. A null value is absent.
json::Value makeDecodedObject(const MessageRecord& message);
json::Value makeNamedObject(const MessageRecord& message, const payload::SchemaRef& schema);
json::Value makeNamedObject(base::BytesView bytes, const payload::PayloadSchema& schema);

}  // namespace swimscope::events
