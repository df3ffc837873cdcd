#pragma once

#include <functional>
#include <string>

#include "engine/base/result.h"
#include "engine/events/event_record.h"
#include "engine/session/lab/live_lab_cluster.h"
#include "engine/session/settings.h"

namespace swimscope::session {

/// Loopback cluster for users who have no cluster of their own. It reuses the lab's real-time nodes
/// (LiveCluster), which the local node joins like any other cluster. Runs on the loop thread.
class DemoCluster {
public:
    using ChangeHandler = std::function<void(const events::DemoNode&)>;

    /// `settings` provides the node count, timing, keys, label and application protocol.
    DemoCluster(net::Loop& loop, const LiveSettings& settings, ChangeHandler onChange);

    /// Starts the nodes and runs the loop until the seed lists all of them. Call it before the
    /// engine thread starts. Fails if a port cannot be bound.
    base::Status startNodes();
    /// Reports every node to the `onChange` callback.
    void reportNodes();
    /// Returns the address through which other nodes can join.
    std::string seedAddress() const { return m_cluster.addressOf(1).toString(); }
    bool contains(const std::string& name) const { return static_cast<bool>(find(name)); }
    /// Kills a node without a graceful leave. Fails if no running node has this name.
    base::Status kill(const std::string& name);
    /// Restarts a killed node with the same name and address.
    base::Status restart(const std::string& name);

private:
    base::Result<sim::HostId> find(const std::string& name) const;
    void reportNode(sim::HostId id);

    net::Loop& m_loop;
    LiveCluster m_cluster;
    ChangeHandler m_onChange;
};

}  // namespace swimscope::session
