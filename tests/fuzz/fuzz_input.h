#pragma once

#include <algorithm>
#include <cstdint>

#include "engine/common/base/bytes.h"

namespace swimscope::fuzz {

/// Consumes small values from the front of a fuzz input. Returns zeros once the input is exhausted.
class FuzzInput {
public:
    explicit FuzzInput(base::BytesView bytes) : m_rest(bytes) {}

    bool empty() const { return m_rest.empty(); }
    std::uint8_t byte() {
        if (m_rest.empty()) {
            return 0;
        }
        const std::uint8_t first = m_rest.front();
        m_rest = m_rest.subspan(1);
        return first;
    }
    std::uint16_t word() {
        const std::uint8_t high = byte();
        return static_cast<std::uint16_t>(high << 8 | byte());
    }
    std::size_t below(std::size_t bound) { return byte() % bound; }
    bool flag() { return (byte() & 1) != 0; }
    /// Consumes `count` bytes, or all remaining bytes if there are fewer.
    base::BytesView take(std::size_t count) {
        const base::BytesView taken = m_rest.first(std::min(count, m_rest.size()));
        m_rest = m_rest.subspan(taken.size());
        return taken;
    }

private:
    base::BytesView m_rest;
};

}  // namespace swimscope::fuzz
