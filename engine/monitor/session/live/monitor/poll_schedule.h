#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "engine/monitor/session/live/monitor/poller_host.h"

namespace swimscope::session {

/// Starts the poll rounds, and passes the symptoms that call for more polls to the poller.
class PollSchedule {
public:
    PollSchedule(const SessionConfig& config, PollerHost& poller)
        : m_config(config), m_poller(poller) {}

    /// Starts polling if LiveSettings::autoStart is set.
    void start();
    /// Polls restored members as additional seeds, until they have left, moved or been replaced. A
    /// member that the configured seeds have reaped may be alive across a partition.
    void addRestoredSeeds(const std::map<std::string, base::Endpoint>& nodes);
    /// Prevents any further round from being started by this class.
    void close() { m_isStarted = false; }
    /// While paused, this class starts no round and requests no poll.
    void setPaused(bool isPaused) { m_isPaused = isPaused; }
    bool isPaused() const { return m_isPaused; }
    bool isRunning() const { return m_isStarted && !m_isPaused; }
    /// Adds the session's seeds and interval to a command that has no seeds, and makes the rounds
    /// after the first one sampled. During a pause, the command runs a single round.
    poller::PollCluster complete(poller::PollCluster command);
    /// Returns true if complete() has been called since the last call.
    bool takeRoundRequest() { return std::exchange(m_hasRoundRequest, false); }
    /// Sets the address at which the local node serves as a seed.
    void setLocalNode(std::optional<base::Endpoint> address) { m_localNode = address; }
    const std::optional<base::Endpoint>& localNode() const { return m_localNode; }
    /// Starts a new sampled round now.
    void restart();
    /// Calls restart(), unless that would cancel a round that polls every node.
    void requestPoll();
    /// Widens the sampled rounds, because the cluster may have changed.
    void widen() { pollMembers({}, /*widens=*/true); }
    /// Polls a node that the local node suspects, because a response overrides the suspicion.
    void checkSuspect(std::string name) { pollMembers({std::move(name)}, /*widens=*/false); }
    /// Polls nodes whose state may contain a sent user event.
    void checkRecipients(std::vector<std::string> names);
    /// Polls the nodes that lose pings or that piggybacked gossip names.
    void handleEvent(const poller::PollerEvent& event);
    void handleProgress(const poller::PollProgress& progress) { m_progress = progress; }
    /// Widens the rounds if the findings have changed, and occasionally polls their culprits and
    /// the pending nodes.
    void tick(base::Instant now, const diagnosis::ClusterStatus& status);
    /// Returns true if the cluster is healthy and unchanged.
    bool isIdle(const diagnosis::ClusterStatus& status) const;

private:
    void pollMembers(std::vector<std::string> names, bool widens);

    const SessionConfig& m_config;
    PollerHost& m_poller;
    bool m_isStarted = false;
    bool m_isPaused = false;
    bool m_hasRoundRequest = false;
    std::map<std::string, base::Endpoint> m_restoredSeeds;
    std::optional<base::Endpoint> m_localNode;
    /// The last progress of any round.
    poller::PollProgress m_progress;
    /// ID, cause and state of the warnings and critical findings at the last tick.
    std::set<std::tuple<std::string, diagnosis::CauseCode, diagnosis::FindingState>> m_findings;
    base::Instant m_nextCulpritPoll{};
};

}  // namespace swimscope::session
