#pragma once

#include <optional>
#include <string>

#include "engine/base/bytes.h"
#include "engine/base/phrase.h"

namespace swimscope::events {

struct DecodedPayload {
    /// Name of the format, such as "msgpack", "Serf user event" or "Alertmanager silence".
    std::string format;
    /// Compact JSON.
    std::string json;
};

/// Decodes a Serf, Alertmanager or dskit message, or a msgpack map or array, for display. Returns
/// nullopt for other input, for input above apps::kMaxDecodedBytes and for a message that contains
/// gossip keys. Lists at most apps::kMaxDecodedRecords records. Callable from any thread.
std::optional<DecodedPayload> decodePayload(base::BytesView bytes);

/// Returns the matchers, end time and author of the first silences in an Alertmanager message, or
/// an empty phrase for any other payload.
base::Phrase summarizeSilences(base::BytesView bytes);

}  // namespace swimscope::events
