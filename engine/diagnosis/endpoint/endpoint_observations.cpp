#include "engine/diagnosis/endpoint/endpoint_observations.h"

#include <algorithm>

#include "engine/apps/product_port.h"

namespace swimscope::diagnosis {

namespace {

using poller::CheckKind;
using poller::CheckReply;
using poller::CheckResponse;
using poller::EndpointCheckResult;

EndpointObservation classifyFailure(io::Failure failure) {
    switch (failure) {
        case io::Failure::Refused:
            return EndpointObservation::Refused;
        case io::Failure::NoNetwork:
        case io::Failure::AddressUnavailable:
            return EndpointObservation::NoNetwork;
        case io::Failure::Forbidden:
            return EndpointObservation::Forbidden;
        default:
            return EndpointObservation::NoRoute;
    }
}

/// Classifies the response to the initial push/pull, which uses the configured key and label.
EndpointObservation classifyResponse(const CheckResponse& first) {
    switch (first.reply) {
        case CheckReply::NotConnected:
            return classifyFailure(first.failure);
        case CheckReply::Unresponsive:
            return EndpointObservation::Unresponsive;
        case CheckReply::Closed:
        case CheckReply::LabelRead:
            return EndpointObservation::Closed;
        case CheckReply::MemberList:
            return EndpointObservation::MemberList;
        case CheckReply::Err:
            return EndpointObservation::KeyRequired;
        case CheckReply::KeyRefused:
            return EndpointObservation::KeyRefused;
        case CheckReply::Encrypted:
            return EndpointObservation::Encrypted;
        case CheckReply::WrongKey:
            return EndpointObservation::WrongKey;
        case CheckReply::Plaintext:
            return first.detail.empty() ? EndpointObservation::Plaintext
                                        : EndpointObservation::KeyUnsupported;
        case CheckReply::Http:
        case CheckReply::Http2:
            return EndpointObservation::Http;
        case CheckReply::Tls:
            return EndpointObservation::Tls;
        case CheckReply::Truncated:
            return EndpointObservation::Truncated;
        case CheckReply::Ack:
        case CheckReply::Text:
        case CheckReply::Garbage:
            break;
    }
    return EndpointObservation::UnknownProtocol;
}

bool isMemberlistReply(CheckReply reply) {
    return reply == CheckReply::MemberList || reply == CheckReply::Err ||
           reply == CheckReply::Encrypted || reply == CheckReply::KeyRefused ||
           reply == CheckReply::WrongKey || reply == CheckReply::Plaintext;
}

/// Adds the observations from a follow-up request, that is, a request sent after the initial
/// push/pull to narrow down the cause of a problem.
void addFollowUpObservations(const CheckResponse& response, EndpointObservations& signs) {
    const CheckReply reply = response.reply;
    const bool web = reply == CheckReply::Http || reply == CheckReply::Http2;
    signs.add(EndpointObservation::Http, web);
    signs.add(EndpointObservation::Tls, reply == CheckReply::Tls);
    switch (response.request.kind) {
        case CheckKind::AsConfigured:
            break;
        case CheckKind::OtherKey:
            signs.add(EndpointObservation::OtherKeyAccepted, reply == CheckReply::MemberList);
            signs.add(EndpointObservation::MemberList, reply == CheckReply::MemberList);
            break;
        case CheckKind::Unlabeled:
            signs.add(EndpointObservation::LabelNotExpected, isMemberlistReply(reply));
            break;
        case CheckKind::PartialLabel:
            signs.add(EndpointObservation::LabelMismatch, reply == CheckReply::LabelRead);
            signs.add(EndpointObservation::LabelUnsupported, reply == CheckReply::Closed);
            break;
        case CheckKind::Dskit:
            signs.add(EndpointObservation::Dskit, isMemberlistReply(reply));
            break;
        case CheckKind::TlsHello:
            break;
        case CheckKind::Ping:
        case CheckKind::NamedPing:
            signs.add(EndpointObservation::Swapped,
                      response.request.otherAddress && reply == CheckReply::Ack);
            signs.add(EndpointObservation::TcpAck,
                      !response.request.otherAddress && reply == CheckReply::Ack);
            break;
    }
}

/// Returns true if the responding node is not the expected node, or if the member list has only
/// other names for this address.
bool hasUnexpectedName(const EndpointCheckResult& check, const poller::NameLookup& naming) {
    const bool known = !naming.name.empty();
    const bool denied =
        !check.expectedName.empty() && check.countNamedPings(check.expectedName).rejected > 0;
    const bool unexpected =
        !check.expectedName.empty() && known && naming.name != check.expectedName;
    const bool misplaced = known && !check.namesAtAddress.empty() &&
                           std::find(check.namesAtAddress.begin(), check.namesAtAddress.end(),
                                     naming.name) == check.namesAtAddress.end();
    return (denied && !known) || unexpected || misplaced;
}

void addNameObservations(const EndpointCheckResult& check, EndpointObservations& signs) {
    const poller::NameLookup naming = poller::lookUpName(check);
    signs.add(EndpointObservation::NameVaries, naming.varies);
    signs.add(EndpointObservation::UnexpectedName,
              !naming.varies && hasUnexpectedName(check, naming));
    signs.add(EndpointObservation::SharedAddress, check.namesAtAddress.size() > 1);
}

void addPingObservations(const EndpointCheckResult& check, EndpointObservations& signs) {
    const auto& failed = check.unnamedPing.sendError;
    const bool forbidden = failed && failed->kind == io::Failure::Forbidden;
    signs.add(EndpointObservation::UdpAck, check.hasUdpAck());
    signs.add(EndpointObservation::Forbidden, forbidden && !check.hasUdpAck());
    signs.add(EndpointObservation::NoAck, check.unnamedPing.sent > 0 && !check.hasUdpAck());
}

}  // namespace

EndpointObservations filterSymptoms(EndpointObservations signs) {
    EndpointObservations symptoms;
    for (int i = 0; i <= static_cast<int>(EndpointObservation::VersionConflict); ++i) {
        symptoms.add(static_cast<EndpointObservation>(i));
    }
    return signs & symptoms;
}

EndpointObservations collectObservations(const EndpointCheckResult& check) {
    EndpointObservations signs;
    const CheckResponse* first = check.find(CheckKind::AsConfigured);
    if (check.unresolved || first == nullptr) {
        return {EndpointObservation::NameUnknown};
    }
    signs.add(classifyResponse(*first));
    for (const CheckResponse& response : check.responses) {
        addFollowUpObservations(response, signs);
    }
    addPingObservations(check, signs);
    addNameObservations(check, signs);
    signs.add(EndpointObservation::VersionConflict, check.versionConflict.has_value());
    signs.add(EndpointObservation::LocalVersionRejected, check.localVersionConflict.has_value());
    const auto port = apps::findProductPort(check.address.port);
    signs.add(EndpointObservation::OtherPort, port && port->use != apps::PortService::Gossip);
    return signs;
}

}  // namespace swimscope::diagnosis
