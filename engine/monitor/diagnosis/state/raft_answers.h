#pragma once

#include <map>

#include "engine/monitor/diagnosis/input/input.h"

namespace swimscope::diagnosis {

/// The latest answer of each HTTP API of Consul or Nomad.
struct RaftAnswers {
    struct Answer {
        RaftQueried result;
        base::Instant receivedAt;

        /// Returns false if the API has not been queried for two intervals.
        bool isCurrent(base::Instant now) const;
    };

    /// Stores a result, which replaces the agent's previous answer or failure.
    void add(base::Instant now, const RaftQueried& result);
    /// Returns the last query of an API if it failed, or else null. See RaftQueried::agent.
    const RaftQueried* findFailure(const base::Endpoint& agent) const;

    RaftQueryingChanged querying;
    /// By RaftQueried::agent. At most kMaxRaftTargets.
    std::map<base::Endpoint, Answer> byAgent;
    /// The last query of each API for which it failed, with the same keys and limit.
    std::map<base::Endpoint, Answer> failures;
};

}  // namespace swimscope::diagnosis
