#include "engine/poller/doctor/endpoint_checker.h"

#include <algorithm>
#include <string>
#include <utility>

#include "engine/poller/limits.h"

namespace swimscope::poller {

template <typename Handler>
bool EndpointChecker::dispatch(Handler handler) {
    const bool taken = std::any_of(m_checks.begin(), m_checks.end(),
                                   [&](auto& active) { return handler(active->check); });
    completeFinishedChecks();
    return taken;
}

void EndpointChecker::completeFinishedChecks() {
    for (std::size_t i = 0; i < m_checks.size();) {
        if (!m_checks[i]->check.isDone()) {
            ++i;
            continue;
        }
        const std::unique_ptr<ActiveCheck> active = std::move(m_checks[i]);
        m_checks.erase(m_checks.begin() + static_cast<std::ptrdiff_t>(i));
        context().emitEvent(EndpointChecked{
            active->id, std::make_shared<const EndpointCheckResult>(active->check.result())});
        context().completeCommand(active->id, /*ok=*/true,
                                  base::phrase("Endpoint check completed"));
    }
}

bool EndpointChecker::handleCommand(base::Instant now, PollerCommandId id,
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
            return active->check.result().address.toString() == request->address;
        })) {
        context().completeCommand(id, /*ok=*/false,
                                  base::phrase("The address is already being checked"));
        return true;
    }
    m_checks.push_back(std::make_unique<ActiveCheck>(id, context(), *request));
    m_checks.back()->startAt = request->scope == CheckScope::Protocol
                                   ? std::max(now, context().budget.availableAt())
                                   : now;
    expire(now);
    return true;
}

void EndpointChecker::stop(base::Instant) {
    for (const auto& active : m_checks) {
        active->check.cancel();
        context().completeCommand(active->id, /*ok=*/false,
                                  base::phrase("Endpoint check canceled"));
    }
    m_checks.clear();
}

bool EndpointChecker::handlePing(base::Instant now, const base::Endpoint&, const wire::Ping& ping) {
    return dispatch([&](EndpointCheck& check) { return check.handlePing(now, ping); });
}

bool EndpointChecker::handleAck(base::Instant now, const base::Endpoint&, const wire::Ack& ack) {
    return dispatch([&](EndpointCheck& check) { return check.handleAck(now, ack); });
}

bool EndpointChecker::handleSendError(base::Instant now, const base::Endpoint& to,
                                      const io::NetworkError& error) {
    return dispatch([&](EndpointCheck& check) { return check.handleSendError(now, to, error); });
}

bool EndpointChecker::handleStreamOpened(base::Instant now, io::ExchangeId id) {
    return dispatch([&](EndpointCheck& check) { return check.handleStreamOpened(now, id); });
}

bool EndpointChecker::handleStreamData(base::Instant now, io::ExchangeId id,
                                       base::BytesView bytes) {
    return dispatch([&](EndpointCheck& check) { return check.handleStreamData(now, id, bytes); });
}

bool EndpointChecker::handleStreamEnded(base::Instant now, io::ExchangeId id) {
    return dispatch([&](EndpointCheck& check) { return check.handleStreamEnded(now, id); });
}

bool EndpointChecker::handleStreamFailed(base::Instant now, io::ExchangeId id,
                                         const io::NetworkError& error) {
    return dispatch([&](EndpointCheck& check) { return check.handleStreamFailed(now, id, error); });
}

bool EndpointChecker::handleHostResolved(base::Instant now, io::ResolveId id,
                                         std::span<const base::Endpoint> addresses,
                                         const base::LocalizedText& reason) {
    return dispatch(
        [&](EndpointCheck& check) { return check.handleHostResolved(now, id, addresses, reason); });
}

void EndpointChecker::expire(base::Instant now) {
    for (const auto& active : m_checks) {
        if (active->startAt && now >= *active->startAt) {
            active->startAt.reset();
            active->check.begin(now);
        }
        active->check.expire(now);
    }
    completeFinishedChecks();
}

std::optional<base::Instant> EndpointChecker::deadline() const {
    std::optional<base::Instant> first;
    for (const auto& active : m_checks) {
        const auto due = active->startAt ? active->startAt : active->check.deadline();
        if (due && (!first || *due < *first)) {
            first = due;
        }
    }
    return first;
}

}  // namespace swimscope::poller
