#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "engine/common/base/bytes.h"

/// The wire format of protobuf. A reader rejects groups and padded varints, so that whatever it
/// returns is written again with the same bytes. Callable from any thread.
namespace swimscope::payload {

inline constexpr std::uint64_t kMaxFieldNumber = (1u << 29) - 1;

/// The low three bits of a tag.
enum class WireType : std::uint8_t { Varint = 0, Fixed64 = 1, LengthDelimited = 2, Fixed32 = 5 };

struct WireField {
    std::uint32_t number = 0;
    WireType wireType = WireType::Varint;
    /// The value of a varint or a fixed-width field.
    std::uint64_t bits = 0;
    base::BytesView content{};
    /// Number of bytes, including the tag and the length.
    std::size_t size = 0;
};
using WireFields = std::vector<WireField>;

/// Consumes a varint or a fixed-width number.
std::optional<std::uint64_t> takeWireNumber(base::BytesView& bytes, WireType wireType);
/// Consumes a length and its content.
std::optional<base::BytesView> takeWithLength(base::BytesView& bytes);
/// Appends the fields of one message, without descending into them. Returns false if `bytes` is
/// malformed or has a field number above `maxNumber`.
bool splitFields(base::BytesView bytes, std::uint64_t maxNumber, WireFields& fields);

void appendWireNumber(base::Bytes& out, WireType wireType, std::uint64_t bits);
void appendTag(base::Bytes& out, std::uint64_t number, WireType wireType);
void appendWithLength(base::Bytes& out, base::BytesView content);

}  // namespace swimscope::payload
