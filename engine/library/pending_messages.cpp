#include "engine/library/pending_messages.h"

#include <iterator>
#include <string>

namespace swimscope::library {

namespace {

std::string formatMessageCount(std::size_t count) {
    return count == 1 ? "1 message" : std::to_string(count) + " messages";
}

}  // namespace

PendingMessages::Ticket PendingMessages::add() {
    const std::lock_guard lock(m_mutex);
    m_pending.insert(m_pending.end(), ++m_lastTicket);
    return m_lastTicket;
}

void PendingMessages::complete(Ticket ticket, const OperationResult& result) {
    const std::lock_guard lock(m_mutex);
    m_pending.erase(ticket);
    if (!result.ok) {
        ++m_failureCount;
        if (m_failureCount == 1) {
            m_firstFailure = result;
        }
    }
    m_completed.notify_all();
}

OperationResult PendingMessages::flush(Deadline deadline) {
    std::unique_lock lock(m_mutex);
    const Ticket last = m_lastTicket;
    const auto isFlushed = [&] { return m_pending.empty() || *m_pending.begin() > last; };
    if (!m_completed.wait_until(lock, deadline, isFlushed)) {
        const auto count = std::distance(m_pending.begin(), m_pending.upper_bound(last));
        return {.text = "Timed out with " + formatMessageCount(static_cast<std::size_t>(count)) +
                        " still pending",
                .code = ErrorCode::Timeout};
    }
    const std::size_t count = m_failureCount;
    if (!m_keepsFailures) {
        m_failureCount = 0;
    }
    if (count > 0) {
        return {.text = formatMessageCount(count) + " failed. First error: " + m_firstFailure.text,
                .code = m_firstFailure.code};
    }
    return {.ok = true, .text = "No message is pending"};
}

void PendingMessages::keepFailures() {
    const std::lock_guard lock(m_mutex);
    m_keepsFailures = true;
}

}  // namespace swimscope::library
