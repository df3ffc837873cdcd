#include "engine/common/base/checksum.h"

#include <zlib.h>

namespace swimscope::base {

std::uint32_t crc32(BytesView bytes) {
    return static_cast<std::uint32_t>(crc32_z(0, bytes.data(), bytes.size()));
}

}  // namespace swimscope::base
