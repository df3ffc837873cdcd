#pragma once

#include "engine/common/base/result.h"
#include "engine/node/app_protocols/serf/serf_message.h"

namespace swimscope::app_protocols {

/// Encodes a Serf push/pull user state, including its type byte.
base::Bytes encode(const SerfPushPull& state);
/// Decodes a Serf push/pull user state, including its type byte. Memory use is bounded by the input
/// size.
base::Result<SerfPushPull> decodeSerfPushPull(base::BytesView state);

}  // namespace swimscope::app_protocols
