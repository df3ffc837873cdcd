#pragma once

#include <list>

#include "engine/poller/activity.h"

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
    bool handleSendError(base::Instant now, const base::Endpoint& to,
                         const io::NetworkError& error) override;
    bool handleStreamOpened(base::Instant now, io::ExchangeId stream) override;
    bool handleStreamData(base::Instant now, io::ExchangeId stream, base::BytesView bytes) override;
    bool handleStreamEnded(base::Instant now, io::ExchangeId stream) override;
    bool handleStreamFailed(base::Instant now, io::ExchangeId stream,
                            const io::NetworkError& error) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;

private:
    struct Transfer {
        PollerCommandId id = 0;
        SendMessage message;
        base::Instant deadline;
        /// Empty for UDP, and after the connection has failed.
        std::optional<io::ExchangeId> stream = {};
        bool isConnected = false;
        bool isCloseTimeout = false;
    };
    using Iterator = std::list<Transfer>::iterator;

    Iterator find(io::ExchangeId stream);
    /// Returns the reason why no message may be sent to `to`, if there is one.
    std::optional<base::Phrase> findRefusal(const base::Endpoint& to) const;
    void fail(Iterator transfer, const base::LocalizedText& reason);
    void finish(Iterator transfer, bool ok, base::Phrase text);

    std::list<Transfer> m_transfers;
};

}  // namespace swimscope::poller
