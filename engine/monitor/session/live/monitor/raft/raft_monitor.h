#pragma once

#include <map>
#include <memory>
#include <vector>

#include "engine/monitor/session/live/monitor/live_analyzer.h"
#include "engine/monitor/session/live/monitor/raft/raft_client.h"
#include "engine/monitor/session/settings/live_settings.h"

namespace swimscope::session {

/// Schedules the queries of a RaftClient and passes the results to the analyzer.
///
/// 1. Nothing is sent unless a pool has Consul or Nomad servers.
/// 2. A target is queried at most every 10 seconds. Each failure doubles the interval, up to 5
///    minutes. The limit is 20 seconds for a target that has answered before or that the user has
///    set, because its next answer may end an outage.
/// 3. A target that is no longer listed loses its backoff, so a restarted server is queried at
/// once.
/// 4. The first queries have a short timeout, because a one-time `status` waits for them.
class RaftMonitor {
public:
    /// The arguments must outlive the monitor.
    RaftMonitor(const LiveSettings& settings, Environment& environment,
                const io::ContactPolicy& contacts, LiveAnalyzer& analyzer)
        : m_settings(settings),
          m_environment(environment),
          m_contacts(contacts),
          m_analyzer(analyzer) {}

    void start(base::Instant now);
    /// Starts the queries that are due.
    void tick(base::Instant now);
    /// Handles the results.
    void drain(base::Instant now);

private:
    struct Schedule {
        base::Instant queriedAt{};
        base::Duration interval{};
        bool hasAnswered = false;
    };

    std::vector<RaftTarget> listTargets() const;
    void updateSchedule(const diagnosis::RaftQueried& result);

    const LiveSettings& m_settings;
    Environment& m_environment;
    const io::ContactPolicy& m_contacts;
    LiveAnalyzer& m_analyzer;
    diagnosis::RaftQueryingChanged m_state;
    /// By RaftTarget::agent. At most diagnosis::kMaxRaftTargets.
    std::map<base::Endpoint, Schedule> m_schedules;
    RaftClient m_client;
    /// Null until a pool has servers.
    std::unique_ptr<Transport> m_transport;
};

}  // namespace swimscope::session
