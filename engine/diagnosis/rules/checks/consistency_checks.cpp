#include "engine/diagnosis/rules/checks/consistency_checks.h"

namespace swimscope::diagnosis {

void ConsistencyChecks::handle(const poller::LinkProbed& event) {
    m_roundTrips.handleLinkProbe(event);
}

void ConsistencyChecks::handle(const poller::ReverseProbeReceived& event) {
    m_addresses.handleReverseProbe(event);
}

void ConsistencyChecks::collectFindings(const ClusterSnapshot& snapshot,
                                        std::vector<Finding>& out) {
    m_roundTrips.collectFindings(out);
    m_addresses.collectFindings(snapshot, out);
}

}  // namespace swimscope::diagnosis
