#pragma once

#include <optional>
#include <set>

#include "engine/session/live/monitor/poller_host.h"

namespace swimscope::session {

/// Runs endpoint checks (a series of tests on one address) and derives their diagnoses. Checks an
/// unresponsive seed once per outage, and finds the gossip key that a node accepts.
class EndpointDiagnoser {
public:
    EndpointDiagnoser(const SessionConfig& config, PollerHost& poller)
        : m_config(config), m_poller(poller) {}

    /// Tracks a check that is passed to the poller.
    void addCheck(poller::PollerCommandId id) { m_pendingChecks.insert(id); }
    /// Checks the seeds that have stopped responding. Call this only without a local node, whose
    /// SeedJoiner reports such seeds.
    void checkSeeds(const poller::PollerEvent& event);
    const events::EndpointDiagnosed& diagnose(const poller::EndpointChecked& checked,
                                              bool hasLocalNode);
    /// Returns the last diagnosis. The poller emits a check's result right after the check.
    const events::EndpointDiagnosed& last() const { return m_last; }
    /// Handles the result of any command. Returns the diagnosis whose key must now become the
    /// primary key. That waits for all checks, because a diagnosis refers to a key by its index.
    std::optional<diagnosis::EndpointDiagnosis> takeKeyMismatch(poller::PollerCommandId finished);

private:
    const SessionConfig& m_config;
    PollerHost& m_poller;
    std::set<poller::PollerCommandId> m_pendingChecks;
    /// Unresponsive seeds that have been checked. The empty endpoint stands for all host names.
    std::set<base::Endpoint> m_checkedSeeds;
    events::EndpointDiagnosed m_last;
    std::optional<diagnosis::EndpointDiagnosis> m_keyMismatch;
    std::size_t m_keyChanges = 0;
};

}  // namespace swimscope::session
