#pragma once

#include <cstddef>
#include <optional>

#include "engine/common/base/bytes.h"

namespace swimscope::wire {

/// Decompresses one Snappy block (google/snappy, format_description.txt). Returns nullopt if the
/// block is corrupt or the output would exceed `maxBytes`.
std::optional<base::Bytes> snappyDecompress(base::BytesView block, std::size_t maxBytes);
/// Compresses `bytes` into one Snappy block.
base::Bytes snappyCompress(base::BytesView bytes);

}  // namespace swimscope::wire
