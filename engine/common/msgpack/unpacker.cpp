#include "engine/common/msgpack/unpacker.h"

#include <bit>

namespace swimscope::msgpack {

bool Unpacker::readCollectionHeader(Reader::StructForm expected, std::uint32_t& count) {
    Reader::StructForm form{};
    if (takeNil()) {
        count = 0;
        return true;
    }
    if (!m_reader.readStruct(form, count) || form != expected) {
        return false;
    }
    m_elementCount += count;
    // Each element takes at least one byte, so an impossible count can be rejected up front.
    return count <= m_reader.remaining() && m_elementCount <= kMaxUnpackedElements;
}

bool Unpacker::readMap(const std::function<bool(std::string_view key)>& field) {
    std::uint32_t count = 0;
    if (!readCollectionHeader(Reader::StructForm::Map, count)) {
        return false;
    }
    for (std::uint32_t i = 0; i < count; ++i) {
        std::string_view key;
        if (!m_reader.readText(key) || !field(key)) {
            return false;
        }
    }
    return true;
}

bool Unpacker::readArray(const std::function<bool()>& item) {
    std::uint32_t count = 0;
    if (!readCollectionHeader(Reader::StructForm::Array, count)) {
        return false;
    }
    for (std::uint32_t i = 0; i < count; ++i) {
        if (!item()) {
            return false;
        }
    }
    return true;
}

bool Unpacker::read(std::string& out) {
    std::string_view text;
    if (!m_reader.readText(text)) {
        return false;
    }
    out = text;
    return true;
}

bool Unpacker::read(base::Bytes& out) {
    std::optional<base::BytesView> bytes;
    Scratch scratch;
    if (!m_reader.readBytes(bytes, scratch)) {
        return false;
    }
    out = base::toBytes(bytes.value_or(base::BytesView{}));
    return true;
}

bool Unpacker::read(double& out) {
    const base::BytesView value = remainingBytes();
    if (value.size() >= 9 && value[0] == 0xcb) {
        out = std::bit_cast<double>(base::readBigEndian(value.subspan(1, 8)));
    } else if (value.size() >= 5 && value[0] == 0xca) {
        out = std::bit_cast<float>(
            static_cast<std::uint32_t>(base::readBigEndian(value.subspan(1, 4))));
    } else {
        return false;
    }
    return m_reader.skip();
}

}  // namespace swimscope::msgpack
