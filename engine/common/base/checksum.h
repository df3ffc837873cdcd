#pragma once

#include <cstdint>

#include "engine/common/base/bytes.h"

namespace swimscope::base {

/// Computes the IEEE CRC-32 (protocol.md 3.2). The check value for "123456789" is cbf43926.
std::uint32_t crc32(BytesView bytes);

}  // namespace swimscope::base
