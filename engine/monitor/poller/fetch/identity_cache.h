#pragma once

#include <cstddef>
#include <vector>

#include "engine/monitor/poller/member_view.h"
#include "engine/node/wire/message.h"

namespace swimscope::poller {

/// Returns the approximate heap size of an identity in bytes.
std::size_t estimateSize(const wire::Identity& identity);

/// Interns node identities so that equal rows from different responses share one object. The table
/// has a fixed number of slots and stores at most kMaxSharedIdentityBytes. In a larger cluster some
/// identities are duplicated, which only costs memory. Each miss evicts some unreferenced entries,
/// so a peer that invents members cannot fill the cache for good.
class IdentityCache {
public:
    IdentityCache();

    /// Returns the identity for `node`, which is shared unless the cache has no room for it. `port`
    /// is the default if the node has no port.
    wire::IdentityRef intern(const wire::PushNodeState& node, std::uint16_t port);

private:
    void evictUnused();
    void clear(wire::IdentityRef& slot);

    std::vector<wire::IdentityRef> m_slots;
    std::size_t m_storedBytes = 0;
    /// The slot at which evictUnused() resumes.
    std::size_t m_evictionCursor = 0;
};

}  // namespace swimscope::poller
