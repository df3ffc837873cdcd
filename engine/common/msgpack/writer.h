#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/msgpack/field.h"

namespace swimscope::msgpack {

/// Appends msgpack to a buffer, in the forms of protocol.md section 11: strings and byte strings as
/// fixstr, str16 or str32 (never str8 or bin), and numbers in the smallest form.
class Writer {
public:
    explicit Writer(base::Bytes& out) : m_out(out) {}

    void writeMapHeader(std::size_t fields) { writeContainerHeader(0x80, 0xde, fields); }
    void writeArrayHeader(std::size_t items) { writeContainerHeader(0x90, 0xdc, items); }
    void writeString(std::string_view value);
    void writeBytes(base::BytesView value) { writeString(base::asText(value)); }
    /// Writes nil if `value` is empty, as Go usually does.
    void writeBytesOrNil(base::BytesView value);
    void writeNil() { m_out.push_back(0xc0); }
    void writeBool(bool value) { m_out.push_back(value ? 0xc3 : 0xc2); }
    void writeUint(std::uint64_t value);
    /// Uses a signed form only for a negative value.
    void writeInt(std::int64_t value);
    /// Writes an int16, int32 or int64, also for a positive value.
    void writeSignedForm(std::int64_t value);
    void writeDouble(double value);
    /// Writes a form that the caller has chosen: its marker and the lowest `width` bytes of
    /// `number`.
    void writeMarked(std::uint8_t marker, std::uint64_t number, int width);

    template <typename Item>
    void writeArray(const std::vector<Item>& items) {
        writeArrayHeader(items.size());
        for (const Item& item : items) {
            write(item);
        }
    }
    /// Writes one entry of a map. Empty bytes are written as nil.
    void writeField(std::string_view key, const auto& value) {
        writeString(key);
        write(value);
    }
    /// Writes a map with these fields in the given order.
    template <typename... Values>
    void writeFields(const Field<Values>&... fields) {
        writeMapHeader(sizeof...(fields));
        (writeField(fields.key, fields.value), ...);
    }

private:
    void write(bool value) { writeBool(value); }
    void write(std::unsigned_integral auto value) { writeUint(value); }
    void write(std::int64_t value) { writeInt(value); }
    void write(double value) { writeDouble(value); }
    void write(std::string_view value) { writeString(value); }
    void write(base::BytesView value) { writeBytesOrNil(value); }
    void write(const base::Bytes& value) { writeBytesOrNil(value); }
    void write(const std::invocable auto& callback) { callback(); }
    template <typename Item>
    void write(const std::vector<Item>& items) {
        writeArray(items);
    }
    /// `marker16` is the marker with a count of two bytes. The next marker has four.
    void writeContainerHeader(std::uint8_t fixMarker, std::uint8_t marker16, std::size_t count);

    base::Bytes& m_out;
};

}  // namespace swimscope::msgpack
