#pragma once

#include <optional>

#include "engine/common/base/time.h"
#include "engine/payload/payload_codec.h"

namespace swimscope::payload {

struct SendTimeResult {
    /// True if the tree had a call.
    bool isUsed = false;
    /// The first call that is invalid, or any call if the time is unknown. Otherwise null.
    const json::Value* invalid = nullptr;
};

/// Replaces each `now()` in a tree of `codec` with the time that the enclosing format has, and each
/// `now("ms")` with an integer. Callable from any thread.
SendTimeResult insertSendTime(const PayloadCodec& codec, json::Value& tree,
                              std::optional<base::WallTime> now);

}  // namespace swimscope::payload
