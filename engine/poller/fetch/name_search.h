#pragma once

#include <deque>
#include <memory>
#include <string>

#include "engine/poller/fetch/stream_ping.h"

namespace swimscope::poller {

/// Finds out whose table was read at an address: pings that name one member after the other, until
/// one answers, and where that is not sure enough the same one again. A balancer sends every
/// connection elsewhere, and one with two members behind it is caught by the second ping only.
class NameSearch {
public:
    struct Params {
        base::Endpoint address;
        /// Whom to try, the likeliest first.
        std::deque<std::string> names;
        /// Who answered to its name before the table was read; "" when nobody did.
        std::string before;
        /// That was in an earlier round: it counts only if the same one answers now.
        bool beforeIsStale = false;
        /// One answer is enough, as long as it is of whoever answered before.
        bool singleAckSuffices = false;
    };

    NameSearch(base::Instant now, PollerContext& context, Params params);

    StreamPing* findPing(io::ExchangeId id);
    /// To be called after every input.
    void expire(base::Instant now);
    base::Instant deadline() const { return m_ping->deadline(); }
    bool isDone() const { return !m_ping; }

    /// Who answered to its name just before the table and just after it; "" when nobody did. Where
    /// nobody was known to ask for before, both come after it.
    const std::string& before() const { return m_params.before; }
    const std::string& after() const { return m_after; }
    /// Whoever is there does not know pings by name: only its table can tell who it is.
    bool ignoresNames() const { return m_ignoresNames; }
    /// The last one that was tried.
    const std::string& lastTried() const { return m_lastTried; }

private:
    void sendPing(base::Instant now, std::string name);
    void handlePingResult(base::Instant now, bool acked);
    void handleMatch(base::Instant now);

    PollerContext& m_context;
    Params m_params;
    std::unique_ptr<StreamPing> m_ping;
    std::string m_after;
    std::string m_lastTried;
    bool m_ignoresNames = false;
    /// One that kept silent was asked a second time.
    bool m_repeated = false;
    base::Instant m_end;
};

}  // namespace swimscope::poller
