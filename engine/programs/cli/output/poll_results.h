#pragma once

#include <map>
#include <memory>
#include <set>

#include "engine/monitor/events/feed.h"
#include "engine/programs/cli/output/connectivity_text.h"
#include "engine/programs/cli/output/status_text.h"

namespace swimscope::cli {

/// Keeps the latest UDP ping of each node of the status.
void updatePings(PingResults& pings, const events::FeedRecord& record);

/// The results that a polling session has reported so far.
struct PollResults {
    diagnosis::ClusterStatusRef status = std::make_shared<const diagnosis::ClusterStatus>();
    /// Responses and failures since the last report, by polled address.
    std::map<base::Endpoint, poller::MemberViewRef> views;
    std::map<base::Endpoint, events::PollFailure> failures;
    /// True if a node has responded at any time during the run.
    bool hasResponded = false;
    /// Addresses that an endpoint check has diagnosed.
    std::set<base::Endpoint> diagnosed;
    LinkMap links;
    PingResults pings;
    events::PollerMetrics traffic;

    void add(const events::FeedRecord& record);
};

}  // namespace swimscope::cli
