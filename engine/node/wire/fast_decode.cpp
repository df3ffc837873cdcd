#include "engine/node/wire/fast_decode.h"

#include <cstring>
#include <limits>
#include <string_view>

namespace swimscope::wire {

namespace {

/// Reads canonical msgpack and fails at the first unexpected byte.
class CanonicalReader {
public:
    explicit CanonicalReader(base::BytesView bytes)
        : m_next(bytes.data()), m_end(bytes.data() + bytes.size()) {}

    bool isValid() const { return m_valid; }
    base::BytesView rest() const { return {m_next, m_end}; }

    /// Consumes exactly `literal`. The compile-time length lets the compiler inline the comparison.
    template <std::size_t Size>
    CanonicalReader& expect(const char (&literal)[Size]) {
        constexpr std::size_t kLength = Size - 1;
        if (remaining() < kLength || std::memcmp(m_next, literal, kLength) != 0) {
            return fail();
        }
        m_next += kLength;
        return *this;
    }
    template <typename Number>
    CanonicalReader& readNumber(Number& out) {
        if (m_next != m_end && *m_next < 0x80) {
            out = static_cast<Number>(*m_next++);
            return *this;
        }
        const std::uint64_t value = readWideNumber();
        if (value > std::numeric_limits<Number>::max()) {
            return fail();
        }
        out = static_cast<Number>(value);
        return *this;
    }
    /// Reads a string of up to 65,535 bytes. Nil is read as empty.
    CanonicalReader& readText(base::BytesView& out) {
        const std::uint8_t first = readByte();
        std::size_t length = 0;
        if (first >= 0xa0 && first < 0xc0) {
            length = first - 0xa0u;
        } else if (first == 0xda) {
            length = std::size_t{readByte()} << 8;
            length |= readByte();
        } else if (first != 0xc0) {
            return fail();
        }
        if (length > remaining()) {
            return fail();
        }
        out = {m_next, length};
        m_next += length;
        return *this;
    }
    CanonicalReader& readText(std::string_view& out) {
        base::BytesView bytes;
        readText(bytes);
        out = {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
        return *this;
    }

private:
    static constexpr std::uint64_t kNoNumber = ~std::uint64_t{0};

    std::size_t remaining() const { return static_cast<std::size_t>(m_end - m_next); }
    /// Marks the reader as failed, so that all later reads fail too.
    CanonicalReader& fail() {
        m_valid = false;
        m_next = m_end;
        return *this;
    }
    std::uint64_t readWideNumber() {
        const std::uint8_t first = readByte();
        if (first < 0xcc || first > 0xce) {
            return kNoNumber;
        }
        const std::size_t width = std::size_t{1} << (first - 0xcc);
        std::uint64_t value = 0;
        for (std::size_t i = 0; i < width; ++i) {
            value = value << 8 | readByte();
        }
        return value;
    }
    std::uint8_t readByte() {
        if (m_next == m_end) {
            m_valid = false;
            return 0;
        }
        return *m_next++;
    }

    const std::uint8_t* m_next;
    const std::uint8_t* m_end;
    bool m_valid = true;
};

}  // namespace

[[gnu::flatten]] bool fastDecodeAlive(base::BytesView body, Alive& alive) {
    CanonicalReader reader(body);
    reader
        .expect(
            "\x86\xa4"
            "Addr")
        .readText(alive.addr);
    reader
        .expect(
            "\xab"
            "Incarnation")
        .readNumber(alive.incarnation);
    reader
        .expect(
            "\xa4"
            "Meta")
        .readText(alive.meta);
    reader
        .expect(
            "\xa4"
            "Node")
        .readText(alive.node);
    reader
        .expect(
            "\xa4"
            "Port")
        .readNumber(alive.port);
    reader
        .expect(
            "\xa3"
            "Vsn")
        .readText(alive.vsn);
    return reader.isValid();
}

[[gnu::flatten]] bool fastReadNodeState(base::BytesView& bytes, PushNodeState& node) {
    CanonicalReader reader(bytes);
    std::uint8_t state = 0;
    reader
        .expect(
            "\x87\xa4"
            "Addr")
        .readText(node.addr);
    reader
        .expect(
            "\xab"
            "Incarnation")
        .readNumber(node.incarnation);
    reader
        .expect(
            "\xa4"
            "Meta")
        .readText(node.meta);
    reader
        .expect(
            "\xa4"
            "Name")
        .readText(node.name);
    reader
        .expect(
            "\xa4"
            "Port")
        .readNumber(node.port);
    reader
        .expect(
            "\xa5"
            "State")
        .readNumber(state);
    reader
        .expect(
            "\xa3"
            "Vsn")
        .readText(node.vsn);
    if (!reader.isValid()) {
        return false;
    }
    node.state = state;
    bytes = reader.rest();
    return true;
}

}  // namespace swimscope::wire
