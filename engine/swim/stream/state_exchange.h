#pragma once

#include <span>

#include "engine/base/result.h"
#include "engine/swim/membership/state_updater.h"
#include "engine/swim/node_core.h"
#include "engine/swim/stream/table_state.h"
#include "engine/wire/stream_codec.h"

namespace swimscope::swim {

struct PushPullSize {
    std::size_t nodes = 0;
    std::size_t userState = 0;
    /// Bytes of everything.
    std::size_t wire = 0;
};

/// What a push/pull carries: our table and the application's state, and what theirs changes here
/// (protocol.md 6.3, 6.4). It comes as bytes, or as a table between nodes that share pools, at a
/// cost that then depends on the news and not on the size of the cluster; the rules are the same.
class StateExchange {
public:
    StateExchange(NodeCore& core, StateUpdater& updater) : m_core(core), m_updater(updater) {}

    /// Whether push/pulls hand over tables instead of bytes.
    bool exchangesTables() const;
    /// Our table and the application's state, compressed if we compress; as long as neither
    /// changes it is written only once.
    const base::Bytes& encodeLocalState(bool join) const;

    /// An error, and nothing changed, when one row or the application refuses the whole of it.
    base::Status merge(const wire::PushPull& remote, bool join, const base::Endpoint& peer);
    base::Status merge(const TableState& remote, bool join, const base::Endpoint& peer);

    /// After we sent ours: who has our name there?
    void checkNameConflict(const wire::PushPull& remote);
    void checkNameConflict(const TableState& remote);

private:
    base::Status checkMergeVeto(std::span<const wire::PushNodeState> rows) const;
    void mergeRow(const wire::PushNodeState& row, const base::Endpoint& peer);

    NodeCore& m_core;
    StateUpdater& m_updater;
};

}  // namespace swimscope::swim
