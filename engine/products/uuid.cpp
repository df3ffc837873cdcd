#include "engine/products/uuid.h"

#include "engine/common/base/bytes.h"
#include "engine/common/base/random.h"

namespace swimscope::products {

std::string makeUuid(std::uint64_t seed) {
    base::Bytes bytes(16);
    base::Random(seed).fill(bytes);
    bytes[6] = (bytes[6] & 0x0f) | 0x40;
    bytes[8] = (bytes[8] & 0x3f) | 0x80;
    std::string id = base::toHex(bytes);
    for (const std::size_t position : {20U, 16U, 12U, 8U}) {
        id.insert(position, 1, '-');
    }
    return id;
}

}  // namespace swimscope::products
