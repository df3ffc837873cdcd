#pragma once

#include "engine/apps/serf/serf_message.h"
#include "engine/base/result.h"

namespace swimscope::apps {

/// With the type byte, as a push/pull carries it.
base::Bytes encode(const SerfPushPull& state);
/// A whole user state, with its type byte. Bounded by the bytes that came.
base::Result<SerfPushPull> decodeSerfPushPull(base::BytesView state);

}  // namespace swimscope::apps
