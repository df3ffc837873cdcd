#pragma once

#include <deque>
#include <memory>
#include <string>

#include "engine/poller/fetch/stream_ping.h"

namespace swimscope::poller {

/// Identifies the node that sent a member list by pinging candidate names until one is acked. If
/// the match is uncertain, the acked name is pinged again. The address may belong to a load
/// balancer, which is revealed only when a second ping reaches a different node.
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
        /// Skips the second, confirming ping if the acked name equals `nameBeforeFetch`.
        bool singleAckSuffices = false;
    };

    NameSearch(base::Instant now, PollerContext& context, Params params);

    StreamPing* findPing(io::ExchangeId id);
    /// Advances the search. Must be called after every input.
    void expire(base::Instant now);
    base::Instant deadline() const { return m_ping->deadline(); }
    bool isDone() const { return !m_ping; }

    /// nameBeforeFetch() and nameAfterFetch() return the name of the node that acked a ping just
    /// before and just after the fetch, or an empty string. If no name was known in advance, both
    /// pings were sent after the fetch.
    const std::string& nameBeforeFetch() const { return m_params.nameBeforeFetch; }
    const std::string& nameAfterFetch() const { return m_nameAfterFetch; }
    /// Returns true if the peer does not support named pings and can only be identified from its
    /// member list.
    bool ignoresNames() const { return m_ignoresNames; }
    /// Returns the last name that was pinged.
    const std::string& lastTriedName() const { return m_lastTriedName; }

private:
    void sendPing(base::Instant now, std::string name);
    void handlePingResult(base::Instant now, bool acked);
    void handleMatch(base::Instant now);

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
