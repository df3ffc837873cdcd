#pragma once

#include <cstddef>
#include <string_view>

#include "engine/common/base/result.h"
#include "engine/node/app_protocols/serf/serf_message.h"

namespace swimscope::app_protocols {

// The encoders return the type byte followed by the body, with sorted keys, as specified in
// protocol.md section 11.
base::Bytes encode(const SerfJoin& message);
base::Bytes encode(const SerfLeave& message);
base::Bytes encode(const SerfUserEvent& message);
base::Bytes encode(const SerfQuery& message);
base::Bytes encode(const SerfQueryResponse& message);
base::Bytes encode(const SerfRelay& message);

/// Returns the encoded size that is checked against kUserEventLimit, assuming the largest possible
/// Lamport time.
std::size_t userEventSize(std::string_view name, std::size_t payloadBytes);

// The decoders take a body without its type byte and are as lenient as protocol.md 1.4 describes.
// Trailing bytes are ignored.
base::Result<SerfJoin> decodeSerfJoin(base::BytesView body);
base::Result<SerfLeave> decodeSerfLeave(base::BytesView body);
base::Result<SerfUserEvent> decodeSerfUserEvent(base::BytesView body);
base::Result<SerfQuery> decodeSerfQuery(base::BytesView body);
base::Result<SerfQueryResponse> decodeSerfQueryResponse(base::BytesView body);
base::Result<SerfRelay> decodeSerfRelay(base::BytesView body);

}  // namespace swimscope::app_protocols
