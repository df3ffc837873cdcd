#pragma once

#include <optional>

#include "engine/monitor/poller/activity.h"

namespace swimscope::poller {

/// Executes SendMessage. A TCP message counts as sent when the peer closes the connection without a
/// response, which is what memberlist does after it has called NotifyMsg.
class MessageActivity final : public Activity {
public:
    using Activity::Activity;

    bool handleCommand(base::Instant now, PollerCommandId id,
                       const PollerCommand& command) override;
    /// Does nothing, because a pause or a mode change must not abort a message.
    void stop(base::Instant) override {}

private:
    io::Task<> sendOverUdp(PollerCommandId id, SendMessage message);
    io::Task<> sendOverTcp(PollerCommandId id, SendMessage message);
    /// Returns the reason why no message may be sent to `to`, if there is one.
    std::optional<base::Phrase> findRefusal(const base::Endpoint& to) const;
    void fail(PollerCommandId id, const SendMessage& message, const base::LocalizedText& reason);

    io::TaskGroup m_transfers;
};

}  // namespace swimscope::poller
