#include "engine/diagnosis/rules/checks/consistency_checks.h"

namespace swimscope::diagnosis {

void ConsistencyChecks::handle(const poller::LinkProbed& event) {
    m_roundTrips.handleLinkProbe(event);
}

void ConsistencyChecks::collectFindings(const ClusterSnapshot&,
                                        std::vector<Finding>& out) {
    m_roundTrips.collectFindings(out);
}

}  // namespace swimscope::diagnosis
