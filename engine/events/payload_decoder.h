#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "engine/base/bytes.h"

namespace swimscope::events {

struct DecodedPayload {
    /// Name of the format, such as "msgpack" or "Alertmanager silence".
    std::string format;
    /// Compact JSON.
    std::string json;
};

/// Decodes a message of the product `productId`, or a msgpack map or array, for display. Returns
/// nullopt for other input, for input above apps::kMaxDecodedBytes and for a message that contains
/// gossip keys. Callable from any thread.
std::optional<DecodedPayload> decodePayload(base::BytesView bytes, std::string_view productId = {});

}  // namespace swimscope::events
