#include "engine/node/library/pending_messages.h"

#include <algorithm>
#include <iterator>
#include <string>

#include "engine/node/library/notices.h"

namespace swimscope::library {

namespace {

OperationResult makePendingFailure(std::size_t count) {
    return {.text = "Timed out with " + formatMessageCount(count) + " still pending",
            .code = ErrorCode::Timeout};
}

}  // namespace

PendingMessages::Ticket PendingMessages::add(Origin origin) {
    const std::lock_guard lock(m_mutex);
    m_pending.emplace_hint(m_pending.end(), ++m_lastTicket, Entry{origin});
    return m_lastTicket;
}

void PendingMessages::markTransmitted(Ticket ticket) {
    const std::lock_guard lock(m_mutex);
    if (const auto found = m_pending.find(ticket); found != m_pending.end()) {
        found->second.isTransmitted = true;
    }
}

void PendingMessages::complete(Ticket ticket, const OperationResult& result) {
    const std::lock_guard lock(m_mutex);
    const auto entry = m_pending.extract(ticket);
    if (entry && !result.ok) {
        Failures& failures = m_failures[entry.mapped().origin];
        ++failures.count;
        failures.newest = std::max(failures.newest, ticket);
        if (failures.count == 1) {
            failures.first = result;
        }
    }
    m_completed.notify_all();
}

PendingMessages::Ticket PendingMessages::lastTicket() {
    const std::lock_guard lock(m_mutex);
    return m_lastTicket;
}

bool PendingMessages::hasPendingUpTo(Ticket last) const {
    return !m_pending.empty() && m_pending.begin()->first <= last;
}

OperationResult PendingMessages::flush(Deadline deadline) {
    const Ticket last = wait(deadline);
    const std::lock_guard lock(m_mutex);
    if (hasPendingUpTo(last)) {
        const auto count = std::distance(m_pending.begin(), m_pending.upper_bound(last));
        return makePendingFailure(static_cast<std::size_t>(count));
    }
    OperationResult result = describeFailures();
    if (!m_keepsFailures) {
        m_failures.clear();
    }
    return result;
}

PendingMessages::Ticket PendingMessages::wait(Deadline deadline) {
    std::unique_lock lock(m_mutex);
    const Ticket last = m_lastTicket;
    m_completed.wait_until(lock, deadline, [&] { return !hasPendingUpTo(last); });
    return last;
}

void PendingMessages::forgetPublished(Ticket last) {
    const std::lock_guard lock(m_mutex);
    std::erase_if(m_pending, [last](const auto& entry) {
        return entry.first <= last && entry.second.origin == Origin::Published;
    });
    std::erase_if(m_failures, [last](const auto& entry) {
        return entry.first == Origin::Published && entry.second.newest <= last;
    });
    m_completed.notify_all();
}

std::size_t PendingMessages::countUnsent(Ticket last) {
    const std::lock_guard lock(m_mutex);
    return static_cast<std::size_t>(
        std::count_if(m_pending.begin(), m_pending.upper_bound(last),
                      [](const auto& entry) { return !entry.second.isTransmitted; }));
}

OperationResult PendingMessages::checkSent(Ticket last) {
    const std::size_t unsent = countUnsent(last);
    const std::lock_guard lock(m_mutex);
    m_keepsFailures = true;
    return unsent > 0 ? makePendingFailure(unsent) : describeFailures();
}

OperationResult PendingMessages::describeFailures() const {
    if (m_failures.empty()) {
        return {.ok = true, .text = "No message is pending"};
    }
    std::size_t count = 0;
    for (const auto& [origin, failures] : m_failures) {
        count += failures.count;
    }
    const OperationResult& first = m_failures.begin()->second.first;
    return {.text = formatMessageCount(count) + " failed. First error: " + first.text,
            .code = first.code};
}

}  // namespace swimscope::library
