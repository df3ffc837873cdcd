#pragma once

#include <cstddef>
#include <vector>

#include "engine/poller/member_view.h"
#include "engine/wire/message.h"

namespace swimscope::poller {

/// Gives equal rows of many answers one identity. Its table has a fixed size; in a cluster beyond
/// it some equal identities are two, which costs memory and nothing else. Each new one makes it let
/// go of some that nobody else holds, so that a peer which invents members cannot fill it.
class IdentityCache {
public:
    IdentityCache();

    /// `port` stands in where the node names none.
    wire::IdentityRef intern(const wire::PushNodeState& node, std::uint16_t port);

private:
    void evictUnused();

    std::vector<wire::IdentityRef> m_slots;
    /// Where evictUnused goes on.
    std::size_t m_evictionCursor = 0;
};

}  // namespace swimscope::poller
