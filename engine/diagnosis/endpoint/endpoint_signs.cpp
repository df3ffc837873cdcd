#include "engine/diagnosis/endpoint/endpoint_signs.h"

#include <algorithm>

#include "engine/apps/product_port.h"

namespace swimscope::diagnosis {

namespace {

using poller::CheckKind;
using poller::CheckReply;
using poller::CheckResponse;
using poller::EndpointCheckResult;

EndpointSign signForFailure(io::Failure failure) {
    switch (failure) {
        case io::Failure::Refused:
            return EndpointSign::Refused;
        case io::Failure::NoNetwork:
        case io::Failure::AddressUnavailable:
            return EndpointSign::NoNetwork;
        case io::Failure::Forbidden:
            return EndpointSign::Forbidden;
        default:
            return EndpointSign::NoRoute;
    }
}

/// Classifies the response to the initial push/pull, which uses the configured key and label.
EndpointSign signForResponse(const CheckResponse& first) {
    switch (first.reply) {
        case CheckReply::NotConnected:
            return signForFailure(first.failure);
        case CheckReply::Unresponsive:
            return EndpointSign::Unresponsive;
        case CheckReply::Closed:
        case CheckReply::LabelRead:
            return EndpointSign::Closed;
        case CheckReply::MemberList:
            return EndpointSign::MemberList;
        case CheckReply::Err:
            return EndpointSign::KeyRequired;
        case CheckReply::KeyRefused:
            return EndpointSign::KeyRefused;
        case CheckReply::Encrypted:
            return EndpointSign::Encrypted;
        case CheckReply::WrongKey:
            return EndpointSign::WrongKey;
        case CheckReply::Plaintext:
            return first.detail.empty() ? EndpointSign::Plaintext : EndpointSign::KeyUnsupported;
        case CheckReply::Http:
        case CheckReply::Http2:
            return EndpointSign::Http;
        case CheckReply::Tls:
            return EndpointSign::Tls;
        case CheckReply::Truncated:
            return EndpointSign::Truncated;
        case CheckReply::Ack:
        case CheckReply::Text:
        case CheckReply::Garbage:
            break;
    }
    return EndpointSign::UnknownProtocol;
}

bool isMemberlistReply(CheckReply reply) {
    return reply == CheckReply::MemberList || reply == CheckReply::Err ||
           reply == CheckReply::Encrypted || reply == CheckReply::KeyRefused ||
           reply == CheckReply::WrongKey || reply == CheckReply::Plaintext;
}

/// Adds the signs shown by a follow-up request.
void addFollowUpSigns(const CheckResponse& response, EndpointSigns& signs) {
    const CheckReply reply = response.reply;
    const bool web = reply == CheckReply::Http || reply == CheckReply::Http2;
    signs.add(EndpointSign::Http, web);
    signs.add(EndpointSign::Tls, reply == CheckReply::Tls);
    switch (response.request.kind) {
        case CheckKind::AsConfigured:
            break;
        case CheckKind::OtherKey:
            signs.add(EndpointSign::OtherKeyAccepted, reply == CheckReply::MemberList);
            signs.add(EndpointSign::MemberList, reply == CheckReply::MemberList);
            break;
        case CheckKind::Unlabeled:
            signs.add(EndpointSign::LabelNotExpected, isMemberlistReply(reply));
            break;
        case CheckKind::PartialLabel:
            signs.add(EndpointSign::LabelMismatch, reply == CheckReply::LabelRead);
            signs.add(EndpointSign::LabelUnsupported, reply == CheckReply::Closed);
            break;
        case CheckKind::Dskit:
            signs.add(EndpointSign::Dskit, isMemberlistReply(reply));
            break;
        case CheckKind::TlsHello:
            break;
        case CheckKind::Ping:
        case CheckKind::NamedPing:
            signs.add(EndpointSign::Swapped,
                      response.request.otherAddress && reply == CheckReply::Ack);
            signs.add(EndpointSign::TcpAck,
                      !response.request.otherAddress && reply == CheckReply::Ack);
            break;
    }
}

/// Returns true if the responding node has neither the expected name nor the name that the member
/// list has for this address.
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

void addNameSigns(const EndpointCheckResult& check, EndpointSigns& signs) {
    const poller::NameLookup naming = poller::lookUpName(check);
    signs.add(EndpointSign::NameVaries, naming.varies);
    signs.add(EndpointSign::UnexpectedName, !naming.varies && hasUnexpectedName(check, naming));
    signs.add(EndpointSign::SharedAddress, check.namesAtAddress.size() > 1);
}

void addPingSigns(const EndpointCheckResult& check, EndpointSigns& signs) {
    const auto& failed = check.unnamedPing.sendError;
    const bool forbidden = failed && failed->kind == io::Failure::Forbidden;
    signs.add(EndpointSign::UdpAck, check.hasUdpAck());
    signs.add(EndpointSign::Forbidden, forbidden && !check.hasUdpAck());
    signs.add(EndpointSign::NoAck, check.unnamedPing.sent > 0 && !check.hasUdpAck());
}

}  // namespace

EndpointSigns filterSymptoms(EndpointSigns signs) {
    EndpointSigns symptoms;
    for (int i = 0; i <= static_cast<int>(EndpointSign::VersionConflict); ++i) {
        symptoms.add(static_cast<EndpointSign>(i));
    }
    return signs & symptoms;
}

EndpointSigns collectSigns(const EndpointCheckResult& check) {
    EndpointSigns signs;
    const CheckResponse* first = check.find(CheckKind::AsConfigured);
    if (check.unresolved || first == nullptr) {
        return {EndpointSign::NameUnknown};
    }
    signs.add(signForResponse(*first));
    for (const CheckResponse& response : check.responses) {
        addFollowUpSigns(response, signs);
    }
    addPingSigns(check, signs);
    addNameSigns(check, signs);
    signs.add(EndpointSign::VersionConflict, check.versionConflict.has_value());
    signs.add(EndpointSign::LocalVersionRejected, check.localVersionConflict.has_value());
    const auto port = apps::findProductPort(check.address.port);
    signs.add(EndpointSign::OtherPort, port && port->use != apps::PortUse::Gossip);
    return signs;
}

}  // namespace swimscope::diagnosis
