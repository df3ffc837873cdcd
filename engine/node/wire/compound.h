#pragma once

#include <span>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"

namespace swimscope::wire {

/// Splits a compound body (after type byte 7) into parts and returns the number of truncated parts
/// at the end. Fails without any parts if the length table is truncated (protocol.md 2.2).
base::Result<std::size_t> splitCompound(base::BytesView body, std::vector<base::BytesView>& parts);

/// Encodes up to kMaxCompoundParts parts as a compound message, including its type byte. Skips
/// parts that are empty or longer than 65535 bytes.
base::Bytes makeCompound(std::span<const base::BytesView> parts);

}  // namespace swimscope::wire
