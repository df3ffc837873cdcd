#include "engine/diagnosis/endpoint/endpoint_causes.h"

#include <array>
#include <utility>
#include <vector>

#include "engine/apps/product_port.h"
#include "engine/diagnosis/endpoint/endpoint_format.h"

namespace swimscope::diagnosis {

namespace {

using base::phrase;
using base::Phrase;
using poller::CheckKind;
using poller::CheckReply;
using poller::CheckResponse;
using poller::EndpointCheckResult;

const CheckResponse& firstResponse(const EndpointCheckResult& check) {
    return *check.find(CheckKind::AsConfigured);
}

std::string formatAddress(const EndpointCheckResult& check) {
    return check.address.toString();
}

/// Returns the first response that is one of `replies`, or else the response to the initial
/// push/pull.
const CheckResponse& findResponse(const EndpointCheckResult& check,
                                  std::initializer_list<CheckReply> replies) {
    for (const CheckResponse& response : check.responses) {
        for (const CheckReply reply : replies) {
            if (response.reply == reply) {
                return response;
            }
        }
    }
    return firstResponse(check);
}

/// Returns advice on which port to use. It names the product if the checked port is a known product
/// port.
Phrase gossipPortAdvice(const EndpointCheckResult& check) {
    const auto port = apps::findProductPort(check.address.port);
    return port && port->use != apps::PortUse::Gossip
               ? phrase("Use the gossip port, which {0} has on {1} unless told otherwise.",
                        port->product, port->gossip)
               : phrase(
                     "Use the gossip port: Serf 7946, Consul 8301 and 8302, Nomad 4648, "
                     "Alertmanager 9094.");
}

EndpointMessage describeNameUnknown(const EndpointCheckResult& check) {
    return {phrase("No address was found under the name {0}.", quoteUntrusted(check.target)),
            phrase("Check the spelling and this computer's name server, or use an IP address.")};
}

EndpointMessage describeLocalFirewall(const EndpointCheckResult& check) {
    const bool table = firstResponse(check).reply == CheckReply::MemberList;
    return {
        table
            ? phrase("This computer's own firewall forbids datagrams to {0}.", formatAddress(check))
            : phrase("This computer's own firewall forbids the way to {0}.", formatAddress(check)),
        phrase("Allow TCP and UDP to that port in the rules for what this computer sends "
               "(nft list ruleset, iptables -L OUTPUT)."),
        &firstResponse(check)};
}

EndpointMessage describeTcpBlocked(const EndpointCheckResult& check) {
    const CheckResponse& first = firstResponse(check);
    if (first.reply == CheckReply::Closed) {
        return {phrase("A member answers pings at {0}, and its TCP connections are closed "
                       "without a byte.",
                       formatAddress(check)),
                phrase("Look for a proxy or firewall that takes TCP on this port for itself."),
                &first};
    }
    return {first.failure == io::Failure::Refused
                ? phrase("A member answers pings at {0}, and TCP is refused there.",
                         formatAddress(check))
                : phrase("A member answers pings at {0}, and TCP does not get there.",
                         formatAddress(check)),
            phrase("Open TCP on the same port: memberlist needs both TCP and UDP."), &first};
}

EndpointMessage describeRefused(const EndpointCheckResult& check) {
    return {phrase("Nothing listens at {0}.", formatAddress(check)),
            phrase("Check that the agent runs and which port it uses: Serf 7946, Consul 8301 "
                   "and 8302, Nomad 4648, Alertmanager 9094."),
            &firstResponse(check)};
}

EndpointMessage describeNoRoute(const EndpointCheckResult& check) {
    const CheckResponse& first = firstResponse(check);
    if (first.failure == io::Failure::NoNetwork ||
        first.failure == io::Failure::AddressUnavailable) {
        return {phrase("This computer has no way to {0}: {1}.", formatAddress(check), first.detail),
                phrase("Check this computer's own network, its VPN and its routes."), &first};
    }
    return {phrase("No connection to {0} comes about: {1}.", formatAddress(check), first.detail),
            phrase("Check the address, the route and firewalls in between; a refused port would "
                   "have answered at once."),
            &first};
}

EndpointMessage describeFdExhaustion(const EndpointCheckResult& check) {
    return {phrase("The member at {0} lives and answers pings, and serves no stream: it may "
                   "have no file handles left.",
                   formatAddress(check)),
            phrase("Look at its open files and their limit (ls /proc/PID/fd, ulimit -n), and "
                   "for whoever holds its connections."),
            &firstResponse(check)};
}

EndpointMessage describeGossipStalled(const EndpointCheckResult& check) {
    return {phrase("The process at {0} runs and answers a ping on a stream, and its gossip "
                   "stands still: it never gives its table.",
                   formatAddress(check)),
            phrase("Look at what its event handlers or its application wait for, and restart it "
                   "if they do not end."),
            &findResponse(check, {CheckReply::Ack})};
}

EndpointMessage describeOtherPort(const EndpointCheckResult& check) {
    const auto port = apps::findProductPort(check.address.port);
    const std::string product(port ? port->product : "");
    return {port && port->use == apps::PortUse::Commands
                ? phrase("{0} looks like the RPC port of {1}, which does not gossip there.",
                         formatAddress(check), product)
                : phrase("{0} looks like another port of {1}, which does not gossip there.",
                         formatAddress(check), product),
            gossipPortAdvice(check), &firstResponse(check)};
}

EndpointMessage describeHttp(const EndpointCheckResult& check) {
    const CheckResponse& response = findResponse(check, {CheckReply::Http, CheckReply::Http2});
    return {response.reply == CheckReply::Http2
                ? phrase("An HTTP/2 server listens at {0}.", formatAddress(check))
                : phrase("An HTTP server listens at {0}.", formatAddress(check)),
            gossipPortAdvice(check), &response};
}

EndpointMessage describeTls(const EndpointCheckResult& check) {
    return {phrase("A TLS server listens at {0}.", formatAddress(check)),
            phrase("Use the gossip port; an Alertmanager or Loki cluster whose gossip is wrapped "
                   "in TLS can not be read from outside."),
            &findResponse(check, {CheckReply::Tls})};
}

EndpointMessage describeOtherTransport(const EndpointCheckResult& check) {
    return {phrase("The cluster at {0} speaks memberlist over dskit's TCP transport (Loki, "
                   "Mimir, Tempo, Cortex).",
                   formatAddress(check)),
            phrase("Its members can be read and not joined: they take no datagrams."),
            check.find(CheckKind::Dskit)};
}

EndpointMessage describeHung(const EndpointCheckResult& check) {
    return {phrase("Something at {0} accepts connections and never says a word, nor does it "
                   "answer pings: a process that stands still, or a proxy without a member "
                   "behind it.",
                   formatAddress(check)),
            phrase("Look whether the process is stopped or starved; where a proxy or a "
                   "port-forward is in between, reach the member directly."),
            &firstResponse(check)};
}

EndpointMessage describeBusy(const EndpointCheckResult& check) {
    return {phrase("The member at {0} answers a ping and refuses push/pulls: it is serving as "
                   "many as it can.",
                   formatAddress(check)),
            phrase("Try again later; members that join by the hundred cause this for a moment."),
            &findResponse(check, {CheckReply::Ack})};
}

EndpointMessage describeLabelMismatch(const EndpointCheckResult& check) {
    const CheckResponse* unlabeled = check.find(CheckKind::Unlabeled);
    if (unlabeled != nullptr && unlabeled->received > 0) {
        return {phrase("The member at {0} takes no label, and ours is {1}.", formatAddress(check),
                       quoteUntrusted(check.label)),
                phrase("Clear the label."), unlabeled};
    }
    if (check.label.empty()) {
        return {phrase("The member at {0} expects a label and we have none.", formatAddress(check)),
                phrase("Set the label of the cluster: its members are started with it."),
                &firstResponse(check)};
    }
    return {phrase("The member at {0} expects another label than {1}.", formatAddress(check),
                   quoteUntrusted(check.label)),
            phrase("Correct the label; it must match byte for byte."), &firstResponse(check)};
}

EndpointMessage describeNoKey(const EndpointCheckResult& check) {
    const CheckResponse& first = firstResponse(check);
    if (first.reply == CheckReply::Err) {
        return {phrase("The cluster at {0} wants encryption, answers in the clear and we have no "
                       "key; it says {1}.",
                       formatAddress(check), quoteUntrusted(first.detail)),
                phrase("Enter the cluster's gossip key; its rollout of encryption is half done."),
                &first};
    }
    const unsigned version = first.bytes.size() > 5 ? first.bytes[5] : 0;
    return {phrase("The cluster at {0} is encrypted and we have no key (version {1} blocks).",
                   formatAddress(check), version),
            phrase("Enter the cluster's gossip key: Consul's and Serf's 'encrypt', 'serf "
                   "keygen'."),
            &first};
}

EndpointMessage describeKeyOrder(const EndpointCheckResult& check) {
    const CheckResponse* other = check.find(CheckKind::OtherKey);
    const std::string nodeName = check.namesAtAddress.empty()
                                     ? formatAddress(check)
                                     : quoteUntrusted(check.namesAtAddress.front());
    return {other->request.key == 1
                ? phrase("{0} reads only the second of our {1} keys, and we encrypt with the "
                         "first.",
                         nodeName, check.keys)
                : phrase("{0} reads only key {1} of our {2}, and we encrypt with the first.",
                         nodeName, other->request.key + 1, check.keys),
            phrase("Put that key first."), &firstResponse(check)};
}

EndpointMessage describeWrongKey(const EndpointCheckResult& check) {
    return {check.keys > 1
                ? phrase("The cluster at {0} is encrypted with another key than our {1}.",
                         formatAddress(check), check.keys)
                : phrase("The cluster at {0} is encrypted with another key than ours.",
                         formatAddress(check)),
            phrase("Enter the key in use; 'serf keys -list' or 'consul keyring -list' on a "
                   "member counts them. A wrong label spoils decryption too."),
            &firstResponse(check)};
}

EndpointMessage describeNotEncrypted(const EndpointCheckResult& check) {
    return {phrase("The cluster at {0} is not encrypted and we encrypt; it says {1}.",
                   formatAddress(check), quoteUntrusted(firstResponse(check).detail)),
            phrase("Connect without a key."), &firstResponse(check)};
}

EndpointMessage describePartlyEncrypted(const EndpointCheckResult& check) {
    return {phrase("The member at {0} understands our key and answers in the clear: encryption "
                   "is being rolled out.",
                   formatAddress(check)),
            phrase("Finish the rollout on the cluster, or connect without the key "
                   "meanwhile."),
            &firstResponse(check)};
}

EndpointMessage describeTruncated(const EndpointCheckResult& check) {
    const CheckResponse& first = firstResponse(check);
    return {first.detail.empty()
                ? phrase("The member at {0} begins an answer and breaks off after {1} bytes.",
                         formatAddress(check), first.received)
                : phrase("The member at {0} begins an answer and breaks off after {1} bytes: "
                         "{2}.",
                         formatAddress(check), first.received, first.detail),
            phrase("Try again; if it stays so, the member or something in between cuts long "
                   "answers."),
            &first};
}

EndpointMessage describeUnknownProtocol(const EndpointCheckResult& check) {
    const CheckResponse& first = firstResponse(check);
    return {first.reply == CheckReply::Text
                ? phrase("Something else listens at {0} and says {1}.", formatAddress(check),
                         quoteUntrusted(first.detail))
                : phrase("What listens at {0} does not speak memberlist.", formatAddress(check)),
            gossipPortAdvice(check), &first};
}

EndpointMessage describeClosed(const EndpointCheckResult& check) {
    return {phrase("What listens at {0} closes every stream without a byte: a proxy without a "
                   "member behind it, or a port for something else.",
                   formatAddress(check)),
            gossipPortAdvice(check), &firstResponse(check)};
}

EndpointMessage describeSwappedAddresses(const EndpointCheckResult& check) {
    const std::string nodeName = quoteUntrusted(poller::lookUpName(check).name);
    const std::string other = quoteUntrusted(check.namesAtAddress.front());
    return {phrase("{0} and {1} advertise each other's address: {0} answers at {2}.", nodeName,
                   other, formatAddress(check)),
            phrase("Swap the advertised addresses of {0} and {1}.", nodeName, other),
            &firstResponse(check)};
}

EndpointMessage describeUnexpectedName(const EndpointCheckResult& check) {
    const std::string nodeName = poller::lookUpName(check).name;
    const bool misplaced = check.expectedName.empty() || check.expectedName == nodeName;
    const std::string expectedName = misplaced ? check.namesAtAddress.front() : check.expectedName;
    if (misplaced) {
        return {
            phrase("{0} lives at {1}, where the cluster believes {2}.", quoteUntrusted(nodeName),
                   formatAddress(check), quoteUntrusted(expectedName)),
            phrase("Compare the advertised addresses of {0} and {1}.", quoteUntrusted(nodeName),
                   quoteUntrusted(expectedName)),
            &firstResponse(check)};
    }
    return {nodeName.empty() ? phrase("A member lives at {0} and it is not {1}.",
                                      formatAddress(check), quoteUntrusted(expectedName))
                             : phrase("A member lives at {0} and it is not {1}: it is {2}.",
                                      formatAddress(check), quoteUntrusted(expectedName),
                                      quoteUntrusted(nodeName)),
            phrase("The address was given to somebody else, or the member was renamed: look up "
                   "where {0} is now.",
                   quoteUntrusted(expectedName)),
            &firstResponse(check)};
}

EndpointMessage describeDuplicateAddress(const EndpointCheckResult& check) {
    const std::string firstName = quoteUntrusted(check.namesAtAddress.front());
    const std::string other = quoteUntrusted(check.namesAtAddress.back());
    return {phrase("{0} and {1} share the address {2} and answer there in turn.", firstName, other,
                   formatAddress(check)),
            phrase("Give {0} and {1} addresses of their own.", firstName, other),
            &firstResponse(check)};
}

EndpointMessage describeLoadBalancer(const EndpointCheckResult& check) {
    return {phrase("{0} leads to another member each time: it is a load balancer's address, not "
                   "a member's.",
                   formatAddress(check)),
            phrase("It is good enough to begin with; to look at one member, use that member's own "
                   "address."),
            &firstResponse(check)};
}

Phrase formatCulprits(const poller::VersionConflict& clash) {
    std::vector<Phrase> names;
    for (const std::string& name : clash.incompatibleNodes) {
        names.push_back(base::verbatim(quoteUntrusted(name)));
    }
    if (clash.incompatibleCount > clash.incompatibleNodes.size()) {
        names.push_back(
            phrase("{0} more", clash.incompatibleCount - clash.incompatibleNodes.size()));
    }
    return base::formatList(std::move(names));
}

EndpointMessage describeVersionConflict(const EndpointCheckResult& check) {
    const poller::VersionConflict& clash = *check.versionConflict;
    if (clash.incompatibleNodes.empty()) {
        return {phrase("No protocol version fits all members: {0}.", clash.description),
                phrase("Compare the versions in the table; joins and merges fail until they meet."),
                &firstResponse(check)};
    }
    return {base::plural(clash.incompatibleCount,
                         "No protocol version fits all members because of {0}, which {1}.",
                         "No protocol version fits all members because of {0}, which {1} (each).",
                         formatCulprits(clash), clash.description),
            phrase("Upgrade or restart that member; until then every join and merge fails."),
            &firstResponse(check)};
}

EndpointMessage describeLocalVersionRejected(const EndpointCheckResult& check) {
    return {phrase("The cluster at {0} does not take us in: our node {1}.", formatAddress(check),
                   *check.localVersionConflict),
            phrase("Choose the dialect that the cluster speaks; \"auto\" finds it by itself."),
            &firstResponse(check)};
}

EndpointMessage describeUdpBlocked(const EndpointCheckResult& check) {
    const auto& failed = check.unnamedPing.sendError;
    return {!failed
                ? phrase("The member at {0} answers by TCP, and no datagram gets through.",
                         formatAddress(check))
                : phrase("The member at {0} answers by TCP, and no datagram gets through ({1}).",
                         formatAddress(check), failed->reason),
            phrase("Open UDP on the same port, both ways. Through a TCP port-forward this is "
                   "expected: peeks work, pings do not."),
            &firstResponse(check)};
}

/// A separate namespace confines the unqualified enumerator names.
namespace endpoint_table {

using enum EndpointSign;

constexpr std::array kCauses{
    EndpointCause{
        CauseCode::NameUnknown, {NameUnknown}, {}, {NameUnknown}, {}, describeNameUnknown},
    // A send that fails with EPERM has no other cause.
    EndpointCause{CauseCode::LocalFirewall,
                  {Forbidden},
                  {},
                  {Forbidden, Refused, NoRoute, NoNetwork, Unresponsive, NoAck},
                  {},
                  describeLocalFirewall},
    EndpointCause{CauseCode::NothingListens,
                  {Refused},
                  {},
                  {Refused, NoAck},
                  {UdpAck, Forbidden},
                  describeRefused},
    EndpointCause{CauseCode::NoRoute,
                  {},
                  {NoRoute, NoNetwork},
                  {NoRoute, NoNetwork, NoAck},
                  {UdpAck, Forbidden},
                  describeNoRoute},
    EndpointCause{CauseCode::TcpBlocked,
                  {UdpAck},
                  {Refused, NoRoute, NoNetwork, Closed},
                  {Refused, NoRoute, NoNetwork, Closed},
                  {TcpAck, Forbidden},
                  describeTcpBlocked},
    EndpointCause{
        CauseCode::Http, {Http}, {}, {Http, Closed, Unresponsive, NoAck}, {}, describeHttp},
    EndpointCause{CauseCode::Tls, {Tls}, {}, {Tls, Closed, Unresponsive, NoAck}, {}, describeTls},
    EndpointCause{CauseCode::OtherTransport,
                  {Dskit},
                  {Closed, Unresponsive},
                  {Closed, Unresponsive, NoAck},
                  {},
                  describeOtherTransport},
    EndpointCause{CauseCode::RpcPort,
                  {OtherPort},
                  {Closed, Unresponsive, UnknownProtocol},
                  {Closed, Unresponsive, UnknownProtocol, NoAck},
                  {UdpAck, TcpAck, LabelMismatch, LabelNotExpected, Http, Tls, Dskit},
                  describeOtherPort},
    EndpointCause{CauseCode::Label,
                  {Closed},
                  {LabelMismatch, LabelNotExpected},
                  {Closed, NoAck},
                  {UdpAck, TcpAck},
                  describeLabelMismatch},
    EndpointCause{CauseCode::Busy, {Closed, TcpAck}, {}, {Closed, NoAck}, {}, describeBusy},
    EndpointCause{CauseCode::GossipStalled,
                  {Unresponsive, TcpAck},
                  {},
                  {Unresponsive, NoAck},
                  {},
                  describeGossipStalled},
    EndpointCause{CauseCode::FdExhaustion,
                  {Unresponsive, UdpAck},
                  {},
                  {Unresponsive},
                  {TcpAck},
                  describeFdExhaustion},
    EndpointCause{CauseCode::Hung,
                  {Unresponsive},
                  {},
                  {Unresponsive, NoAck},
                  {UdpAck, TcpAck, Forbidden, Http, Tls, Dskit},
                  describeHung},
    EndpointCause{CauseCode::NoKey,
                  {},
                  {Encrypted, KeyRequired},
                  {Encrypted, KeyRequired, NoAck},
                  {},
                  describeNoKey},
    EndpointCause{CauseCode::KeyOrder,
                  {KeyRefused, OtherKeyAccepted},
                  {},
                  {KeyRefused, NoAck},
                  {},
                  describeKeyOrder},
    EndpointCause{CauseCode::WrongKey,
                  {},
                  {WrongKey, KeyRefused},
                  {WrongKey, KeyRefused, NoAck},
                  {OtherKeyAccepted},
                  describeWrongKey},
    EndpointCause{CauseCode::NotEncrypted,
                  {KeyUnsupported},
                  {},
                  {KeyUnsupported, NoAck},
                  {},
                  describeNotEncrypted},
    EndpointCause{CauseCode::PartlyEncrypted,
                  {Plaintext},
                  {},
                  {Plaintext, NoAck},
                  {},
                  describePartlyEncrypted},
    EndpointCause{CauseCode::BrokenOff, {Truncated}, {}, {Truncated, NoAck}, {}, describeTruncated},
    EndpointCause{CauseCode::NotMemberlist,
                  {UnknownProtocol},
                  {},
                  {UnknownProtocol, NoAck},
                  {},
                  describeUnknownProtocol},
    EndpointCause{CauseCode::NotMemberlist,
                  {Closed},
                  {},
                  {Closed, NoAck},
                  {UdpAck, TcpAck, LabelMismatch, LabelNotExpected, Http, Tls, Dskit},
                  describeClosed},
    EndpointCause{CauseCode::SwappedAddresses,
                  {UnexpectedName, Swapped},
                  {},
                  {UnexpectedName},
                  {NameVaries},
                  describeSwappedAddresses},
    EndpointCause{CauseCode::AnotherName,
                  {UnexpectedName},
                  {},
                  {UnexpectedName},
                  {Swapped},
                  describeUnexpectedName},
    EndpointCause{CauseCode::DuplicateAddress,
                  {NameVaries, SharedAddress},
                  {},
                  {NameVaries},
                  {},
                  describeDuplicateAddress},
    // A load balancer usually forwards only TCP.
    EndpointCause{CauseCode::LoadBalancer,
                  {NameVaries},
                  {},
                  {NameVaries, NoAck},
                  {SharedAddress},
                  describeLoadBalancer},
    EndpointCause{CauseCode::VersionDiffers,
                  {VersionConflict},
                  {},
                  {VersionConflict},
                  {},
                  describeVersionConflict},
    EndpointCause{CauseCode::VersionDiffers,
                  {LocalVersionRejected},
                  {},
                  {LocalVersionRejected},
                  {},
                  describeLocalVersionRejected},
    EndpointCause{CauseCode::UdpBlocked,
                  {MemberList, NoAck},
                  {},
                  {NoAck},
                  {UdpAck, Forbidden},
                  describeUdpBlocked},
};

}  // namespace endpoint_table

}  // namespace

std::span<const EndpointCause> endpointCauses() {
    return endpoint_table::kCauses;
}

const EndpointCause* findCause(EndpointSigns signs) {
    const EndpointSigns symptoms = filterSymptoms(signs);
    const EndpointCause* best = nullptr;
    int bestCount = 0;
    for (const EndpointCause& cause : endpoint_table::kCauses) {
        const int explained = (cause.explains & symptoms).count();
        if (explained > bestCount && cause.matches(signs)) {
            best = &cause;
            bestCount = explained;
        }
    }
    return best;
}

EndpointMessage describeHealthy(const EndpointCheckResult& check) {
    const std::string nodeName = poller::lookUpName(check).name;
    Phrase rows = base::counted(check.rows, "{0} member", "{0} members");
    return {nodeName.empty() ? phrase("The member at {0} answers by TCP and by UDP and lists {1}.",
                                      formatAddress(check), rows)
                             : phrase("{0} at {1} answers by TCP and by UDP and lists {2}.",
                                      quoteUntrusted(nodeName), formatAddress(check), rows),
            phrase("Nothing to do."), &firstResponse(check)};
}

}  // namespace swimscope::diagnosis
