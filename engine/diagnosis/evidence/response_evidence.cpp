#include "engine/diagnosis/evidence/evidence.h"

namespace swimscope::diagnosis {

void collectResponseEvidence(const Observations& observed, Evidence& evidence) {
    using poller::FetchError;
    for (auto& [member, node] : evidence.nodes) {
        const Reachability* reach = node.reach;
        if (!reach) {
            continue;
        }
        const auto failsWith = [reach](FetchError error) {
            return reach->isFetchFailing() && reach->failureKind == error;
        };
        node.facts.add(Fact::MemberList, reach->fetchedAt && !reach->isFetchFailing());
        node.facts.add(Fact::Refused, failsWith(FetchError::Refused));
        node.facts.add(Fact::NoRoute,
                       failsWith(FetchError::TimedOut) || failsWith(FetchError::Unreachable));
        node.facts.add(Fact::NoNetwork, failsWith(FetchError::NoNetwork));
        node.facts.add(Fact::Forbidden, failsWith(FetchError::Forbidden));
        node.facts.add(Fact::Unresponsive, failsWith(FetchError::Unresponsive));
        node.facts.add(Fact::Closed, failsWith(FetchError::Closed));
        node.facts.add(Fact::Truncated, failsWith(FetchError::Truncated));
        node.facts.add(Fact::UdpAck, reach->isFetchFailing() ? reach->hasUdpAckSinceFailure()
                                                             : reach->isAckingPings());
        node.facts.add(Fact::TcpAck, reach->hasTcpAckSinceFailure());
        node.facts.add(Fact::MinorityKey, observed.snapshot.usesMinorityKey(node.name()));
    }
}

}  // namespace swimscope::diagnosis
