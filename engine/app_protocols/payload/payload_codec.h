#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "engine/app_protocols/payload/field_notation.h"
#include "engine/app_protocols/payload/payload.h"
#include "engine/app_protocols/payload/payload_source.h"

/// The table of payload formats, from which payload.h detects a format and payload_source.h
/// converts it. All functions accept untrusted input and are thread-safe.
namespace swimscope::app_protocols {

struct PayloadCodec {
    PayloadSource::Syntax syntax;
    /// The value of --format.
    std::string_view id;
    DecodedPayload::Format format;
    /// Returns nullopt unless the format consumes all of `body`. Text has a null value. The result
    /// never exceeds findDecodingBudget(). Null for a format that is never detected.
    std::optional<json::Value> (*decode)(base::BytesView body, const FieldReader& fields);
    /// Encodes the text of `source`, without its type byte.
    EncodedPayload (*encode)(const PayloadSource& source);
};

/// Returns the rows in the order of PayloadSource::Syntax.
std::span<const PayloadCodec> listPayloadCodecs();
const PayloadCodec& findPayloadCodec(PayloadSource::Syntax syntax);

}  // namespace swimscope::app_protocols
