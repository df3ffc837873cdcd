#pragma once

#include <optional>
#include <string>

#include "engine/base/address.h"
#include "engine/events/connection_state.h"

namespace swimscope::session {

/// What is known at one moment about our node's place in the cluster.
struct JoinInputs {
    /// This computer has an address that others can dial, or our node is at home on loopback.
    bool online = true;
    bool leaving = false;
    bool left = false;
    /// Nobody has answered our goodbye.
    bool leaveUnacked = false;
    /// There is somebody to ask: seeds, or members known from before.
    bool hasSeeds = false;
    /// Others whom our own node holds alive.
    std::size_t livePeers = 0;
    /// Only members on this computer are, and there were others.
    bool onlyColocatedPeers = false;
    /// Members whose tables were read lately, and those of them that list us as alive.
    std::uint32_t observers = 0;
    std::uint32_t listedBy = 0;
    /// Those that suspect us, and the highest incarnation at which one of them does.
    std::uint32_t suspectedBy = 0;
    std::uint32_t suspectedIncarnation = 0;
    /// Those that hold us dead.
    std::uint32_t markedDeadBy = 0;
    /// We were accused at the highest incarnation there is, which nobody can refute.
    bool unrefutable = false;
    /// Members answer us, and are being asked to ping us; or were, in vain.
    bool checkingInbound = false;
    bool inboundBlocked = false;
    /// Why the seeds do not take us in as we are configured, and what to do.
    std::optional<base::Phrase> refusal;
    /// Others hold our name for another address. `taken`: it answers there under our name, so they
    /// have no reason to forget it.
    std::optional<base::Endpoint> conflictAddress;
    bool nameTaken = false;
    std::string name;
    /// What the others run, "Consul"; "" when that is not known, or when one of them lists us.
    std::string product;
    /// How peers reach us, for whoever may come.
    std::string address;
};

/// Joining is a state and no event: follows where our node stands, and since when. Pure.
class JoinStateTracker {
public:
    /// Others that do not list us for so long refuse us.
    static constexpr base::Duration kRefusalTimeout = std::chrono::seconds(15);
    /// The name of a dead member is forgotten sooner, so whoever holds ours for longer lives.
    static constexpr base::Duration kNameConflictTimeout = std::chrono::seconds(120);

    /// The state when it is another one than before, or when its words have changed.
    std::optional<events::ConnectionState> update(base::Instant now, const JoinInputs& inputs);
    const events::ConnectionState& state() const { return m_state; }
    /// Nobody has taken us in, or had not when we left.
    bool isOutside() const { return m_isOutside; }

private:
    using Kind = events::ConnectionState::Kind;
    Kind classify(base::Instant now, const JoinInputs& inputs);
    base::Phrase describe(Kind kind, const JoinInputs& inputs) const;

    events::ConnectionState m_state;
    bool m_initialized = false;
    bool m_isOutside = true;
    /// Somebody has listed us in this life.
    bool m_wasListed = false;
    /// Since when others are alive for us and nobody lists us.
    std::optional<base::Instant> m_unlistedSince;
};

}  // namespace swimscope::session
