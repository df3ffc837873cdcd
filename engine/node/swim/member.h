#pragma once

#include <cstdint>
#include <string_view>

#include "engine/common/base/time.h"
#include "engine/node/wire/identity.h"
#include "engine/node/wire/node_state.h"

namespace swimscope::swim {

using State = wire::NodeState;
using wire::Identity;
using wire::IdentityRef;
using wire::IdentityView;
using wire::stateName;
using wire::Versions;

/// Non-owning view of a table row. `identity` is valid until the row changes.
struct MemberRef {
    const Identity* identity = nullptr;
    std::uint32_t incarnation = 0;
    State state = State::Dead;
    base::Instant since{};

    std::string_view name() const { return identity->name(); }
};

/// Copy of one row of a node's member table.
struct Member {
    IdentityRef identity;
    std::uint32_t incarnation = 0;
    State state = State::Dead;
    /// Time of the last state change, on the clock of the node that owns the table.
    base::Instant since{};

    std::string_view name() const { return identity->name(); }
    MemberRef view() const { return {identity.get(), incarnation, state, since}; }
};

}  // namespace swimscope::swim
