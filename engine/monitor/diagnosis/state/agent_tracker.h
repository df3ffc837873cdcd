#pragma once

#include <optional>
#include <string_view>

#include "engine/monitor/diagnosis/input/configured_agent.h"
#include "engine/monitor/diagnosis/state/reachability_tracker.h"
#include "engine/monitor/diagnosis/status/check.h"
#include "engine/monitor/diagnosis/status/observer_key.h"
#include "engine/monitor/diagnosis/status/view_matrix.h"

namespace swimscope::diagnosis {

/// Relates the configured agent to the nodes. The agent is the node that responds at its address.
struct AgentTracker {
    void handleView(const poller::MemberView& view);
    void handleFetchFailure(const poller::FetchFailed& failed);

    /// Returns true if `address` is the agent's, or is the address that the member lists would show
    /// for an agent that is polled on loopback.
    bool isAgentAddress(const base::Endpoint& address, const ReachabilityTracker& reach) const;
    /// Returns true if a seed of the polls is a join address in the agent's configuration.
    bool isJoinAddress(std::string_view seed) const;
    /// Returns true if the last poll of the agent's address was refused.
    bool isRefused() const { return failure && failure->error == poller::FetchError::Refused; }
    /// Returns nullopt if the session is not about an agent.
    std::optional<Check> check(const ViewMatrix& matrix) const;

    ConfiguredAgent config;
    /// The sender of the last response from the agent's address. Empty before the first one.
    ObserverKey node;
    /// The last failed poll of that address, unless the agent has responded since.
    std::optional<poller::FetchFailed> failure;
};

}  // namespace swimscope::diagnosis
