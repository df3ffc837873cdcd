#pragma once

#include <map>
#include <set>
#include <vector>

#include "engine/apps/event.h"
#include "engine/session/lab/live_lab_cluster.h"

namespace swimscope::session {

/// Makes the nodes of a live lab return each user message or broadcast from an external node to its
/// sender. The echo has the prefix "echo: ". Like a real application, each node re-queues the first
/// copy of a broadcast and drops further copies. Runs on the loop thread.
class MessageEcho {
public:
    explicit MessageEcho(LiveCluster& cluster) : m_cluster(cluster) {}

    /// Queues the echo of a message that `receiver` has received. A node must not be given a
    /// command from within its own event callback. `broadcastId` is zero unless the message is a
    /// raw broadcast.
    void queueEcho(sim::HostId receiver, const apps::AppMessage& message,
                   std::uint64_t broadcastId);
    void sendQueuedEchoes();

private:
    struct Echo {
        sim::HostId from = sim::kNoHost;
        sim::HostId to = sim::kNoHost;
        base::Bytes bytes;
        bool hasEnvelope = false;
        bool isBroadcast = false;
    };
    struct SeenBroadcast {
        sim::HostId origin = sim::kNoHost;
        std::set<sim::HostId> receivers;
    };

    /// Returns the sender if it is an external node, and kNoHost otherwise.
    sim::HostId findExternalSender(sim::HostId receiver, const apps::AppMessage& message) const;

    LiveCluster& m_cluster;
    std::vector<Echo> m_queue;
    std::map<std::uint64_t, SeenBroadcast> m_broadcasts;
};

}  // namespace swimscope::session
