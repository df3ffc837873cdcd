#pragma once

#include <optional>

#include "engine/app_protocols/encoded_value.h"
#include "engine/base/time.h"

namespace swimscope::app_protocols {

/// The readable form of a product's message, such as an Alertmanager silence. The functions accept
/// untrusted input and are thread-safe.
struct MessageSchema {
    /// Returns nullopt if the message is malformed or too large.
    std::optional<json::Value> (*decode)(base::BytesView message);
    /// Applies `value`, which is an edit of decode(), to `message`. `now` is the time of the edit.
    EncodedValue (*encode)(const json::Value& value, base::BytesView message, base::WallTime now);
};

}  // namespace swimscope::app_protocols
