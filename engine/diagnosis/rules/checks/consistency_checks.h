#pragma once

#include <vector>

#include "engine/diagnosis/rules/checks/rtt_checker.h"
#include "engine/diagnosis/state/cluster_snapshot.h"
#include "engine/poller/event.h"

namespace swimscope::diagnosis {

/// Runs the checks that compare nodes: settings, versions, round-trip times and
/// application state. These checks use data that the nodes report themselves. Their findings are
/// therefore reported directly, unlike causes that are inferred from symptoms and compete with
/// other explanations.
class ConsistencyChecks {
public:
    void handle(const poller::PingCompleted& event) { m_roundTrips.handlePing(event); }
    void handle(const poller::LinkProbed& event);

    void collectFindings(const ClusterSnapshot& snapshot, std::vector<Finding>& out);

private:
    RttChecker m_roundTrips;
};

}  // namespace swimscope::diagnosis
