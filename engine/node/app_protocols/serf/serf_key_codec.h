#pragma once

#include "engine/common/base/result.h"
#include "engine/node/app_protocols/serf/serf_message.h"

namespace swimscope::app_protocols {

// Codecs for the payloads of key queries and their responses. Each payload starts with its own type
// byte.
base::Bytes encode(const SerfKeyResponse& message);
base::Result<SerfKeyRequest> decodeSerfKeyRequest(base::BytesView payload);

}  // namespace swimscope::app_protocols
