#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string_view>

#include "engine/common/base/bytes.h"

namespace swimscope::msgpack {

/// Backing storage for the rare field that cannot point into the input (a byte string sent as an
/// integer array). Clearing it invalidates messages decoded with it.
using Scratch = std::deque<base::Bytes>;

/// Zero-copy msgpack reader that accepts the variants in protocol.md 1.4: byte strings in any
/// string, binary or integer-array form, nil as the zero value, and integers that are wider than
/// necessary. A general-purpose library would hide how an integer was encoded. The encoding matters
/// here, because `01` is a valid bool and `cc 01` is not. Each read returns false on invalid input
/// and leaves the position unspecified.
class Reader {
public:
    enum class StructForm { Map, Array };

    explicit Reader(base::BytesView bytes)
        : m_next(bytes.data()), m_end(bytes.data() + bytes.size()) {}

    /// Reads a struct header: a map, an array of fields, or nil for a zero-valued struct.
    bool readStruct(StructForm& form, std::uint32_t& fields);
    bool readText(std::string_view& out);
    /// Reads a byte string, or nullopt for nil. A string sent as an array is stored in `scratch`.
    bool readBytes(std::optional<base::BytesView>& out, Scratch& scratch);
    /// Reads the available part of a possibly truncated string. Does not accept the integer-array
    /// form.
    bool readPartialString(base::BytesView& out);
    /// Reads an unsigned integer, failing if it exceeds `max`.
    bool readUnsigned(std::uint64_t max, std::uint64_t& out);
    bool readSigned(std::int64_t& out);
    bool readBool(bool& out);
    /// Skips one value of any type, nested at most kMaxMsgpackDepth levels deep.
    bool skip();
    /// If the next value is nil, consumes it and returns true. Any other value is left unread.
    bool takeNil();

    std::size_t remaining() const { return static_cast<std::size_t>(m_end - m_next); }

private:
    struct Integer {
        std::uint64_t magnitude = 0;
        bool negative = false;
    };

    bool readBigEndian(std::size_t width, std::uint64_t& out);
    bool readInteger(Integer& out);
    bool readStringHeader(std::uint8_t first, std::uint64_t& length);
    bool takeBytes(std::uint64_t length, base::BytesView& out);
    bool readIntArray(std::uint8_t first, base::BytesView& out, Scratch& scratch);

    const std::uint8_t* m_next;
    const std::uint8_t* m_end;
};

}  // namespace swimscope::msgpack
