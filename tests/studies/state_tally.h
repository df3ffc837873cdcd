#pragma once

#include <functional>
#include <map>
#include <set>
#include <utility>

#include "engine/simulator/sim/cluster/cluster.h"

namespace swimscope::sim {

/// Tracks which nodes do not list a host as alive. It is updated from events, which avoids scanning
/// all member lists in every simulated second.
class StateTally final : private RunListener {
public:
    using EventHandler = std::function<void(const HostEvent&)>;

    /// The cluster must outlive the tally.
    explicit StateTally(Cluster& cluster);
    ~StateTally() override;
    StateTally(const StateTally&) = delete;
    StateTally& operator=(const StateTally&) = delete;

    /// Returns false if a running node lists the host as suspect, dead or left, has reaped it, or
    /// does not list the newly added host yet.
    bool isAliveEverywhere(HostId host) const;
    /// Sets a handler that receives each event after the tally has been updated.
    void setEventHandler(EventHandler handler) { m_handler = std::move(handler); }

private:
    void onEvent(const HostEvent& record) override;
    void onFaultApplied(base::Instant now, const Fault& fault) override;
    void handleEvent(HostId observer, const swim::Event& event);
    void handleEntry(HostId observer, const swim::Member& member, bool isAlive);

    Cluster& m_cluster;
    /// The observers that do not list a host as alive, by host.
    std::map<HostId, std::set<HostId>> m_dissenters;
    EventHandler m_handler;
};

}  // namespace swimscope::sim
