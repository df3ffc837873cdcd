#pragma once

#include <vector>

#include "engine/apps/event.h"
#include "engine/session/lab/live_lab_cluster.h"

namespace swimscope::session {

/// Makes the nodes of a live lab return each user message or broadcast from an external node to its
/// sender. The echo is a reliable message with the prefix "echo: ". Runs on the loop thread.
class MessageEcho {
public:
    explicit MessageEcho(LiveCluster& cluster) : m_cluster(cluster) {}

    /// Queues the echo of a message that `receiver` has received. A node must not be given a
    /// command from within its own event callback.
    void queueEcho(sim::HostId receiver, const apps::AppMessage& message);
    void sendQueuedEchoes();

private:
    struct Echo {
        sim::HostId from = sim::kNoHost;
        sim::HostId to = sim::kNoHost;
        base::Bytes bytes;
        bool hasEnvelope = false;
    };

    /// Returns the sender if it is an external node, and kNoHost otherwise.
    sim::HostId findExternalSender(sim::HostId receiver, const apps::AppMessage& message) const;

    LiveCluster& m_cluster;
    std::vector<Echo> m_queue;
};

}  // namespace swimscope::session
