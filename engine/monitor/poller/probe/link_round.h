#pragma once

#include <cstddef>
#include <utility>

namespace swimscope::poller {

/// Returns the number of ordered pairs of `nodes` nodes.
inline std::size_t countLinks(std::size_t nodes) {
    return nodes < 2 ? 0 : nodes * (nodes - 1);
}

/// Returns the node indexes of the ordered pair at `position`, which must be less than
/// countLinks(). The order uses each helper once before reusing any: first all pairs (i, i+1), then
/// (i, i+2), and so on. The second half has the reverse directions in the same order, so that the
/// two tests of a link are half a rotation apart.
inline std::pair<std::size_t, std::size_t> selectLink(std::size_t nodes, std::size_t position) {
    const std::size_t from = position % nodes;
    const std::size_t step = 1 + position / nodes;
    const std::size_t half = nodes / 2;
    return {from, (from + (step <= half ? step : nodes - (step - half))) % nodes};
}

}  // namespace swimscope::poller
