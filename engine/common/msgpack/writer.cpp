#include "engine/common/msgpack/writer.h"

#include <cstring>

namespace swimscope::wire {

MsgpackWriter::MsgpackWriter(base::Bytes& out, std::size_t bound) : m_out(out) {
    const std::size_t start = out.size();
    out.resize(start + bound);
    m_next = out.data() + start;
}

void MsgpackWriter::finish() {
    m_out.resize(static_cast<std::size_t>(m_next - m_out.data()));
}

void MsgpackWriter::writeBigEndian(std::uint64_t value, std::size_t width) {
    for (std::size_t i = width; i > 0; --i) {
        writeByte(static_cast<std::uint8_t>(value >> (8 * (i - 1))));
    }
}

void MsgpackWriter::writeKey(std::string_view name) {
    writeByte(static_cast<std::uint8_t>(0xa0 | name.size()));
    std::memcpy(m_next, name.data(), name.size());
    m_next += name.size();
}

void MsgpackWriter::writeText(std::string_view value) {
    if (value.size() < 32) {
        writeByte(static_cast<std::uint8_t>(0xa0 | value.size()));
    } else if (value.size() <= 0xffff) {
        writeByte(0xda);
        writeBigEndian(value.size(), 2);
    } else {
        writeByte(0xdb);
        writeBigEndian(value.size(), 4);
    }
    if (!value.empty()) {
        std::memcpy(m_next, value.data(), value.size());
        m_next += value.size();
    }
}

void MsgpackWriter::writeUnsigned(std::uint64_t value) {
    if (value < 0x80) {
        writeByte(static_cast<std::uint8_t>(value));
    } else if (value <= 0xff) {
        writeByte(0xcc);
        writeBigEndian(value, 1);
    } else if (value <= 0xffff) {
        writeByte(0xcd);
        writeBigEndian(value, 2);
    } else if (value <= 0xffffffff) {
        writeByte(0xce);
        writeBigEndian(value, 4);
    } else {
        writeByte(0xcf);
        writeBigEndian(value, 8);
    }
}

void MsgpackWriter::writeSigned(std::int64_t value) {
    const auto bits = static_cast<std::uint64_t>(value);
    if (value >= 0) {
        writeUnsigned(bits);
    } else if (value >= -32) {
        writeByte(static_cast<std::uint8_t>(bits));
    } else if (value >= INT8_MIN) {
        writeByte(0xd0);
        writeBigEndian(bits, 1);
    } else if (value >= INT16_MIN) {
        writeByte(0xd1);
        writeBigEndian(bits, 2);
    } else if (value >= INT32_MIN) {
        writeByte(0xd2);
        writeBigEndian(bits, 4);
    } else {
        writeByte(0xd3);
        writeBigEndian(bits, 8);
    }
}

}  // namespace swimscope::wire
