#include "engine/monitor/diagnosis/endpoint_diagnosis.h"

#include <algorithm>

#include "engine/monitor/diagnosis/evidence/endpoint_observations.h"
#include "engine/monitor/diagnosis/rules/application/large_state.h"
#include "engine/monitor/diagnosis/rules/endpoint_format.h"
#include "engine/monitor/diagnosis/rules/registry.h"
#include "engine/monitor/diagnosis/status/udp_testing.h"
#include "engine/monitor/poller/doctor/check_analysis.h"

namespace swimscope::diagnosis {

namespace {

int severityRank(const EndpointDiagnosis& finding) {
    if (!finding.isHealthy()) {
        return finding.responds ? 2 : 3;
    }
    return finding.inbound == InboundStatus::Closed ? 1 : 0;
}

/// Returns whether UDP from the checked node reaches this host. The check asks the node to ping
/// this host. If that ping did not arrive, inbound UDP counts as blocked only if the node returned
/// its member list. Otherwise the node may simply be down.
InboundStatus inboundStatus(const poller::EndpointCheckResult& check) {
    if (!check.reversePingRequested) {
        return InboundStatus::NotRequested;
    }
    if (check.reversePing.rtt) {
        return InboundStatus::Open;
    }
    const poller::CheckResponse* first = check.find(poller::CheckKind::AsConfigured);
    const bool read = first != nullptr && first->reply == poller::CheckReply::MemberList;
    return read && check.reversePing.sent > 0 ? InboundStatus::Closed : InboundStatus::NotMeasured;
}

base::Phrase formatJoinAdvice(InboundStatus inbound) {
    switch (inbound) {
        case InboundStatus::NotRequested:
            return {};
        case InboundStatus::NotMeasured:
            return base::phrase("Inbound UDP to this host was not tested.");
        case InboundStatus::Open:
            return base::phrase("The node can ping this host, as required for joining.");
        case InboundStatus::Closed:
            break;
    }
    return base::phrase(
        "The node cannot ping this host because of NAT or a firewall. If Swimscope joined, peers "
        "would constantly suspect it. Use Observe mode instead.");
}

/// Returns the advice for a healthy endpoint, which states what was and was not checked.
Phrase formatCoverage(const poller::EndpointCheckResult& check) {
    std::vector<Phrase> checked{phrase("protocol"), phrase("encryption"), phrase("label"),
                                phrase("protocol versions")};
    if (check.paddedPings) {
        checked.push_back(phrase("RTT"));
    }
    if (check.paddedPings &&
        check.paddedPings->result == poller::PaddedPingsCompleted::Result::NoLimit) {
        checked.push_back(phrase("large packets to the node"));
    }
    const std::string name = poller::lookUpName(check).name;
    if (std::ranges::count(check.namesAtAddress, name) > 0 ||
        check.find(poller::CheckKind::AdvertisedPing)) {
        checked.push_back(phrase("advertised address"));
    }
    const Phrase coverage =
        phrase("Checked: {0}. The other nodes and the links between nodes were not checked.",
               formatList(std::move(checked)));
    return check.hasTestedUdp() ? phrase("No action is needed. {0}", coverage) : coverage;
}

EndpointMessage describeHealthy(const poller::EndpointCheckResult& check) {
    const std::string nodeName = poller::lookUpName(check).name;
    Phrase rows = base::counted(check.rows, "{0} node", "{0} nodes");
    if (!check.hasTestedUdp()) {
        return {
            nodeName.empty()
                ? phrase("The node at {0} responds over TCP and lists {1}. UDP was not checked.",
                         check.address.toString(), rows)
                : phrase("{0} at {1} responds over TCP and lists {2}. UDP was not checked.",
                         quoteUntrusted(nodeName), check.address.toString(), rows),
            formatCoverage(check), &check.first()};
    }
    return {nodeName.empty() ? phrase("The node at {0} responds over TCP and UDP and lists {1}.",
                                      check.address.toString(), rows)
                             : phrase("{0} at {1} responds over TCP and UDP and lists {2}.",
                                      quoteUntrusted(nodeName), check.address.toString(), rows),
            formatCoverage(check), &check.first()};
}

/// Returns true if the check has sent no UDP, and an ack or its absence could change the result.
bool needsUdpTest(const poller::EndpointCheckResult& check, const EndpointDiagnosis& finding) {
    if (check.hasTestedUdp()) {
        return false;
    }
    // A firewall can block only TCP, and one on this host shows only in the error of a UDP packet.
    // A refusal is too common to mention that outside of a full check.
    const bool mayBeFirewall =
        finding.cause == CauseCode::NoRoute ||
        (finding.cause == CauseCode::NothingListens && check.scope == poller::CheckScope::Node);
    return finding.isHealthy() || mayBeFirewall || needsUdpToDecide(finding.candidates);
}

/// A large state is independent of the other causes, so it adds its evidence to any diagnosis. It
/// becomes the cause only if there is no other, and if it is more than info.
void addLargeState(const poller::EndpointCheckResult& check, EndpointDiagnosis& finding) {
    const auto response = std::ranges::find(check.responses, poller::CheckReply::MemberList,
                                            &poller::CheckResponse::reply);
    if (response == check.responses.end()) {
        return;
    }
    const std::optional<LargeState> large =
        describeLargeState({.wireBytes = response->received,
                            .isEncrypted = poller::isEncrypted(*response),
                            .userStateBytes = response->userStateBytes,
                            .rows = check.memberList});
    if (!large) {
        return;
    }
    finding.evidence.insert(finding.evidence.end(), large->evidence.begin(), large->evidence.end());
    if (finding.isHealthy()) {
        finding.text = phrase("{0}. {1}", large->title, finding.text);
        finding.advice = large->advice;
        if (large->severity != Severity::Info) {
            finding.cause = CauseCode::LargeState;
        }
    }
}

}  // namespace

EndpointDiagnosis diagnoseEndpoint(const poller::EndpointCheckResult& check,
                                   const ProductList& products, const ConfiguredAgent& agent) {
    const Facts signs = collectObservations(check, products);
    EndpointDiagnosis finding;
    finding.cause = findEndpointCause(signs);
    // The message points into `endpoint`.
    const CheckedEndpoint endpoint{check, products, agent};
    const EndpointMessage message =
        finding.cause ? findRule(*finding.cause).endpoint.report(endpoint) : describeHealthy(check);
    if (finding.cause && isSymptom(*finding.cause)) {
        finding.candidates = listCandidates(signs);
    }
    finding.responds =
        !(signs & Facts{Fact::MemberList, Fact::UdpAck, Fact::TcpAck, Fact::Truncated}).isEmpty();
    const poller::CheckResponse* dskit = check.find(poller::CheckKind::Dskit);
    if (dskit && dskit->reply == poller::CheckReply::MemberList) {
        finding.responds = true;
    }
    finding.address = check.address;
    finding.node = poller::lookUpName(check).name;
    finding.text = message.text;
    finding.evidence = formatEvidence(check);
    if (const poller::CheckResponse* response = message.decisiveResponse;
        response != nullptr && response->reply != poller::CheckReply::MemberList) {
        finding.bytes = response->bytes;
    }
    finding.advice = message.advice;
    addLargeState(check, finding);
    if (needsUdpTest(check, finding)) {
        finding.advice = appendUdpTestOffer(finding.advice);
    }
    finding.inbound = inboundStatus(check);
    finding.joinAdvice = formatJoinAdvice(finding.inbound);
    if (const auto restriction = products.describeJoinRestriction(check.memberList);
        restriction && !finding.joinAdvice.empty()) {
        finding.joinAdvice = base::phrase("{0} Use Observe mode instead.", *restriction);
    }
    if (finding.isHealthy() && finding.inbound == InboundStatus::Closed) {
        finding.advice = base::phrase("Allow inbound UDP before joining.");
    }
    if (finding.cause == CauseCode::KeyOrder) {
        finding.key = check.find(poller::CheckKind::OtherKey)->request.key;
    }
    return finding;
}

bool preventsJoin(const EndpointDiagnosis& finding) {
    switch (finding.cause.value_or(CauseCode::Unreachable).builtin()) {
        case CauseCode::Label:
        case CauseCode::VersionDiffers:
        case CauseCode::Http:
        case CauseCode::Tls:
        case CauseCode::RpcPort:
        case CauseCode::OtherTransport:
        case CauseCode::NoKey:
        case CauseCode::WrongKey:
        case CauseCode::NotEncrypted:
        case CauseCode::NotMemberlist:
            return true;
        default:
            return false;
    }
}

const EndpointDiagnosis& worstDiagnosis(const EndpointDiagnoses& findings) {
    return *std::max_element(findings.begin(), findings.end(),
                             [](const EndpointDiagnosis& a, const EndpointDiagnosis& b) {
                                 return severityRank(a) < severityRank(b);
                             });
}

}  // namespace swimscope::diagnosis
