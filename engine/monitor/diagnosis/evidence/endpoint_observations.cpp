#include "engine/monitor/diagnosis/evidence/endpoint_observations.h"

#include <algorithm>

#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

using poller::CheckKind;
using poller::CheckReply;
using poller::CheckResponse;
using poller::EndpointCheckResult;

Fact classifyFailure(io::Failure failure) {
    switch (failure) {
        case io::Failure::Refused:
            return Fact::Refused;
        case io::Failure::NoNetwork:
        case io::Failure::AddressUnavailable:
            return Fact::NoNetwork;
        case io::Failure::Forbidden:
            return Fact::Forbidden;
        default:
            return Fact::NoRoute;
    }
}

/// Classifies the response to the initial push/pull, which uses the configured key and label.
Fact classifyResponse(const CheckResponse& first) {
    switch (first.reply) {
        case CheckReply::NotConnected:
            return classifyFailure(first.failure);
        case CheckReply::Unresponsive:
            return Fact::Unresponsive;
        case CheckReply::Closed:
        case CheckReply::LabelRead:
            return Fact::Closed;
        case CheckReply::MemberList:
            return Fact::MemberList;
        case CheckReply::Err:
            return Fact::KeyRequired;
        case CheckReply::KeyRefused:
            return Fact::KeyRefused;
        case CheckReply::Encrypted:
            return Fact::Encrypted;
        case CheckReply::WrongKey:
            return Fact::WrongKey;
        case CheckReply::Plaintext:
            return first.detail.empty() ? Fact::Plaintext : Fact::KeyUnsupported;
        case CheckReply::Http:
        case CheckReply::Http2:
            return Fact::Http;
        case CheckReply::Tls:
            return Fact::Tls;
        case CheckReply::Truncated:
            return Fact::Truncated;
        case CheckReply::Ack:
        case CheckReply::Text:
        case CheckReply::Garbage:
            break;
    }
    return Fact::UnknownProtocol;
}

bool isMemberlistReply(CheckReply reply) {
    switch (reply) {
        case CheckReply::MemberList:
        case CheckReply::Err:
        case CheckReply::Encrypted:
        case CheckReply::KeyRefused:
        case CheckReply::WrongKey:
        case CheckReply::Plaintext:
            return true;
        default:
            return false;
    }
}

/// Adds the observations from a follow-up request, that is, a request sent after the initial
/// push/pull to narrow down the cause of a problem.
void addFollowUpObservations(const CheckResponse& response, Facts& signs) {
    const CheckReply reply = response.reply;
    const bool web = reply == CheckReply::Http || reply == CheckReply::Http2;
    signs.add(Fact::Http, web);
    signs.add(Fact::ConnectsFail,
              reply == CheckReply::NotConnected && signs.has(Fact::Unresponsive));
    signs.add(Fact::Tls, reply == CheckReply::Tls);
    signs.add(Fact::Dskit, poller::usesDskit(response.request.kind) &&
                               (isMemberlistReply(reply) || reply == CheckReply::LabelRead));
    switch (response.request.kind) {
        case CheckKind::AsConfigured:
            break;
        case CheckKind::OtherKey:
            signs.add(Fact::OtherKeyAccepted, reply == CheckReply::MemberList);
            signs.add(Fact::MemberList, reply == CheckReply::MemberList);
            break;
        case CheckKind::Unlabeled:
        case CheckKind::DskitUnlabeled:
            // An unknown key makes every response undecodable, with or without the label.
            signs.add(Fact::LabelNotExpected,
                      isMemberlistReply(reply) &&
                          !(reply == CheckReply::WrongKey && signs.has(Fact::WrongKey)));
            break;
        case CheckKind::PartialLabel:
        case CheckKind::DskitPartialLabel:
            signs.add(Fact::LabelMismatch, reply == CheckReply::LabelRead);
            signs.add(Fact::LabelUnsupported, reply == CheckReply::Closed);
            break;
        case CheckKind::Dskit:
        case CheckKind::TlsHello:
        case CheckKind::AdvertisedPing:
        case CheckKind::PeerPing:
            break;
        case CheckKind::Ping:
        case CheckKind::NamedPing:
            signs.add(Fact::Swapped, response.request.otherAddress && reply == CheckReply::Ack);
            signs.add(Fact::TcpAck, !response.request.otherAddress && reply == CheckReply::Ack);
            break;
    }
}

/// Returns true if the responding node is not the expected node, or if the member list has only
/// other names for this address.
bool hasUnexpectedName(const EndpointCheckResult& check, const poller::NameLookup& naming) {
    const bool expectsName = !check.expectedName.empty();
    if (naming.name.empty()) {
        return expectsName && check.countNamedPings(check.expectedName).rejected > 0;
    }
    const bool isUnexpected = expectsName && naming.name != check.expectedName;
    const bool isMisplaced =
        !check.namesAtAddress.empty() && std::ranges::count(check.namesAtAddress, naming.name) == 0;
    return isUnexpected || isMisplaced;
}

void addNameObservations(const EndpointCheckResult& check, Facts& signs) {
    const poller::NameLookup naming = poller::lookUpName(check);
    signs.add(Fact::NameVaries, naming.varies);
    signs.add(Fact::UnexpectedName, !naming.varies && hasUnexpectedName(check, naming));
    signs.add(Fact::SharedAddress, check.namesAtAddress.size() > 1);
}

void addPingObservations(const EndpointCheckResult& check, Facts& signs) {
    const auto& failed = check.unnamedPing.sendError;
    const bool forbidden = failed && failed->kind == io::Failure::Forbidden;
    signs.add(Fact::UdpAck, check.hasUdpAck());
    // A broadcast address has no route for TCP, and the socket rejects UDP packets to it.
    signs.add(Fact::Forbidden, forbidden && !check.hasUdpAck() && !signs.has(Fact::NoNetwork));
    signs.add(Fact::NoAck, check.unnamedPing.sent > 0 && !check.hasUdpAck());
}

void addPathObservations(const EndpointCheckResult& check, Facts& signs) {
    using Result = poller::PaddedPingsCompleted::Result;
    signs.add(Fact::LargePingsLost,
              check.paddedPings && check.paddedPings->result == Result::Limited);
    signs.add(Fact::LargePingsAcked,
              check.paddedPings && check.paddedPings->result == Result::NoLimit);
    const PathRecord path = summarizePath(check);
    if (path.series.empty() || !path.series.back().rtt) {
        return;
    }
    const SeriesSummary& series = path.series.back();
    const bool isSlow = *series.rtt > kDefaultProbeTimeout;
    signs.add(Fact::PathSlow, isSlow && path.stalls.empty());
    signs.add(Fact::AcksInBursts, path.stalls.size() >= kMinStalls);
    signs.add(Fact::PathLossy, series.loss.isSignificant(kMinBackgroundLoss));
    signs.add(Fact::LateAcks, !path.stalls.empty());
    signs.add(Fact::PingLoss, series.hasOutage);
    const bool areAcksTimely = !isSlow && path.stalls.empty();
    const bool isLossNegligible = !series.hasOutage && series.loss.rate() <= kMaxCleanLoss;
    signs.add(Fact::PathClean, areAcksTimely && isLossNegligible);
}

void addMemberObservations(const EndpointCheckResult& check, Facts& signs) {
    signs.add(Fact::ListsOnlyItself,
              check.scope == poller::CheckScope::Node && check.liveCount == 1);
    const CheckResponse* advertised = check.find(CheckKind::AdvertisedPing);
    if (advertised && advertised->reply != CheckReply::Ack) {
        const CheckResponse* peer = check.find(CheckKind::PeerPing);
        signs.add(Fact::AdvertisedUnreachable);
        signs.add(Fact::Forwarded,
                  peer ? peer->reply != CheckReply::Ack : check.address.ip.isLoopback());
    }
}

}  // namespace

PathRecord summarizePath(const EndpointCheckResult& check) {
    PathTracker tracker;
    if (check.series) {
        tracker.handleSeries(*check.series);
    }
    return tracker.all().empty() ? PathRecord() : tracker.all().begin()->second;
}

Facts collectObservations(const EndpointCheckResult& check, const ProductList& products) {
    Facts signs;
    const CheckResponse* first = check.find(CheckKind::AsConfigured);
    if (check.unresolved || first == nullptr) {
        return {Fact::NameUnknown};
    }
    signs.add(classifyResponse(*first));
    for (const CheckResponse& response : check.responses) {
        addFollowUpObservations(response, signs);
    }
    addPingObservations(check, signs);
    addNameObservations(check, signs);
    addPathObservations(check, signs);
    addMemberObservations(check, signs);
    signs.add(Fact::TcpPingsAcked, signs.hasAll({Fact::Unresponsive, Fact::TcpAck}));
    signs.add(Fact::VersionConflict, check.versionConflict.has_value());
    signs.add(Fact::LocalVersionRejected, check.localVersionConflict.has_value());
    const ProductPort* port = products.findPort(check.address.port);
    signs.add(Fact::OtherPort, port && port->gossip != port->port);
    return signs;
}

}  // namespace swimscope::diagnosis
