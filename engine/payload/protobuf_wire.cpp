#include "engine/payload/protobuf_wire.h"

#include <google/protobuf/io/coded_stream.h>

namespace swimscope::payload {

namespace {

constexpr std::size_t kMaxVarintBytes = 10;
constexpr std::size_t kUsualFieldCount = 24;

std::size_t measureFixedWidth(WireType wireType) {
    return wireType == WireType::Fixed64 ? 8 : 4;
}

std::optional<std::uint64_t> takeLongVarint(base::BytesView& bytes) {
    const base::BytesView start = bytes;
    const std::optional<std::uint64_t> number = base::takeVarint(bytes);
    const std::size_t size = start.size() - bytes.size();
    if (!number) {
        return number;
    }
    const std::uint8_t last = start[size - 1];
    const bool overflows = size == kMaxVarintBytes && last > 1;
    return last == 0 || overflows ? std::nullopt : number;
}

/// Nearly every tag and length has one byte, and this part is small enough to be inlined.
inline std::optional<std::uint64_t> takeShortestVarint(base::BytesView& bytes) {
    if (bytes.empty() || bytes.front() >= 0x80) {
        return takeLongVarint(bytes);
    }
    const std::uint8_t number = bytes.front();
    bytes = bytes.subspan(1);
    return number;
}

}  // namespace

std::optional<std::uint64_t> takeWireNumber(base::BytesView& bytes, WireType wireType) {
    if (wireType == WireType::Varint) {
        return takeShortestVarint(bytes);
    }
    const std::size_t width = measureFixedWidth(wireType);
    const bool isFixed = wireType == WireType::Fixed64 || wireType == WireType::Fixed32;
    if (!isFixed || bytes.size() < width) {
        return std::nullopt;
    }
    std::uint64_t bits = 0;
    for (std::size_t i = 0; i < width; ++i) {
        bits |= std::uint64_t{bytes[i]} << (8 * i);
    }
    bytes = bytes.subspan(width);
    return bits;
}

std::optional<base::BytesView> takeWithLength(base::BytesView& bytes) {
    const std::optional<std::uint64_t> length = takeShortestVarint(bytes);
    if (!length || *length > bytes.size()) {
        return std::nullopt;
    }
    const base::BytesView content = bytes.first(static_cast<std::size_t>(*length));
    bytes = bytes.subspan(content.size());
    return content;
}

// Calls that return their results in memory would take half of the time.
[[gnu::flatten]] bool splitFields(base::BytesView bytes, std::uint64_t maxNumber,
                                  WireFields& fields) {
    if (fields.capacity() == 0) {
        fields.reserve(kUsualFieldCount);
    }
    while (!bytes.empty()) {
        const std::size_t remaining = bytes.size();
        const std::uint64_t tag = takeShortestVarint(bytes).value_or(0);
        if (tag >> 3 == 0 || tag >> 3 > maxNumber) {
            return false;
        }
        const auto wireType = static_cast<WireType>(tag & 7);
        std::optional<base::BytesView> content = base::BytesView();
        std::optional<std::uint64_t> bits = 0;
        if (wireType == WireType::LengthDelimited) {
            content = takeWithLength(bytes);
        } else {
            bits = takeWireNumber(bytes, wireType);
        }
        if (!content || !bits) {
            return false;
        }
        fields.emplace_back(static_cast<std::uint32_t>(tag >> 3), wireType, *bits, *content,
                            remaining - bytes.size());
    }
    return true;
}

void appendWireNumber(base::Bytes& out, WireType wireType, std::uint64_t bits) {
    if (wireType == WireType::Varint) {
        std::uint8_t bytes[kMaxVarintBytes];
        out.insert(out.end(), bytes,
                   google::protobuf::io::CodedOutputStream::WriteVarint64ToArray(bits, bytes));
        return;
    }
    for (std::size_t i = 0; i < measureFixedWidth(wireType); ++i) {
        out.push_back(static_cast<std::uint8_t>(bits >> (8 * i)));
    }
}

void appendTag(base::Bytes& out, std::uint64_t number, WireType wireType) {
    appendWireNumber(out, WireType::Varint, number << 3 | static_cast<std::uint64_t>(wireType));
}

void appendWithLength(base::Bytes& out, base::BytesView content) {
    appendWireNumber(out, WireType::Varint, content.size());
    out.insert(out.end(), content.begin(), content.end());
}

}  // namespace swimscope::payload
