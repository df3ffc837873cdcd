#include "engine/monitor/diagnosis/evidence/evidence.h"

namespace swimscope::diagnosis {

void collectResponseEvidence(const Observations& observed, Evidence& evidence) {
    using poller::FetchError;
    for (auto& [member, node] : evidence.nodes) {
        const Reachability* reach = node.reach;
        if (!reach) {
            continue;
        }
        node.facts.add(Fact::MemberList, reach->pollState() == Reachability::PollState::Succeeding);
        node.facts.add(Fact::Refused, reach->failsWith(FetchError::Refused));
        node.facts.add(Fact::NoRoute, reach->failsWith(FetchError::TimedOut) ||
                                          reach->failsWith(FetchError::Unreachable));
        node.facts.add(Fact::NoNetwork, reach->failsWith(FetchError::NoNetwork));
        node.facts.add(Fact::Forbidden, reach->failsWith(FetchError::Forbidden));
        node.facts.add(Fact::Unresponsive, reach->failsWith(FetchError::Unresponsive));
        node.facts.add(Fact::Closed, reach->failsWith(FetchError::Closed));
        node.facts.add(Fact::Truncated, reach->failsWith(FetchError::Truncated));
        node.facts.add(Fact::UdpAck, reach->isFetchFailing() ? reach->hasUdpAckSinceFailure()
                                                             : reach->isAckingPings());
        node.facts.add(Fact::TcpAck, reach->hasTcpAckSinceFailure());
        node.facts.add(Fact::MinorityKey, observed.snapshot.usesMinorityKey(node.name()));
    }
}

}  // namespace swimscope::diagnosis
