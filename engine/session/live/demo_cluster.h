#pragma once

#include <functional>
#include <string>

#include "engine/base/result.h"
#include "engine/events/event_record.h"
#include "engine/session/lab/live_lab_cluster.h"
#include "engine/session/settings.h"

namespace swimscope::session {

/// A live lab for somebody who has no cluster at hand, which our own node joins as a program from
/// outside. Lives on the loop's thread.
class DemoCluster {
public:
    using OnChange = std::function<void(const events::DemoNode&)>;

    /// `settings` says how many and how they speak (timing, keys, label, dialect).
    DemoCluster(net::Loop& loop, const LiveSettings& settings, OnChange onChange);

    /// Starts the nodes and runs the loop until the seed lists all of them. Call it before the
    /// engine thread starts. Fails if a port cannot be bound.
    base::Status startNodes();
    /// Reports every node to the `onChange` callback.
    void reportNodes();
    /// Where another node joins them.
    std::string seed() const { return m_cluster.addressOf(1).toString(); }
    bool contains(const std::string& name) const { return static_cast<bool>(find(name)); }
    /// Gone at once, without a word to the others. An error when there is no such running node.
    base::Status kill(const std::string& name);
    /// Back under the same name and address.
    base::Status restart(const std::string& name);

private:
    base::Result<sim::HostId> find(const std::string& name) const;
    void report(sim::HostId id);

    net::Loop& m_loop;
    LiveCluster m_cluster;
    OnChange m_onChange;
};

}  // namespace swimscope::session
