#pragma once

#include <string_view>

#include "engine/app_protocols/payload.h"
#include "engine/app_protocols/payload_source.h"

namespace swimscope::events {

/// Decodes a user message with the schema of the product `productId` if it matches, and otherwise
/// with app_protocols::decodePayload(). Callable from any thread.
app_protocols::DecodedPayload decodeMessage(base::BytesView bytes, std::string_view productId);

/// Like app_protocols::toJsonSource(), but prefers the schema of the product that `bytes` identify.
/// Callable from any thread.
std::optional<app_protocols::PayloadSource> toJsonSource(base::BytesView bytes);
/// Returns the first of the JSON, text and hex sources that exists. Callable from any thread.
app_protocols::PayloadSource toReadableSource(base::BytesView bytes);

}  // namespace swimscope::events
