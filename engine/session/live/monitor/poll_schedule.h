#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/session/live/monitor/poller_host.h"

namespace swimscope::session {

/// Decides which seeds the poll rounds start from and when they may back off.
class PollSchedule {
public:
    PollSchedule(const LiveSettings& settings, PollerHost& poller)
        : m_settings(settings), m_poller(poller) {}

    /// Starts polling if LiveSettings::autoStart is set. The members in `restored`, saved by an
    /// earlier session, serve as additional seeds. A member that the configured seeds have reaped
    /// may be alive across a partition.
    void start(const diagnosis::ClusterStatus& restored);
    /// Prevents any further round from being started by this class.
    void close() { m_isStarted = false; }
    /// Adds the session's seeds and interval to a command that has no seeds.
    poller::PollCluster complete(poller::PollCluster command) const;
    /// Sets the address at which the local node serves as a seed.
    void setLocalNode(std::optional<base::Endpoint> address) { m_localNode = address; }
    const std::optional<base::Endpoint>& localNode() const { return m_localNode; }
    /// Starts a new round now.
    void restart();
    /// Starts a round that polls every node.
    void refresh() { restart(); }
    /// Starts a new round now, unless the current round still has nodes to contact.
    void requestPoll();
    /// Returns to the full polling rate, because the cluster may have changed.
    void cancelBackoff();
    void handleStop() { m_pace = Pace::Normal; }
    void handleProgress(const poller::PollProgress& progress);
    void tick(const diagnosis::ClusterStatus& status);
    /// Returns true if polling has backed off because the cluster is healthy and unchanged.
    bool isIdle(const diagnosis::ClusterStatus& status) const;

private:
    /// Normal allows the poller to back off. FullRate forbids that while the cluster has a problem
    /// or the state of a node is still unclear.
    enum class Pace : std::uint8_t { Normal, BackedOff, FullRate };

    const LiveSettings& m_settings;
    PollerHost& m_poller;
    bool m_isStarted = false;
    Pace m_pace = Pace::Normal;
    std::vector<std::string> m_restoredSeeds;
    std::optional<base::Endpoint> m_localNode;
    /// True if the current round has not contacted every node yet.
    bool m_hasBacklog = false;
};

}  // namespace swimscope::session
