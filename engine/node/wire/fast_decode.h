#pragma once

#include "engine/common/base/bytes.h"
#include "engine/node/wire/message.h"

namespace swimscope::wire {

// Fast paths for the two most frequent messages. They accept only the canonical form that all known
// encoders write (protocol.md 1.3): sorted keys, short maps and short strings. Other input returns
// false, and the caller falls back to the general decoder. Decoded views point into the input.
// Without them, the benchmark coldJoin/1000 takes 45% longer and decodePushPull three times as
// long.

/// Decodes the body of an alive message, without its type byte. Returns false, leaving `alive`
/// unspecified, if the body is not in canonical form.
bool fastDecodeAlive(base::BytesView body, Alive& alive);
/// Consumes one push/pull entry from the front of `bytes`. If it is not in canonical form, returns
/// false, leaving `bytes` unchanged and `node` unspecified.
bool fastReadNodeState(base::BytesView& bytes, PushNodeState& node);

}  // namespace swimscope::wire
