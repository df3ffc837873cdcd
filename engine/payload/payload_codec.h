#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string_view>

#include "engine/payload/encoded_value.h"
#include "engine/payload/notation.h"
#include "engine/payload/payload.h"
#include "engine/payload/payload_source.h"

/// The table of payload formats, from which payload.h detects a format and payload_source.h
/// converts it. All functions accept untrusted input and are thread-safe.
namespace swimscope::payload {

/// How a format carries bytes in a field.
enum class BinaryFields : std::uint8_t {
    /// The format has no fields.
    None,
    /// As a Base64 string.
    Base64,
    /// As `bytes(…)`, which the payload or its sample does not distinguish from a string.
    Untyped,
    /// As `bytes(…)` or `string(…)`, which are different types.
    Typed,
};

/// A codec converts one level of a payload. payload_tree.h handles the content of its fields.
struct PayloadCodec {
    PayloadSource::Syntax syntax;
    /// The value of --format, and the name of the call that selects the format.
    std::string_view id;
    DecodedPayload::Format format;
    BinaryFields binaryFields;
    /// Returns nullopt unless the format consumes all of `body`. Text has a null value. The result
    /// never exceeds findDecodingBudget(), apart from the names of a schema. Null for a format that
    /// is never detected.
    std::function<std::optional<json::Value>(base::BytesView body, PayloadForm form)> decode;
    /// The inverse of `decode`. `sample` is the payload that `value` was edited from, and can be
    /// empty or invalid. Text and hex take a string.
    std::function<EncodedValue(const json::Value& value, base::BytesView sample, PayloadForm form)>
        encode;

    bool hasFields() const { return binaryFields != BinaryFields::None; }
};

/// Returns the rows in the order of PayloadSource::Syntax.
std::span<const PayloadCodec> listPayloadCodecs();
const PayloadCodec& findPayloadCodec(PayloadSource::Syntax syntax);
/// Each returns null if no row matches.
const PayloadCodec* findPayloadCodec(std::string_view id);
const PayloadCodec* findPayloadCodec(DecodedPayload::Format format);

/// Returns the row of protobuf with the names of `type`, which can be null and must outlive the
/// result. A body that does not fit is decoded without them.
PayloadCodec makeProtobufCodec(const MessageType* type);
/// Returns the codec that has produced the structured `payload`.
PayloadCodec makeCodec(const DecodedPayload& payload);

}  // namespace swimscope::payload
