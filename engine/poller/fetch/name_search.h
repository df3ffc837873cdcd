#pragma once

#include <deque>
#include <memory>
#include <string>

#include "engine/poller/fetch/responder_history.h"
#include "engine/poller/fetch/stream_ping.h"

namespace swimscope::poller {

/// Identifies the node that sent a member list, because a push/pull response does not name its
/// sender. Pings candidate names until one is acked; a node acks only its own name. If the match is
/// uncertain, the acked name is pinged again. The address may belong to a load balancer, which is
/// revealed only when a second ping reaches a different node.
class NameSearch {
public:
    /// `nameBeforeFetch` is the name of the node that acked a ping just before `view` was fetched,
    /// or empty. A stable `responder` takes its place.
    NameSearch(base::Instant now, PollerContext& context, MemberView view,
               const ResponderHistory& responder, const std::string& nameBeforeFetch);

    StreamPing* findPing(io::ExchangeId id);
    /// Advances the search. Must be called after every input.
    void expire(base::Instant now);
    base::Instant deadline() const { return m_ping->deadline(); }
    bool isDone() const { return !m_ping; }

    /// Returns the member list without the name of its sender.
    const MemberView& view() const { return m_view; }
    /// Returns the member list with the name of its sender, if one was identified, and updates
    /// `responder`. Call once, after isDone().
    MemberView takeResult(ResponderHistory& responder);

private:
    void sendPing(base::Instant now, std::string name);
    void handlePingResult(base::Instant now, bool acked);
    void handleNameMatch(base::Instant now);

    PollerContext& m_context;
    MemberView m_view;
    /// Candidate names, most likely first.
    std::deque<std::string> m_names;
    /// Names acked by the two pings that identify the sender, or empty. Normally one ping precedes
    /// the fetch and one follows it. If no name was known in advance, both follow the fetch.
    std::string m_nameBeforeFetch;
    std::string m_nameAfterFetch;
    /// True if `m_nameBeforeFetch` was acked in an earlier poll round instead of just before this
    /// fetch. Such a name is discarded unless a ping for it is acked again.
    bool m_isFromEarlierRound;
    /// An acked name is normally pinged a second time to rule out a load balancer. If true, that
    /// ping is skipped when the name equals the one acked before the fetch.
    bool m_singleAckSuffices;
    std::unique_ptr<StreamPing> m_ping;
    std::string m_lastTriedName;
    /// True if the peer replied to a TCP ping with a push/pull instead of an ack. Pings cannot
    /// identify such a peer, so its name is taken from the member list entry for its address.
    bool m_ignoresNames = false;
    /// True once a timed-out ping has been retried.
    bool m_retried = false;
    base::Instant m_end;
};

}  // namespace swimscope::poller
