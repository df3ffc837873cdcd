#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "engine/app_protocols/serf/serf_address_lookup.h"
#include "engine/base/phrase.h"
#include "engine/poller/member_view.h"

namespace swimscope::session {

/// Checks before a join that the local node's name does not belong to another Serf agent. An agent
/// that restarts and finds its name in use shuts its gossip down (protocol.md 8.2).
/// Serf lists failed and left members for a day or more, but its push/pull state contains only
/// their names. To determine whether such a member was an earlier Swimscope node, the caller looks
/// up its tags with app_protocols::encodeAddressQuery(). Performs no I/O.
class NameCheck {
public:
    /// With `isConfirmed` the check never blocks a join.
    NameCheck(std::string name, bool isConfirmed)
        : m_name(std::move(name)), m_state(isConfirmed ? State::Allowed : State::Unlisted) {}

    /// Checks whether one member list contains the local node's name. If Serf lists the name
    /// without details, the caller must ask the agent that supplied the list for that member's
    /// tags. Returns the Lamport time for that query, at most once per second.
    std::optional<std::uint64_t> checkView(base::Instant now, const poller::MemberView& view);
    /// Handles a Serf agent's record of the member that has the local node's name. Its tags show
    /// whether that member was an earlier Swimscope node. Ignores responses for other names.
    void handleLookup(const app_protocols::SerfMemberAddress& member);
    /// Allows the name from now on.
    void allowName() { m_state = State::Allowed; }
    /// Discards an earlier refusal. Call this before joining what may be a different cluster.
    void reset() { *this = NameCheck(m_name, m_state == State::Allowed); }

    /// True while the local node's name belongs to another node, or while a Serf agent has not yet
    /// answered the query about the name's owner.
    bool isBlockingJoin() const { return m_state == State::Unverified || m_state == State::Taken; }
    /// Returns the reason why isBlockingJoin() is true. Returns nullopt while the query about the
    /// name's owner has been unanswered for less than kPreJoinPollTimeout, because the response may
    /// still arrive.
    std::optional<base::Phrase> describeRisk(base::Instant now) const;
    /// Returns true if the name belongs to another node that was last seen at `address`.
    bool isOwnerAddress(const base::Endpoint& address) const {
        return m_state == State::Taken && m_owner.isSameAddress(address);
    }

private:
    enum class State : std::uint8_t { Unlisted, Unverified, Taken, Allowed };

    std::string m_name;
    State m_state;
    base::Endpoint m_owner;
    base::Instant m_lookupDeadline{};
    base::Instant m_nextLookup{};
};

}  // namespace swimscope::session
