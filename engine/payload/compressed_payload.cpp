#include "engine/payload/compressed_payload.h"

#include <algorithm>
#include <string_view>

#include <zstd.h>

#include "engine/payload/limits.h"

namespace swimscope::payload {

namespace {

/// Returns 0, 1 or npos.
std::size_t findZstdFrame(base::BytesView bytes) {
    constexpr std::string_view kMagic = "\x28\xb5\x2f\xfd";
    return base::asText(bytes).substr(0, 1 + kMagic.size()).find(kMagic);
}

}  // namespace

bool isCompressed(base::BytesView bytes) {
    return findZstdFrame(bytes) != std::string_view::npos;
}

std::optional<base::Bytes> decompressPayload(base::BytesView bytes) {
    if (!isCompressed(bytes)) {
        return std::nullopt;
    }
    const std::size_t start = findZstdFrame(bytes);
    const base::BytesView frame = bytes.subspan(start);
    // An unknown size and an error are huge numbers.
    const auto capacity = static_cast<std::size_t>(std::min<unsigned long long>(
        ZSTD_getFrameContentSize(frame.data(), frame.size()), kMaxDecodedBytes - start));
    base::Bytes content = base::toBytes(bytes.first(start));
    content.resize(start + capacity);
    const std::size_t size =
        ZSTD_decompress(content.data() + start, capacity, frame.data(), frame.size());
    if (ZSTD_isError(size) != 0) {
        return std::nullopt;
    }
    content.resize(start + size);
    return content;
}

}  // namespace swimscope::payload
