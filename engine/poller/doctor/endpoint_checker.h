#pragma once

#include <memory>
#include <vector>

#include "engine/poller/activity.h"
#include "engine/poller/doctor/endpoint_check.h"

namespace swimscope::poller {

/// Runs an EndpointCheck for each CheckEndpoint command, then emits EndpointChecked and the command
/// result. At most kMaxEndpointChecks run concurrently.
class EndpointChecker final : public Activity {
public:
    using Activity::Activity;

    bool handleCommand(base::Instant now, PollerCommandId id,
                       const PollerCommand& command) override;
    void stop(base::Instant now) override;
    bool handlePing(base::Instant now, const base::Endpoint& from, const wire::Ping& ping) override;
    bool handleAck(base::Instant now, const base::Endpoint& from, const wire::Ack& ack) override;
    bool handleSendError(base::Instant now, const base::Endpoint& to,
                         const io::NetworkError& error) override;
    bool handleStreamOpened(base::Instant now, io::ExchangeId id) override;
    bool handleStreamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) override;
    bool handleStreamEnded(base::Instant now, io::ExchangeId id) override;
    bool handleStreamFailed(base::Instant now, io::ExchangeId id,
                            const io::NetworkError& error) override;
    bool handleHostResolved(base::Instant now, io::ResolveId id,
                            std::span<const base::Endpoint> addresses,
                            const base::LocalizedText& reason) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;

private:
    struct ActiveCheck {
        ActiveCheck(PollerCommandId commandId, PollerContext& context, const CheckEndpoint& request)
            : id(commandId), check(context, request) {}

        PollerCommandId id;
        EndpointCheck check;
        /// Set until the check has begun.
        std::optional<base::Instant> startAt;
    };
    template <typename Handler>
    bool dispatch(Handler handler);
    void completeFinishedChecks();

    std::vector<std::unique_ptr<ActiveCheck>> m_checks;
};

}  // namespace swimscope::poller
