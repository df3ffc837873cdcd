#pragma once

#include <cstdint>
#include <string_view>

#include "engine/base/time.h"
#include "engine/wire/identity.h"

namespace swimscope::swim {

enum class State : std::uint8_t { Alive, Suspect, Dead, Left };
/// "alive", "suspect", "dead", "left".
const char* stateName(State state);

using wire::Identity;
using wire::IdentityRef;
using wire::IdentityView;
using wire::Versions;

/// A row borrowed from a table; the identity stays valid until the row changes.
struct MemberRef {
    const Identity* identity = nullptr;
    std::uint32_t incarnation = 0;
    State state = State::Dead;
    base::Instant since{};

    std::string_view name() const { return identity->name(); }
};

/// One row of one node's table: what it believes about a member.
struct Member {
    IdentityRef identity;
    std::uint32_t incarnation = 0;
    State state = State::Dead;
    /// When the state was entered, on the clock of the believing node's driver.
    base::Instant since{};

    std::string_view name() const { return identity->name(); }
    MemberRef view() const { return {identity.get(), incarnation, state, since}; }
};

}  // namespace swimscope::swim
