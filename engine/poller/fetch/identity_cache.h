#pragma once

#include <cstddef>
#include <vector>

#include "engine/poller/member_view.h"
#include "engine/wire/message.h"

namespace swimscope::poller {

/// Interns node identities so that equal rows from different responses share one object. The table
/// has a fixed size; in a larger cluster some identities are duplicated, which only costs memory.
/// Each insertion evicts some unreferenced entries, so a peer that invents members cannot fill the
/// cache.
class IdentityCache {
public:
    IdentityCache();

    /// Returns the shared identity for `node`. `port` is the default if the node has no port.
    wire::IdentityRef intern(const wire::PushNodeState& node, std::uint16_t port);

private:
    void evictUnused();

    std::vector<wire::IdentityRef> m_slots;
    /// The slot at which evictUnused() resumes.
    std::size_t m_evictionCursor = 0;
};

}  // namespace swimscope::poller
