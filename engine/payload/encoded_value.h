#pragma once

#include "engine/common/base/bytes.h"
#include "engine/common/base/phrase.h"
#include "engine/common/json/json.h"

namespace swimscope::payload {

/// The result of converting a JSON value to a binary format.
struct EncodedValue {
    base::Bytes bytes{};
    /// Empty if the value is valid.
    base::Phrase error{};
    /// The part of the input that has caused `error`, or null.
    const json::Value* invalid = nullptr;
    /// Set if `bytes` is valid, but a receiver might reject it.
    base::Phrase warning{};
};

}  // namespace swimscope::payload
