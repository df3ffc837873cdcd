#pragma once

#include <map>
#include <memory>
#include <set>

#include "engine/cli/output/connectivity_text.h"
#include "engine/cli/output/status_text.h"
#include "engine/diagnosis/ping/ping_classifier.h"
#include "engine/events/event_record.h"

namespace swimscope::cli {

/// The results that a polling session has reported so far.
struct PollResults {
    diagnosis::ClusterStatusRef status = std::make_shared<const diagnosis::ClusterStatus>();
    /// Responses and failures since the last report, by polled address.
    std::map<base::Endpoint, poller::MemberViewRef> views;
    std::map<base::Endpoint, poller::FetchFailed> failures;
    /// True if a node has responded at any time during the run.
    bool hasResponded = false;
    /// Addresses that an endpoint check has diagnosed.
    std::set<base::Endpoint> diagnosed;
    LinkMap links;
    diagnosis::PingClassifier pingClassifier;
    PingResults pings;
    events::PollerMetrics traffic;

    void add(const events::EventRecord& record);
};

}  // namespace swimscope::cli
