#pragma once

#include <cstdint>
#include <string_view>

#include "engine/common/base/bytes.h"

namespace swimscope::wire {

/// Writes msgpack in the forms of protocol.md section 11: strings and byte strings as fixstr, str16
/// or str32 (never str8 or bin), numbers in the smallest unsigned form, and nil for absent bytes.
class MsgpackWriter {
public:
    /// Grows `out` by `bound` bytes, which the writes must not exceed. finish() trims the unused
    /// part.
    MsgpackWriter(base::Bytes& out, std::size_t bound);

    /// Returns the maximum encoded size of a string of `length` bytes.
    static constexpr std::size_t maxEncodedStringSize(std::size_t length) { return 5 + length; }
    static constexpr std::size_t kNumberBound = 9;

    void writeByte(std::uint8_t value) { *m_next++ = value; }
    void writeMapHeader(std::uint8_t fields) {
        writeByte(static_cast<std::uint8_t>(0x80 | fields));
    }
    void writeKey(std::string_view name);
    void writeText(std::string_view value);
    void writeBytes(base::BytesView value) { writeText(base::asText(value)); }
    void writeNil() { writeByte(0xc0); }
    void writeBool(bool value) { writeByte(value ? 0xc3 : 0xc2); }
    void writeUnsigned(std::uint64_t value);
    void writeSigned(std::int64_t value);

    void finish();

private:
    void writeBigEndian(std::uint64_t value, std::size_t width);

    base::Bytes& m_out;
    std::uint8_t* m_next;
};

}  // namespace swimscope::wire
