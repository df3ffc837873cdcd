#pragma once

#include <optional>
#include <string>

#include "engine/common/base/address.h"
#include "engine/monitor/events/connection_state.h"

namespace swimscope::session {

/// Snapshot of the inputs that determine the local node's connection state.
struct JoinStateInputs {
    /// True if this host has a reachable address, or the local node runs on loopback.
    bool online = true;
    bool leaving = false;
    /// True while the local node has crashed or is frozen. Only a frozen one has `hasNode` set.
    bool hasFault = false;
    /// Describes the leave once it has finished.
    std::optional<base::Phrase> leaveSummary;
    /// False until an attempt has passed the checks, and between attempts.
    bool hasNode = true;
    /// True if the local node has started the cluster, so it needs no admission.
    bool isFounder = false;
    /// Number of peers that the local node considers alive.
    std::size_t livePeers = 0;
    /// True if all live peers run on this host, although there were remote peers before.
    bool onlyColocatedPeers = false;
    /// See ClusterFilter::hasLostApplication().
    bool hasLostApplication = false;
    /// Number of recently polled members, and how many of them list the local node as alive.
    std::uint32_t observers = 0;
    std::uint32_t listedBy = 0;
    /// Number of polled nodes that suspect the local node, and the highest suspected incarnation.
    std::uint32_t suspectedBy = 0;
    std::uint32_t suspectedIncarnation = 0;
    /// Number of polled nodes that mark the local node dead.
    std::uint32_t markedDeadBy = 0;
    /// True if the local node was suspected at the maximum incarnation, which cannot be refuted.
    bool unrefutable = false;
    /// True during the check that peers can ping this host over UDP.
    bool checkingInbound = false;
    /// The join that waits for consent. `refusal` then describes its risks.
    events::JoinPlan plan;
    /// Reason why the local node cannot join with its current configuration, with advice.
    std::optional<base::Phrase> refusal;
    /// Set if peers list the local node's name at a different address.
    std::optional<base::Endpoint> conflictAddress;
    std::string name;
    /// The product's advice for the case that no peer lists the local node. May be empty.
    base::Phrase refusalAdvice;
    /// The local node's advertise address, displayed so that other nodes can join.
    std::string address;
};

/// Derives the local node's connection state, and the time at which that state began, from
/// JoinStateInputs. Performs no I/O.
class JoinStateTracker {
public:
    /// The join counts as refused if no peer lists the local node for this long.
    static constexpr base::Duration kRefusalTimeout = std::chrono::seconds(15);
    /// How long the join waits while peers list an old entry with the local node's name. Peers reap
    /// a dead entry sooner than this. An entry that remains must belong to a live node, so the join
    /// then counts as refused.
    static constexpr base::Duration kNameConflictTimeout = std::chrono::seconds(120);

    /// Returns the new state if it or its text has changed, and nullopt otherwise.
    std::optional<events::ConnectionState> update(base::Instant now, const JoinStateInputs& inputs);
    const events::ConnectionState& state() const { return m_state; }

private:
    using Kind = events::ConnectionState::Kind;
    Kind classify(base::Instant now, const JoinStateInputs& inputs);
    base::Phrase describe(Kind kind, const JoinStateInputs& inputs) const;

    events::ConnectionState m_state;
    bool m_initialized = false;
    /// True if a peer has listed the local node at some point.
    bool m_wasListed = false;
    /// Time since which the local node has live peers but none of them lists it.
    std::optional<base::Instant> m_unlistedSince;
};

}  // namespace swimscope::session
