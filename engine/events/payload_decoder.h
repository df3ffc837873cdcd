#pragma once

#include <string_view>

#include "engine/apps/payload.h"

namespace swimscope::events {

/// Decodes a user message with the schema of the product `productId` if it matches, and otherwise
/// with apps::decodePayload(). Callable from any thread.
apps::DecodedPayload decodeMessage(base::BytesView bytes, std::string_view productId);

}  // namespace swimscope::events
