#pragma once

#include <optional>

#include "engine/common/base/bytes.h"
#include "engine/common/json/json.h"

namespace swimscope::products {

/// Returns the readable form of a message with silences: {"key": "sil", "data": [SILENCE, ...]}.
/// Returns nullopt if the message is malformed or too large.
std::optional<json::Value> decodeSilenceMessage(base::BytesView bytes);

}  // namespace swimscope::products
