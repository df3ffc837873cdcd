#pragma once

#include <deque>

#include "engine/poller/activity.h"

namespace swimscope::poller {

/// Questions in the words of the cluster's application, handed to one member by datagram, and what
/// comes back. What the words mean is known to whoever wrote them.
class AppQueryActivity final : public Activity {
public:
    using Activity::Activity;

    bool handleCommand(base::Instant now, PollerCommandId id,
                       const PollerCommand& command) override;
    void stop(base::Instant) override { m_pending.clear(); }
    bool handleGossip(base::Instant now, const base::Endpoint& from, wire::MessageType type,
                      base::BytesView body) override;

private:
    struct PendingQuery {
        base::Endpoint address;
        std::uint8_t responseType = 0;
        base::Instant until{};
    };

    std::deque<PendingQuery> m_pending;
};

}  // namespace swimscope::poller
