#pragma once

#include <concepts>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/msgpack/field.h"
#include "engine/common/msgpack/reader.h"

namespace swimscope::msgpack {

/// Maximum number of array elements and map entries that one Unpacker reads. An element of one byte
/// can take 64 bytes after decoding. The Serf state of 200,000 members fits.
inline constexpr std::size_t kMaxUnpackedElements = 1u << 19;

/// Reads msgpack into the fields of a struct. Every read returns false on malformed or mismatched
/// input, and after kMaxUnpackedElements elements. Strings are copied, so that the struct
/// outlives the input buffer.
class Unpacker {
public:
    explicit Unpacker(base::BytesView bytes) : m_reader(bytes), m_all(bytes) {}

    /// Reads a map and calls `field` for each key. The callback must consume the value, or return
    /// false to abort. Nil is read as an empty map.
    bool readMap(const std::function<bool(std::string_view key)>& field);
    /// Reads a map into these fields. Unknown keys are skipped, and absent fields keep their
    /// values.
    template <typename... Values>
    bool readFields(const Field<Values>&... fields) {
        return readMap([&](std::string_view key) { return readField(key, fields...); });
    }
    /// Reads an array and calls `item` to consume each element. Nil is read as an empty array.
    bool readArray(const std::function<bool()>& item);
    bool read(std::string& out);
    /// Reads a string without copying it. The view refers to the input.
    bool read(std::string_view& out) { return m_reader.readText(out); }
    bool read(base::Bytes& out);
    bool read(bool& out) { return m_reader.readBool(out); }
    bool read(std::int64_t& out) { return m_reader.readSigned(out); }
    bool read(std::uint64_t& out) { return readUnsigned(UINT64_MAX, out); }
    bool read(std::uint32_t& out) { return readUnsigned(UINT32_MAX, out); }
    bool read(std::uint16_t& out) { return readUnsigned(UINT16_MAX, out); }
    bool read(std::uint8_t& out) { return readUnsigned(UINT8_MAX, out); }
    /// Reads a float64 or float32. Integers are rejected.
    bool read(double& out);
    bool skip() { return m_reader.skip(); }
    /// If the next value is nil, consumes it and returns true. Any other value is left unread.
    bool takeNil() { return m_reader.takeNil(); }

    /// Returns the bytes that have not been read yet.
    base::BytesView remainingBytes() const { return m_all.last(m_reader.remaining()); }

private:
    bool read(const std::invocable auto& callback) { return callback(); }
    template <typename Item>
    bool read(std::vector<Item>& items) {
        return readArray([&] { return read(items.emplace_back()); });
    }
    bool readField(std::string_view /*unknownKey*/) { return skip(); }
    bool readField(std::string_view key, const auto& first, const auto&... rest) {
        return key == first.key ? read(first.value) : readField(key, rest...);
    }
    template <typename Number>
    bool readUnsigned(std::uint64_t max, Number& out) {
        std::uint64_t value = 0;
        if (!m_reader.readUnsigned(max, value)) {
            return false;
        }
        out = static_cast<Number>(value);
        return true;
    }
    bool readCollectionHeader(Reader::StructForm expected, std::uint32_t& count);

    Reader m_reader;
    base::BytesView m_all;
    std::size_t m_elementCount = 0;
};

}  // namespace swimscope::msgpack
