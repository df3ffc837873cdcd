#pragma once

#include "engine/app_protocols/serf/serf_message.h"
#include "engine/base/result.h"

namespace swimscope::app_protocols {

/// Encodes a Serf push/pull user state, including its type byte.
base::Bytes encode(const SerfPushPull& state);
/// Decodes a Serf push/pull user state, including its type byte. Memory use is bounded by the input
/// size.
base::Result<SerfPushPull> decodeSerfPushPull(base::BytesView state);

}  // namespace swimscope::app_protocols
