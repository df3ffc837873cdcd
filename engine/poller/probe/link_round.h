#pragma once

#include <cstddef>
#include <optional>

namespace swimscope::poller {

/// One probe attempt for a pair of nodes. `from` and `to` are indexes into the round's member list.
struct LinkTask {
    std::size_t from = 0;
    std::size_t to = 0;
    unsigned attempt = 1;
    /// If true, tests only whether packets from `from` arrive at `to`, not the full round trip.
    bool oneWay = false;

    /// Returns the node that receives the indirect probe request, normally `from`. A one-way test
    /// asks `to` instead, because it checks whether `to` receives an ack sent by `from`.
    std::size_t helper() const { return oneWay ? to : from; }
    LinkTask retry() const { return {from, to, attempt + 1, oneWay}; }
};

/// Iterates over all ordered pairs of `members` nodes, using each helper once before reusing any:
/// first all pairs (i, i+1), then (i, i+2), and so on.
class LinkRound {
public:
    LinkRound() = default;
    explicit LinkRound(std::size_t members) : m_members(members) {}

    std::size_t pairCount() const { return m_members < 2 ? 0 : m_members * (m_members - 1); }
    /// Returns the current pair without advancing, or nullopt at the end.
    std::optional<LinkTask> current() const {
        if (m_index >= pairCount()) {
            return std::nullopt;
        }
        const std::size_t from = m_index % m_members;
        return LinkTask{from, (from + 1 + m_index / m_members) % m_members};
    }
    void advance() { ++m_index; }

private:
    std::size_t m_members = 0;
    std::size_t m_index = 0;
};

}  // namespace swimscope::poller
