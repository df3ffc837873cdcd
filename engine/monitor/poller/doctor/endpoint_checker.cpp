#include "engine/monitor/poller/doctor/endpoint_checker.h"

#include <algorithm>
#include <memory>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

bool EndpointChecker::handleCommand(base::Instant, PollerCommandId id,
                                    const PollerCommand& command) {
    const auto* request = std::get_if<CheckEndpoint>(&command);
    if (request == nullptr) {
        return false;
    }
    if (m_checks.size() >= kMaxEndpointChecks) {
        context().completeCommand(
            id, /*ok=*/false,
            base::phrase("Too many endpoint checks are running. Try again when they finish."));
        return true;
    }
    if (request->scope == CheckScope::Protocol &&
        std::ranges::any_of(m_checks, [request](const auto& active) {
            return active.check.result().address.toString() == request->address;
        })) {
        context().completeCommand(id, /*ok=*/false,
                                  base::phrase("The address is already being checked"));
        return true;
    }
    m_tasks.add(run(m_checks.emplace(m_checks.end(), id, context(), *request)));
    return true;
}

io::Task<> EndpointChecker::run(std::list<ActiveCheck>::iterator active) {
    EndpointCheck& check = active->check;
    if (check.result().scope == CheckScope::Protocol) {
        co_await context().waiters.sleepUntil(context().budget.availableAt());
    }
    co_await check.run();
    context().emitEvent(
        EndpointChecked{active->id, std::make_shared<const EndpointCheckResult>(check.result())});
    context().completeCommand(active->id, /*ok=*/true, base::phrase("Endpoint check completed"));
    m_checks.erase(active);
}

void EndpointChecker::stop(base::Instant) {
    m_tasks.cancel();
    for (const ActiveCheck& active : m_checks) {
        context().completeCommand(active.id, /*ok=*/false, base::phrase("Endpoint check canceled"));
    }
    m_checks.clear();
}

}  // namespace swimscope::poller
