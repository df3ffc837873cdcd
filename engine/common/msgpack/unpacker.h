#pragma once

#include <concepts>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/msgpack/reader.h"

namespace swimscope::app_protocols {

/// One field of a Go struct, which is encoded as a map entry. `value` is either a reference to a
/// variable or a callback that reads or writes the value itself.
template <typename Value>
struct Field {
    std::string_view key;
    Value value;
};
template <typename Value>
Field(std::string_view, Value&&) -> Field<Value>;

/// Appends msgpack values to a growing buffer. Uses the same encodings as wire::MsgpackWriter and
/// adds the arrays, large maps and floats that memberlist does not need.
class Packer {
public:
    explicit Packer(base::Bytes& out) : m_out(out) {}

    void writeMapHeader(std::size_t fields) { writeHeader(0x80, 0xde, fields); }
    void writeArrayHeader(std::size_t items) { writeHeader(0x90, 0xdc, items); }
    void writeString(std::string_view value);
    void writeBytes(base::BytesView value) { writeString(base::asText(value)); }
    /// Writes nil if `value` is empty, otherwise the bytes.
    void writeBytesOrNil(base::BytesView value);
    void writeNil() { m_out.push_back(0xc0); }
    void writeBool(bool value) { m_out.push_back(value ? 0xc3 : 0xc2); }
    void writeUint(std::uint64_t value);
    void writeInt(std::int64_t value);
    /// Writes an int16, int32 or int64, also for a positive value.
    void writeSignedForm(std::int64_t value);
    void writeDouble(double value);
    template <typename Item>
    void writeArray(const std::vector<Item>& items) {
        writeArrayHeader(items.size());
        for (const Item& item : items) {
            write(item);
        }
    }
    /// Writes a map with these fields in the given order. An empty base::Bytes is written as nil.
    template <typename... Values>
    void writeFields(const Field<Values>&... fields) {
        writeMapHeader(sizeof...(fields));
        ((writeString(fields.key), write(fields.value)), ...);
    }

private:
    void write(bool value) { writeBool(value); }
    void write(std::unsigned_integral auto value) { writeUint(value); }
    void write(std::int64_t value) { writeInt(value); }
    void write(double value) { writeDouble(value); }
    void write(std::string_view value) { writeString(value); }
    void write(const base::Bytes& value) { writeBytesOrNil(value); }
    void write(const std::invocable auto& callback) { callback(); }
    template <typename Item>
    void write(const std::vector<Item>& items) {
        writeArray(items);
    }
    void writeHeader(std::uint8_t fix, std::uint8_t wide, std::size_t count);

    base::Bytes& m_out;
};

/// Sequential msgpack reader for Serf messages. Every read returns false on malformed or mismatched
/// input, and after kMaxUnpackedElements elements. Strings are copied, because Serf messages are
/// small and outlive the input buffer.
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
    bool readCollectionHeader(wire::MsgpackReader::StructForm expected, std::uint32_t& count);

    wire::MsgpackReader m_reader;
    base::BytesView m_all;
    std::size_t m_elementCount = 0;
};

}  // namespace swimscope::app_protocols
