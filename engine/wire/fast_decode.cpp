#include "engine/wire/fast_decode.h"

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
    CanonicalReader& number(Number& out) {
        if (m_next != m_end && *m_next < 0x80) {
            out = static_cast<Number>(*m_next++);
            return *this;
        }
        const std::uint64_t value = wideNumber();
        if (value > std::numeric_limits<Number>::max()) {
            return fail();
        }
        out = static_cast<Number>(value);
        return *this;
    }
    /// Reads a string of up to 65,535 bytes. Nil is read as empty.
    CanonicalReader& text(base::BytesView& out) {
        const std::uint8_t first = byte();
        std::size_t length = 0;
        if (first >= 0xa0 && first < 0xc0) {
            length = first - 0xa0u;
        } else if (first == 0xda) {
            length = std::size_t{byte()} << 8;
            length |= byte();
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
    CanonicalReader& text(std::string_view& out) {
        base::BytesView bytes;
        text(bytes);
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
    std::uint64_t wideNumber() {
        const std::uint8_t first = byte();
        if (first < 0xcc || first > 0xce) {
            return kNoNumber;
        }
        const std::size_t width = std::size_t{1} << (first - 0xcc);
        std::uint64_t value = 0;
        for (std::size_t i = 0; i < width; ++i) {
            value = value << 8 | byte();
        }
        return value;
    }
    std::uint8_t byte() {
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
        .text(alive.addr);
    reader
        .expect(
            "\xab"
            "Incarnation")
        .number(alive.incarnation);
    reader
        .expect(
            "\xa4"
            "Meta")
        .text(alive.meta);
    reader
        .expect(
            "\xa4"
            "Node")
        .text(alive.node);
    reader
        .expect(
            "\xa4"
            "Port")
        .number(alive.port);
    reader
        .expect(
            "\xa3"
            "Vsn")
        .text(alive.vsn);
    return reader.isValid();
}

[[gnu::flatten]] bool fastTakeNodeState(base::BytesView& bytes, PushNodeState& node) {
    CanonicalReader reader(bytes);
    std::uint8_t state = 0;
    reader
        .expect(
            "\x87\xa4"
            "Addr")
        .text(node.addr);
    reader
        .expect(
            "\xab"
            "Incarnation")
        .number(node.incarnation);
    reader
        .expect(
            "\xa4"
            "Meta")
        .text(node.meta);
    reader
        .expect(
            "\xa4"
            "Name")
        .text(node.name);
    reader
        .expect(
            "\xa4"
            "Port")
        .number(node.port);
    reader
        .expect(
            "\xa5"
            "State")
        .number(state);
    reader
        .expect(
            "\xa3"
            "Vsn")
        .text(node.vsn);
    if (!reader.isValid()) {
        return false;
    }
    node.state = state;
    bytes = reader.rest();
    return true;
}

}  // namespace swimscope::wire
