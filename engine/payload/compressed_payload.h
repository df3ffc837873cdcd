#pragma once

#include <optional>

#include "engine/common/base/bytes.h"

namespace swimscope::payload {

/// Returns true if `bytes` starts like zstd, also after a type byte.
bool isCompressed(base::BytesView bytes);
/// Returns the type byte, if any, and the content. Returns nullopt for other input, and for content
/// above kMaxDecodedBytes. Accepts untrusted input and is thread-safe.
std::optional<base::Bytes> decompressPayload(base::BytesView bytes);

}  // namespace swimscope::payload
