#pragma once

#include <map>
#include <memory>
#include <set>

#include "engine/cli/output/connectivity_text.h"
#include "engine/cli/output/status_text.h"
#include "engine/events/event_record.h"

namespace swimscope::cli {

/// The results that a polling session has reported so far.
struct PollResults {
    diagnosis::ClusterStatusRef status = std::make_shared<const diagnosis::ClusterStatus>();
    /// Responses and failures since the last report, by polled address.
    std::map<base::Endpoint, poller::MemberViewRef> views;
    std::map<base::Endpoint, poller::FetchFailed> failures;
    /// Addresses that an endpoint check has diagnosed.
    std::set<base::Endpoint> diagnosed;
    /// Number of nodes that the last round skipped because of their subnet.
    std::size_t skippedCount = 0;
    LinkMap links;
    PingResults pings;
    events::PollerMetrics traffic;

    void add(const events::SessionEvent& event);

    /// Returns the number of nodes that responded to the poll and support UDP pings.
    std::size_t pingTargetCount() const;
    /// Returns true if each of those nodes has a ping result, either an ack or a timeout.
    bool hasAllPingResults() const;
    /// Returns true if there are ping results, none of them is an ack, and no finding reports
    /// blocked UDP for the whole cluster yet.
    bool hasUnexplainedPingLoss() const;
};

}  // namespace swimscope::cli
