#pragma once

#include <deque>

#include "engine/monitor/poller/activity.h"

namespace swimscope::poller {

/// Sends application-level queries to a member over UDP and emits the responses. The payloads are
/// opaque to this class.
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
