#include "engine/common/msgpack/writer.h"

#include <bit>
#include <utility>

namespace swimscope::msgpack {

void Writer::writeMarked(std::uint8_t marker, std::uint64_t number, int width) {
    m_out.push_back(marker);
    base::appendBigEndian(m_out, number, width);
}

void Writer::writeContainerHeader(std::uint8_t fixMarker, std::uint8_t marker16,
                                  std::size_t count) {
    if (count < 16) {
        m_out.push_back(static_cast<std::uint8_t>(fixMarker | count));
    } else if (count <= UINT16_MAX) {
        writeMarked(marker16, count, 2);
    } else {
        writeMarked(static_cast<std::uint8_t>(marker16 + 1), count, 4);
    }
}

void Writer::writeString(std::string_view value) {
    if (value.size() < 32) {
        m_out.push_back(static_cast<std::uint8_t>(0xa0 | value.size()));
    } else if (value.size() <= UINT16_MAX) {
        writeMarked(0xda, value.size(), 2);
    } else {
        writeMarked(0xdb, value.size(), 4);
    }
    const base::BytesView bytes = base::asBytes(value);
    m_out.insert(m_out.end(), bytes.begin(), bytes.end());
}

void Writer::writeBytesOrNil(base::BytesView value) {
    if (value.empty()) {
        writeNil();
    } else {
        writeBytes(value);
    }
}

void Writer::writeUint(std::uint64_t value) {
    if (value <= INT8_MAX) {
        m_out.push_back(static_cast<std::uint8_t>(value));
    } else if (value <= UINT8_MAX) {
        writeMarked(0xcc, value, 1);
    } else if (value <= UINT16_MAX) {
        writeMarked(0xcd, value, 2);
    } else if (value <= UINT32_MAX) {
        writeMarked(0xce, value, 4);
    } else {
        writeMarked(0xcf, value, 8);
    }
}

void Writer::writeInt(std::int64_t value) {
    const auto bits = static_cast<std::uint64_t>(value);
    if (value >= 0) {
        writeUint(bits);
    } else if (value >= -32) {
        m_out.push_back(static_cast<std::uint8_t>(bits));
    } else if (value >= INT8_MIN) {
        writeMarked(0xd0, bits, 1);
    } else {
        writeSignedForm(value);
    }
}

void Writer::writeSignedForm(std::int64_t value) {
    const auto bits = static_cast<std::uint64_t>(value);
    if (std::in_range<std::int16_t>(value)) {
        writeMarked(0xd1, bits, 2);
    } else if (std::in_range<std::int32_t>(value)) {
        writeMarked(0xd2, bits, 4);
    } else {
        writeMarked(0xd3, bits, 8);
    }
}

void Writer::writeDouble(double value) {
    writeMarked(0xcb, std::bit_cast<std::uint64_t>(value), 8);
}

}  // namespace swimscope::msgpack
