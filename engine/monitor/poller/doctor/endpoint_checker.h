#pragma once

#include <list>

#include "engine/monitor/poller/activity.h"
#include "engine/monitor/poller/doctor/endpoint_check.h"

namespace swimscope::poller {

/// Runs an EndpointCheck for each CheckEndpoint command, then emits EndpointChecked and the command
/// result. At most kMaxEndpointChecks run concurrently.
class EndpointChecker final : public Activity {
public:
    using Activity::Activity;

    bool handleCommand(base::Instant now, PollerCommandId id,
                       const PollerCommand& command) override;
    void stop(base::Instant now) override;

private:
    struct ActiveCheck {
        ActiveCheck(PollerCommandId commandId, PollerContext& context, const CheckEndpoint& request)
            : id(commandId), check(context, request) {}

        PollerCommandId id;
        EndpointCheck check;
    };

    io::Task<> run(std::list<ActiveCheck>::iterator active);

    std::list<ActiveCheck> m_checks;
    io::TaskGroup m_tasks;
};

}  // namespace swimscope::poller
