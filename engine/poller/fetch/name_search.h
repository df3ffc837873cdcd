#pragma once

#include <deque>
#include <memory>
#include <string>

#include "engine/poller/fetch/stream_ping.h"

namespace swimscope::poller {

/// Identifies the node that sent a member list, because a push/pull response does not name its
/// sender. Pings candidate names until one is acked; a node acks only its own name. If the match is
/// uncertain, the acked name is pinged again. The address may belong to a load balancer, which is
/// revealed only when a second ping reaches a different node.
class NameSearch {
public:
    struct Params {
        base::Endpoint address;
        /// Candidate names, most likely first.
        std::deque<std::string> names;
        /// Name of the node that acked a ping before the fetch. Empty if there was none.
        std::string nameBeforeFetch;
        /// True if `nameBeforeFetch` was acked in an earlier poll round instead of just before this
        /// fetch. Such a name is discarded unless a ping for it is acked again.
        bool isFromEarlierRound = false;
        /// An acked name is normally pinged a second time to rule out a load balancer. If true,
        /// that ping is skipped when the name equals the one acked before the fetch.
        bool singleAckSuffices = false;
    };

    NameSearch(base::Instant now, PollerContext& context, Params params);

    StreamPing* findPing(io::ExchangeId id);
    /// Advances the search. Must be called after every input.
    void expire(base::Instant now);
    base::Instant deadline() const { return m_ping->deadline(); }
    bool isDone() const { return !m_ping; }

    /// nameBeforeFetch() and nameAfterFetch() return the names acked by the two pings that identify
    /// the sender of a member list, or an empty string. Normally one ping precedes the fetch and
    /// one follows it. If no name was known in advance, the candidates come from the fetched list,
    /// so both pings follow the fetch.
    const std::string& nameBeforeFetch() const { return m_params.nameBeforeFetch; }
    const std::string& nameAfterFetch() const { return m_nameAfterFetch; }
    /// Returns true if the peer replied to a TCP ping with a push/pull instead of an ack. Pings
    /// cannot identify such a peer, so its name must be taken from the member list entry for its
    /// address.
    bool peerIgnoresPingNames() const { return m_ignoresNames; }
    /// Returns the last name that was pinged.
    const std::string& lastTriedName() const { return m_lastTriedName; }

private:
    void sendPing(base::Instant now, std::string name);
    void handlePingResult(base::Instant now, bool acked);
    void handleNameMatch(base::Instant now);

    PollerContext& m_context;
    Params m_params;
    std::unique_ptr<StreamPing> m_ping;
    std::string m_nameAfterFetch;
    std::string m_lastTriedName;
    bool m_ignoresNames = false;
    /// True once a timed-out ping has been retried.
    bool m_retried = false;
    base::Instant m_end;
};

}  // namespace swimscope::poller
