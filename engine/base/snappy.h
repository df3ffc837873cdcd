#pragma once

#include <cstddef>
#include <optional>

#include "engine/base/bytes.h"

namespace swimscope::base {

/// Decompresses one Snappy block (google/snappy, format_description.txt). Returns nullopt if the
/// block is corrupt or the output would exceed `maxBytes`.
std::optional<Bytes> snappyDecompress(BytesView block, std::size_t maxBytes);

}  // namespace swimscope::base
