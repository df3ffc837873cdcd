#pragma once

#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <set>

#include "engine/library/cluster.h"
#include "engine/library/completion.h"

namespace swimscope::library {

/// The sends and broadcasts that have no result yet, and the failures that flush() has not
/// returned. Thread-safe.
class PendingMessages {
public:
    using Ticket = std::uint64_t;

    /// Adds a message. Call complete() once with the returned ticket.
    Ticket add();
    void complete(Ticket ticket, const OperationResult& result);
    /// Implements Cluster::flush(). Later messages do not prolong the wait, because a node that
    /// relays messages may always have some.
    OperationResult flush(Deadline deadline);
    /// Makes each later flush() return all failures, so that every call of Cluster::leave() agrees.
    void keepFailures();

private:
    std::mutex m_mutex;
    std::condition_variable m_completed;
    Ticket m_lastTicket = 0;
    std::set<Ticket> m_pending;
    std::size_t m_failureCount = 0;
    OperationResult m_firstFailure;
    bool m_keepsFailures = false;
};

}  // namespace swimscope::library
