#pragma once

#include <cstdint>
#include <span>
#include <utility>

namespace swimscope::base {

/// Seeded pseudorandom generator (xoshiro256**). Avoids the standard distributions, which differ
/// between libraries, so that a seed reproduces a run exactly on every platform.
class Random {
public:
    explicit Random(std::uint64_t seed);

    std::uint64_t next();
    /// Returns a uniform value in [0, bound), or 0 if `bound` is 0.
    std::uint64_t nextBelow(std::uint64_t bound);
    /// Returns a uniform value in [0, 1).
    double nextDouble();
    void fill(std::span<std::uint8_t> out);

    /// Shuffles `items` in place (Fisher-Yates).
    template <typename T>
    void shuffle(std::span<T> items) {
        for (std::size_t i = items.size(); i > 1; --i) {
            std::swap(items[i - 1], items[nextBelow(i)]);
        }
    }

private:
    std::uint64_t m_state[4];
};

}  // namespace swimscope::base
