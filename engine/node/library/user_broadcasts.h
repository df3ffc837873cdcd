#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "engine/node/library/completion.h"
#include "engine/node/swim/gossip/broadcast_queue.h"

namespace swimscope::library {

/// The application's broadcasts. As in memberlist, they have their own queue and get the space that
/// membership updates leave in a packet. A backlog therefore never delays a refutation or a leave.
///
/// Each callback receives one final result: success at the retransmit limit or on replacement, and
/// a failure otherwise. The first transmission precedes it as a result that is not final. A
/// callback must not call this object.
class UserBroadcasts {
public:
    /// Queues `bytes`, replacing the broadcast with the same `name` unless that is empty.
    void add(std::string name, base::Bytes bytes, CompletionCallback done);
    /// Implements swim::Delegate::broadcasts().
    void take(std::size_t overhead, std::size_t limit, std::uint32_t transmitLimit,
              std::vector<base::Bytes>& out);
    /// Removes all broadcasts. Those that were never transmitted complete with `failure`.
    void finishAll(const swim::CommandResult& failure);
    std::size_t size() const { return m_queue.size(); }
    bool empty() const { return m_queue.empty(); }

private:
    using Subject = swim::BroadcastQueue::Subject;
    struct Pending {
        std::string name;
        CompletionCallback done;
    };

    /// Reports the progress since the last call. A broadcast that has left the queue completes with
    /// `ifTransmitted` or `otherwise`.
    void reportProgress(const swim::CommandResult& ifTransmitted,
                        const swim::CommandResult& otherwise);
    void reportProgress(const swim::CommandResult& result) { reportProgress(result, result); }

    swim::BroadcastQueue m_queue;
    /// Indexed by subject. The ticket of a broadcast is its subject plus one.
    std::vector<Pending> m_pending;
    std::vector<Subject> m_freeSubjects;
    std::map<std::string, Subject> m_subjectsByName;
};

}  // namespace swimscope::library
