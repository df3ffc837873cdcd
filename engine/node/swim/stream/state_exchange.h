#pragma once

#include <span>

#include "engine/common/base/result.h"
#include "engine/node/swim/membership/state_updater.h"
#include "engine/node/swim/node_core.h"
#include "engine/node/swim/stream/table_state.h"
#include "engine/node/wire/stream_codec.h"

namespace swimscope::swim {

struct PushPullSize {
    std::size_t nodes = 0;
    std::size_t userState = 0;
    /// Total size on the wire in bytes.
    std::size_t wire = 0;
};

/// Encodes the local state for a push/pull and merges the remote state (protocol.md 6.3, 6.4). The
/// remote state normally arrives as bytes. Simulated nodes in one process can pass a member table
/// object instead, so that the cost of a merge depends on the number of differences rather than on
/// the cluster size. The merge rules are the same for both forms.
class StateExchange {
public:
    StateExchange(NodeCore& core, StateUpdater& updater) : m_core(core), m_updater(updater) {}

    /// Returns true if push/pulls pass member table objects instead of encoded bytes, which is an
    /// optimization for simulated nodes in one process.
    bool canExchangeTables() const;
    /// Returns the encoded member table and application state, compressed if enabled. The result is
    /// cached until either changes.
    const base::Bytes& encodeLocalState(bool join) const;
    /// Returns an uncompressed push/pull with only the local node's entry and Delegate::ownState().
    base::Bytes encodeOwnState(bool join) const;

    /// Returns the reason why Options::peerFilter refuses a request, if it does.
    std::optional<base::Phrase> findRefusal(const wire::PushPull& request,
                                            const base::Endpoint& peer) const;
    /// Merges the remote state. Fails without changes if a node has incompatible versions or the
    /// delegate vetoes the merge.
    base::Status merge(const wire::PushPull& remote, bool join, const base::Endpoint& peer);
    base::Status merge(const TableState& remote, bool join, const base::Endpoint& peer);

    /// Checks whether the peer's response lists the local node's name at another address.
    void checkNameConflict(const wire::PushPull& remote);
    void checkNameConflict(const TableState& remote);

private:
    base::Status checkMergeVeto(std::span<const wire::PushNodeState> rows) const;
    void mergeRow(const wire::PushNodeState& row, const base::Endpoint& peer);

    NodeCore& m_core;
    StateUpdater& m_updater;
};

}  // namespace swimscope::swim
