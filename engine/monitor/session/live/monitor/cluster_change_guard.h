#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/poller/boundary_event.h"
#include "engine/monitor/session/live/monitor/live_analyzer.h"
#include "engine/monitor/session/live/monitor/poller_host.h"

namespace swimscope::session {

/// Restricts the poller of a monitoring session to one cluster, and reports the addresses that
/// change their cluster; see poller::ClusterBoundary. After the poller has followed a list that may
/// be from another cluster, a message without membership needs the user's approval.
class ClusterChangeGuard {
public:
    /// All arguments must outlive the guard.
    ClusterChangeGuard(const SessionConfig& config, PollerHost& poller,
                       const LiveAnalyzer& analyzer, EventOutbox& outbox)
        : m_config(config), m_poller(poller), m_analyzer(analyzer), m_outbox(outbox) {}

    void start();
    /// Counts the seeds of a join command as entered, in place of those of the previous command.
    /// The checks of the join can then probe their cluster.
    void enterJoinSeeds(std::vector<std::string> seeds) { m_joinSeeds = std::move(seeds); }
    /// Handles an event of the kind Foreign or Followed.
    void handle(const poller::BoundaryEvent& event);
    /// Returns an error with base::ErrorCode::Rejected while an approval is missing.
    base::Status checkSend() const;
    /// Returns false if no approval was missing.
    bool approve();

private:
    bool isInApplicationState(const poller::MemberView& view) const;

    const SessionConfig& m_config;
    PollerHost& m_poller;
    const LiveAnalyzer& m_analyzer;
    EventOutbox& m_outbox;
    std::vector<std::string> m_joinSeeds;
    /// The sender of the first followed list since the last approval.
    std::optional<base::Endpoint> m_unapproved;
};

}  // namespace swimscope::session
