#pragma once

#include "engine/apps/serf/serf_message.h"
#include "engine/base/result.h"

namespace swimscope::apps {

// Codecs for the payloads of key queries and their responses. Each payload starts with its own type
// byte.
base::Bytes encode(const SerfKeyResponse& message);
base::Result<SerfKeyRequest> decodeSerfKeyRequest(base::BytesView payload);

}  // namespace swimscope::apps
