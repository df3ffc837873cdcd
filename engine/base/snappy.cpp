#include "engine/base/snappy.h"

#include <algorithm>
#include <cstdint>

namespace swimscope::base {

namespace {

/// Upper bound on the expansion ratio: a 3-byte element produces at most 64 bytes.
constexpr std::size_t kMaxExpansion = 22;

/// Consumes a little-endian integer of `width` bytes. Returns nullopt if the block is truncated.
std::optional<std::size_t> readLittleEndian(BytesView& block, std::size_t width) {
    if (block.size() < width) {
        return std::nullopt;
    }
    std::size_t number = 0;
    for (std::size_t i = 0; i < width; ++i) {
        number |= std::size_t{block[i]} << (8 * i);
    }
    block = block.subspan(width);
    return number;
}

/// Decodes a literal element. Long literals store their length after the tag.
bool decodeLiteral(std::uint8_t tag, BytesView& block, std::size_t capacity, Bytes& out) {
    constexpr std::size_t kLong = 60;
    std::size_t length = tag >> 2;
    if (length >= kLong) {
        const auto written = readLittleEndian(block, length - kLong + 1);
        if (!written) {
            return false;
        }
        length = *written;
    }
    if (length >= block.size() || length >= capacity) {
        return false;
    }
    ++length;
    out.insert(out.end(), block.begin(), block.begin() + static_cast<std::ptrdiff_t>(length));
    block = block.subspan(length);
    return true;
}

/// Decodes a back-reference element. The source range may overlap the bytes being written.
bool decodeBackReference(std::uint8_t tag, BytesView& block, std::size_t capacity, Bytes& out) {
    const int kind = tag & 3;
    const std::size_t length = kind == 1 ? 4 + ((tag >> 2) & 7) : 1 + (tag >> 2);
    auto offset = readLittleEndian(block, kind == 1 ? 1 : kind == 2 ? 2 : 4);
    if (offset && kind == 1) {
        *offset |= std::size_t{tag} >> 5 << 8;
    }
    if (!offset || *offset == 0 || *offset > out.size() || length > capacity) {
        return false;
    }
    for (std::size_t i = 0; i < length; ++i) {
        out.push_back(out[out.size() - *offset]);
    }
    return true;
}

}  // namespace

std::optional<Bytes> snappyDecompress(BytesView block, std::size_t maxBytes) {
    const auto size = takeVarint(block);
    if (!size || *size > maxBytes || *size / kMaxExpansion > block.size()) {
        return std::nullopt;
    }
    Bytes out;
    out.reserve(*size);
    while (!block.empty()) {
        const std::uint8_t tag = block.front();
        block = block.subspan(1);
        const std::size_t capacity = *size - out.size();
        if (!((tag & 3) == 0 ? decodeLiteral(tag, block, capacity, out)
                             : decodeBackReference(tag, block, capacity, out))) {
            return std::nullopt;
        }
    }
    return out.size() == *size ? std::optional(std::move(out)) : std::nullopt;
}

}  // namespace swimscope::base
