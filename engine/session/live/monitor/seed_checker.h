#pragma once

#include <set>

#include "engine/session/live/monitor/poller_host.h"

namespace swimscope::session {

/// Runs an endpoint check on each seed that does not respond, once per outage. The analyzer cannot
/// request these checks, because a seed may be a host name and need not be a member.
class SeedChecker {
public:
    SeedChecker(const SessionConfig& config, PollerHost& poller)
        : m_config(config), m_poller(poller) {}

    /// Pass failures only while there is no local node, whose SeedJoiner reports such seeds.
    void handleEvent(const poller::PollerEvent& event);

private:
    const SessionConfig& m_config;
    PollerHost& m_poller;
    /// Unresponsive seeds that have been checked. The empty endpoint stands for all host names.
    std::set<base::Endpoint> m_checkedSeeds;
};

}  // namespace swimscope::session
