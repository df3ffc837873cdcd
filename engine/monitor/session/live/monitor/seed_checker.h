#pragma once

#include <set>

#include "engine/monitor/session/live/monitor/poller_host.h"

namespace swimscope::session {

/// Runs an endpoint check on each seed if no node responds, once per outage. The analyzer cannot
/// request these checks, because a seed may be a host name and need not be a member. While another
/// node responds, a finding reports a failed seed instead.
class SeedChecker {
public:
    SeedChecker(const SessionConfig& config, PollerHost& poller)
        : m_config(config), m_poller(poller) {}

    /// Pass no failures in Join mode, where the SeedDiagnoser reports such seeds.
    /// `isConnected` is true if a node has responded and the connection is not lost.
    void handleEvent(const poller::PollerEvent& event, bool isConnected);
    /// Makes the next failed round check the seeds again.
    void reset() { m_checkedSeeds.clear(); }
    /// Returns false once a response has made the results of the pending checks obsolete.
    bool isOutage() const { return !m_checkedSeeds.empty(); }

private:
    const SessionConfig& m_config;
    PollerHost& m_poller;
    /// Unresponsive seeds that have been checked. The empty endpoint stands for all host names.
    std::set<base::Endpoint> m_checkedSeeds;
};

}  // namespace swimscope::session
