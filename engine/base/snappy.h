#pragma once

#include <cstddef>
#include <optional>

#include "engine/base/bytes.h"

namespace swimscope::base {

/// Inflates one block in snappy's format (google/snappy, format_description.txt). Nothing when it
/// is damaged or would become longer than `most`.
std::optional<Bytes> snappyDecompress(BytesView block, std::size_t maxBytes);

}  // namespace swimscope::base
