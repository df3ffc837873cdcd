#pragma once

#include <string_view>

#include "engine/payload/payload.h"

namespace swimscope::events {

/// Decodes a user message with the schema of the product `productId` if it matches and the result
/// fits the decoding budget, and otherwise with payload::decodePayload(). Callable from any
/// thread.
payload::DecodedPayload decodeMessage(base::BytesView bytes, std::string_view productId);

}  // namespace swimscope::events
