#include "engine/node/wire/snappy.h"

#include <snappy.h>

namespace swimscope::wire {

std::optional<base::Bytes> snappyDecompress(base::BytesView block, std::size_t maxBytes) {
    const std::string_view input = base::asText(block);
    std::size_t size = 0;
    // Validate before allocating, because a tiny block can declare any size.
    if (!snappy::GetUncompressedLength(input.data(), input.size(), &size) || size > maxBytes ||
        !snappy::IsValidCompressedBuffer(input.data(), input.size())) {
        return std::nullopt;
    }
    base::Bytes out(size);
    if (size > 0 &&
        !snappy::RawUncompress(input.data(), input.size(), reinterpret_cast<char*>(out.data()))) {
        return std::nullopt;
    }
    return out;
}

base::Bytes snappyCompress(base::BytesView bytes) {
    const std::string_view input = base::asText(bytes);
    std::string block;
    snappy::Compress(input.data(), input.size(), &block);
    return base::toBytes(block);
}

}  // namespace swimscope::wire
