#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "engine/simulator/sim/cluster/cluster.h"
#include "engine/simulator/sim/script/assertion.h"

namespace swimscope::sim {

/// Returns true if checking the assertion requires an AssertionHistory.
bool needsHistory(const ScriptAssertion& assertion);

/// Records the events needed to check assertions about the past.
class AssertionHistory : public RunListener {
public:
    void onEvent(const HostEvent& report) override;

    bool wasEverReported(HostId observer, const std::string& subject, swim::State state) const {
        return m_reportedStates.contains({observer, subject, state});
    }
    bool hasReceived(HostId host, const std::string& text) const {
        return m_received.contains({host, text});
    }
    /// Returns the first host whose probe of the subject failed, or kNoHost.
    HostId firstSuspectingHost(const std::string& subject) const;
    /// Returns the last failed probe of the subject, or null.
    const swim::ProbeFailed* lastFailure(const std::string& subject) const;

private:
    std::set<std::tuple<HostId, std::string, swim::State>> m_reportedStates;
    std::set<std::pair<HostId, std::string>> m_received;
    /// Keyed by subject name.
    std::map<std::string, HostId> m_firstSuspectingHosts;
    std::map<std::string, swim::ProbeFailed> m_failures;
};

/// Returns nullopt if the assertion holds, or a description of the actual state if it fails.
std::optional<base::Phrase> checkAssertion(const Cluster& cluster, const AssertionHistory& history,
                                           const ScriptAssertion& assertion);

}  // namespace swimscope::sim
