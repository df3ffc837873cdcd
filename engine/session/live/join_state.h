#pragma once

#include <optional>
#include <string>

#include "engine/base/address.h"
#include "engine/observe/contact.h"

namespace swimscope::session {

/// What is known at one moment about our node's place in the cluster.
struct JoinFacts {
    /// This computer has an address that others can dial, or our node is at home on loopback.
    bool online = true;
    bool leaving = false;
    bool left = false;
    /// Nobody has answered our goodbye.
    bool leftUnheard = false;
    /// There is somebody to ask: seeds, or members known from before.
    bool asks = false;
    /// Others whom our own node holds alive.
    std::size_t othersAlive = 0;
    /// Only members on this computer are, and there were others.
    bool neighbours = false;
    /// Members whose tables were read lately, and those of them that list us as alive.
    std::uint32_t read = 0;
    std::uint32_t listedBy = 0;
    /// Those that suspect us, and the highest incarnation at which one of them does.
    std::uint32_t suspectFor = 0;
    std::uint32_t suspectedAt = 0;
    /// Those that hold us dead.
    std::uint32_t deadFor = 0;
    /// We were accused at the highest incarnation there is, which nobody can refute.
    bool unrefutable = false;
    /// Members answer us, and are being asked to ping us; or were, in vain.
    bool tried = false;
    bool unreachable = false;
    /// Why the seeds do not take us in as we are configured, and what to do.
    std::optional<base::Sentence> obstacle;
    /// Others hold our name for another address. `taken`: it answers there under our name, so they
    /// have no reason to forget it.
    std::optional<base::Endpoint> heldFor;
    bool taken = false;
    std::string name;
    /// What the others run, "Consul"; "" when that is not known, or when one of them lists us.
    std::string product;
    /// How peers reach us, for whoever may come.
    std::string address;
};

/// Joining is a state and no event: follows where our node stands, and since when. Pure.
class JoinState {
public:
    /// Others that do not list us for so long refuse us.
    static constexpr base::Duration kRefusedAfter = std::chrono::seconds(15);
    /// The name of a dead member is forgotten sooner, so whoever holds ours for longer lives.
    static constexpr base::Duration kNameIsTaken = std::chrono::seconds(120);

    /// The state when it is another one than before, or when its words have changed.
    std::optional<observe::ContactState> follow(base::Instant now, const JoinFacts& facts);
    const observe::ContactState& state() const { return m_state; }
    /// Nobody has taken us in, or had not when we left.
    bool isOutside() const { return m_isOutside; }

private:
    using Kind = observe::ContactState::Kind;
    Kind kindOf(base::Instant now, const JoinFacts& facts);
    base::Sentence words(Kind kind, const JoinFacts& facts) const;

    observe::ContactState m_state;
    bool m_known = false;
    bool m_isOutside = true;
    /// Somebody has listed us in this life.
    bool m_wasIn = false;
    /// Since when others are alive for us and nobody lists us.
    std::optional<base::Instant> m_unlistedSince;
};

}  // namespace swimscope::session
