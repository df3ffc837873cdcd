#include "engine/payload/protobuf_wire.h"

#include <google/protobuf/io/coded_stream.h>

namespace swimscope::payload {

namespace {

constexpr std::size_t kMaxVarintBytes = 10;
constexpr std::size_t kUsualFieldCount = 24;

std::size_t measureFixedWidth(WireType wireType) {
    return wireType == WireType::Fixed64 ? 8 : 4;
}

/// Unlike an optional, this type is returned in registers, which halves the time of splitFields().
struct WireNumber {
    std::uint64_t bits = 0;
    /// Number of bytes, or 0 if the input is malformed.
    std::size_t size = 0;
};

WireNumber readLongVarint(base::BytesView bytes) {
    base::BytesView rest = bytes;
    const std::optional<std::uint64_t> number = base::takeVarint(rest);
    if (!number) {
        return {};
    }
    const std::size_t size = bytes.size() - rest.size();
    const std::uint8_t last = bytes[size - 1];
    const bool overflows = size == kMaxVarintBytes && last > 1;
    return last == 0 || overflows ? WireNumber() : WireNumber{*number, size};
}

/// Nearly every tag and length has one byte, and this part is small enough to be inlined.
inline WireNumber readShortestVarint(base::BytesView bytes) {
    return bytes.empty() || bytes.front() >= 0x80 ? readLongVarint(bytes)
                                                  : WireNumber{bytes.front(), 1};
}

WireNumber readWireNumber(base::BytesView bytes, WireType wireType) {
    if (wireType == WireType::Varint) {
        return readShortestVarint(bytes);
    }
    WireNumber number{.size = measureFixedWidth(wireType)};
    const bool isFixed = wireType == WireType::Fixed64 || wireType == WireType::Fixed32;
    if (!isFixed || bytes.size() < number.size) {
        return {};
    }
    for (std::size_t i = 0; i < number.size; ++i) {
        number.bits |= std::uint64_t{bytes[i]} << (8 * i);
    }
    return number;
}

/// Also fails if the content is incomplete.
inline WireNumber readLength(base::BytesView bytes) {
    const WireNumber length = readShortestVarint(bytes);
    return length.bits > bytes.size() - length.size ? WireNumber() : length;
}

}  // namespace

std::optional<std::uint64_t> takeWireNumber(base::BytesView& bytes, WireType wireType) {
    const WireNumber number = readWireNumber(bytes, wireType);
    bytes = bytes.subspan(number.size);
    return number.size == 0 ? std::nullopt : std::optional(number.bits);
}

std::optional<base::BytesView> takeWithLength(base::BytesView& bytes) {
    const WireNumber length = readLength(bytes);
    if (length.size == 0) {
        return std::nullopt;
    }
    const base::BytesView content =
        bytes.subspan(length.size, static_cast<std::size_t>(length.bits));
    bytes = bytes.subspan(length.size + content.size());
    return content;
}

bool splitFields(base::BytesView bytes, std::uint64_t maxNumber, WireFields& fields) {
    if (fields.capacity() == 0) {
        fields.reserve(kUsualFieldCount);
    }
    while (!bytes.empty()) {
        const WireNumber tag = readShortestVarint(bytes);
        if (tag.bits >> 3 == 0 || tag.bits >> 3 > maxNumber) {
            return false;
        }
        const auto wireType = static_cast<WireType>(tag.bits & 7);
        const bool hasContent = wireType == WireType::LengthDelimited;
        const base::BytesView rest = bytes.subspan(tag.size);
        const WireNumber number = hasContent ? readLength(rest) : readWireNumber(rest, wireType);
        if (number.size == 0) {
            return false;
        }
        WireField& field = fields.emplace_back();
        field.number = static_cast<std::uint32_t>(tag.bits >> 3);
        field.wireType = wireType;
        field.size = tag.size + number.size;
        if (hasContent) {
            field.content = rest.subspan(number.size, static_cast<std::size_t>(number.bits));
            field.size += field.content.size();
        } else {
            field.bits = number.bits;
        }
        bytes = bytes.subspan(field.size);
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
