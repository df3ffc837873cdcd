#include "engine/common/msgpack/unpacker.h"

#include <bit>
#include <cmath>
#include <utility>

#include "engine/common/msgpack/writer.h"
#include "engine/node/app_protocols/limits.h"

namespace swimscope::app_protocols {

namespace {

void appendBigEndian(base::Bytes& out, std::uint64_t value, int width) {
    for (int shift = 8 * (width - 1); shift >= 0; shift -= 8) {
        out.push_back(static_cast<std::uint8_t>(value >> shift));
    }
}

std::uint64_t readBigEndian(base::BytesView bytes, std::size_t width) {
    std::uint64_t value = 0;
    for (std::size_t i = 0; i < width; ++i) {
        value = value << 8 | bytes[i];
    }
    return value;
}

}  // namespace

void Packer::writeHeader(std::uint8_t fix, std::uint8_t wide, std::size_t count) {
    if (count < 16) {
        m_out.push_back(static_cast<std::uint8_t>(fix | count));
    } else if (count <= 0xffff) {
        m_out.push_back(wide);
        appendBigEndian(m_out, count, 2);
    } else {
        m_out.push_back(static_cast<std::uint8_t>(wide + 1));
        appendBigEndian(m_out, count, 4);
    }
}

void Packer::writeString(std::string_view value) {
    wire::MsgpackWriter writer(m_out, wire::MsgpackWriter::maxEncodedStringSize(value.size()));
    writer.writeText(value);
    writer.finish();
}

void Packer::writeBytesOrNil(base::BytesView value) {
    if (value.empty()) {
        writeNil();
    } else {
        writeBytes(value);
    }
}

void Packer::writeUint(std::uint64_t value) {
    wire::MsgpackWriter writer(m_out, wire::MsgpackWriter::kNumberBound);
    writer.writeUnsigned(value);
    writer.finish();
}

void Packer::writeInt(std::int64_t value) {
    wire::MsgpackWriter writer(m_out, wire::MsgpackWriter::kNumberBound);
    writer.writeSigned(value);
    writer.finish();
}

void Packer::writeSignedForm(std::int64_t value) {
    const auto bits = static_cast<std::uint64_t>(value);
    if (std::in_range<std::int16_t>(value)) {
        m_out.push_back(0xd1);
        appendBigEndian(m_out, bits, 2);
    } else if (std::in_range<std::int32_t>(value)) {
        m_out.push_back(0xd2);
        appendBigEndian(m_out, bits, 4);
    } else {
        m_out.push_back(0xd3);
        appendBigEndian(m_out, bits, 8);
    }
}

void Packer::writeDouble(double value) {
    m_out.push_back(0xcb);
    appendBigEndian(m_out, std::bit_cast<std::uint64_t>(value), 8);
}

bool Unpacker::readCollectionHeader(wire::MsgpackReader::StructForm expected,
                                    std::uint32_t& count) {
    wire::MsgpackReader::StructForm form{};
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
    if (!readCollectionHeader(wire::MsgpackReader::StructForm::Map, count)) {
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
    if (!readCollectionHeader(wire::MsgpackReader::StructForm::Array, count)) {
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
    wire::Scratch scratch;
    if (!m_reader.readBytes(bytes, scratch)) {
        return false;
    }
    out = base::toBytes(bytes.value_or(base::BytesView{}));
    return true;
}

bool Unpacker::read(double& out) {
    const base::BytesView value = remainingBytes();
    if (value.size() >= 9 && value[0] == 0xcb) {
        out = std::bit_cast<double>(readBigEndian(value.subspan(1), 8));
    } else if (value.size() >= 5 && value[0] == 0xca) {
        out = std::bit_cast<float>(static_cast<std::uint32_t>(readBigEndian(value.subspan(1), 4)));
    } else {
        return false;
    }
    return m_reader.skip();
}

}  // namespace swimscope::app_protocols
