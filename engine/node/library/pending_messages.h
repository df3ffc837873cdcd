#pragma once

#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>

#include "engine/node/library/cluster.h"
#include "engine/node/library/completion.h"

namespace swimscope::library {

enum class Origin : std::uint8_t {
    /// A method of Cluster. No other copy of the message exists.
    Direct,
    /// Channel::publish(). The application's state contains the message too.
    Published,
};

/// The sends and broadcasts that have no result yet, and the failures that flush() has not
/// returned. Thread-safe.
class PendingMessages {
public:
    using Ticket = std::uint64_t;

    /// Adds a message. Call complete() once with the returned ticket.
    Ticket add(Origin origin);
    /// Records that a pending broadcast has been sent at least once.
    void markTransmitted(Ticket ticket);
    void complete(Ticket ticket, const OperationResult& result);
    /// Returns the ticket of the newest message.
    Ticket lastTicket();
    /// Implements Cluster::flush(). Later messages do not prolong the wait, because another thread
    /// may always have some.
    OperationResult flush(Deadline deadline);

    /// Waits like flush(), but leaves the failures in place. Returns the newest ticket that it has
    /// waited for.
    Ticket wait(Deadline deadline);
    /// Forgets the published messages up to `last` and their failures. Call it when a peer has
    /// received a state that contains them.
    void forgetPublished(Ticket last);
    /// Returns the number of pending messages up to `last`, without the transmitted broadcasts.
    std::size_t countUnsent(Ticket last);
    /// Fails if countUnsent() is not 0, or if a message has failed. From then on, flush() leaves
    /// the failures in place, so that every call of Cluster::leave() agrees.
    OperationResult checkSent(Ticket last);

private:
    struct Entry {
        Origin origin;
        bool isTransmitted = false;
    };
    struct Failures {
        std::size_t count = 0;
        OperationResult first;
        Ticket newest = 0;
    };

    bool hasPendingUpTo(Ticket last) const;
    /// The caller holds the lock.
    OperationResult describeFailures() const;

    std::mutex m_mutex;
    std::condition_variable m_completed;
    Ticket m_lastTicket = 0;
    std::map<Ticket, Entry> m_pending;
    std::map<Origin, Failures> m_failures;
    bool m_keepsFailures = false;
};

}  // namespace swimscope::library
