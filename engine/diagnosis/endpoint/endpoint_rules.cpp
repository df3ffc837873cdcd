#include "engine/diagnosis/endpoint/endpoint_rules.h"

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
Phrase formatGossipPortAdvice(const EndpointCheckResult& check) {
    const auto port = apps::findProductPort(check.address.port);
    return port && port->use != apps::PortService::Gossip
               ? phrase("Use the {0} gossip port (default: {1}).", port->product, port->gossip)
               : phrase(
                     "Use the gossip port (defaults: Serf 7946, Consul 8301 and 8302, Nomad 4648, "
                     "Alertmanager 9094).");
}

EndpointMessage describeUnknownHost(const EndpointCheckResult& check) {
    return {phrase("Cannot resolve host name {0}.", quoteUntrusted(check.target)),
            phrase("Check the spelling and this host's DNS settings, or use an IP address.")};
}

EndpointMessage describeLocalFirewall(const EndpointCheckResult& check) {
    const bool table = firstResponse(check).reply == CheckReply::MemberList;
    return {
        table ? phrase("The firewall on this host blocks UDP packets to {0}.", formatAddress(check))
              : phrase("The firewall on this host blocks traffic to {0}.", formatAddress(check)),
        phrase("Allow outbound TCP and UDP to this port. To list the current rules, run 'nft list "
               "ruleset' or 'iptables -L OUTPUT'."),
        &firstResponse(check)};
}

EndpointMessage describeTcpBlocked(const EndpointCheckResult& check) {
    const CheckResponse& first = firstResponse(check);
    if (first.reply == CheckReply::Closed) {
        return {phrase("The node at {0} responds to UDP pings, but TCP connections are closed "
                       "without a response.",
                       formatAddress(check)),
                phrase("Check for a proxy or firewall that intercepts TCP on this port."), &first};
    }
    return {first.failure == io::Failure::Refused
                ? phrase("The node at {0} responds to UDP pings, but TCP connections are refused.",
                         formatAddress(check))
                : phrase("The node at {0} responds to UDP pings but is unreachable over TCP.",
                         formatAddress(check)),
            phrase("Allow TCP on the same port. memberlist requires both TCP and UDP."), &first};
}

EndpointMessage describeConnectionRefused(const EndpointCheckResult& check) {
    return {phrase("Connection refused at {0}.", formatAddress(check)),
            phrase("Check that the node is running and listening on this port (defaults: Serf "
                   "7946, Consul 8301 and 8302, Nomad 4648, Alertmanager 9094)."),
            &firstResponse(check)};
}

EndpointMessage describeNoRoute(const EndpointCheckResult& check) {
    const CheckResponse& first = firstResponse(check);
    if (first.failure == io::Failure::NoNetwork ||
        first.failure == io::Failure::AddressUnavailable) {
        return {phrase("No route from this host to {0}: {1}.", formatAddress(check), first.detail),
                phrase("Check this host's network connection, VPN and routes."), &first};
    }
    return {phrase("Cannot connect to {0}: {1}.", formatAddress(check), first.detail),
            phrase("Check the address, routing and firewalls. A closed port would have refused the "
                   "connection immediately."),
            &first};
}

EndpointMessage describeFdExhaustion(const EndpointCheckResult& check) {
    return {phrase("The node at {0} responds to UDP pings but not to TCP requests. It may be out "
                   "of file descriptors.",
                   formatAddress(check)),
            phrase("Compare the node's open file count with its limit (ls /proc/PID/fd, ulimit "
                   "-n), and identify the clients that keep connections open."),
            &firstResponse(check)};
}

EndpointMessage describeGossipStalled(const EndpointCheckResult& check) {
    return {phrase("Gossip is stalled on the node at {0}. The node responds to TCP pings, but "
                   "push/pull times out.",
                   formatAddress(check)),
            phrase("Check whether an event handler or the application is blocked. Restart the node "
                   "if it stays blocked."),
            &findResponse(check, {CheckReply::Ack})};
}

EndpointMessage describeNonGossipPort(const EndpointCheckResult& check) {
    const auto port = apps::findProductPort(check.address.port);
    const std::string product(port ? port->product : "");
    return {port && port->use == apps::PortService::Commands
                ? phrase("{0} appears to be the {1} RPC port, not the gossip port.",
                         formatAddress(check), product)
                : phrase("{0} appears to be a {1} port, but not the gossip port.",
                         formatAddress(check), product),
            formatGossipPortAdvice(check), &firstResponse(check)};
}

EndpointMessage describeHttp(const EndpointCheckResult& check) {
    const CheckResponse& response = findResponse(check, {CheckReply::Http, CheckReply::Http2});
    return {response.reply == CheckReply::Http2
                ? phrase("An HTTP/2 server is listening at {0}.", formatAddress(check))
                : phrase("An HTTP server is listening at {0}.", formatAddress(check)),
            formatGossipPortAdvice(check), &response};
}

EndpointMessage describeTls(const EndpointCheckResult& check) {
    return {phrase("A TLS server is listening at {0}.", formatAddress(check)),
            phrase("Use the gossip port. Swimscope cannot observe Alertmanager or Loki clusters "
                   "that use TLS for gossip."),
            &findResponse(check, {CheckReply::Tls})};
}

EndpointMessage describeCustomTransport(const EndpointCheckResult& check) {
    return {phrase("The cluster at {0} uses the dskit TCP transport (Loki, Mimir, Tempo, Cortex).",
                   formatAddress(check)),
            phrase("Use Observe mode. Swimscope cannot join this cluster because its nodes do not "
                   "accept UDP."),
            check.find(CheckKind::Dskit)};
}

EndpointMessage describeHungProcess(const EndpointCheckResult& check) {
    return {phrase("{0} accepts TCP connections but sends no data and does not respond to pings. "
                   "It may be a hung process or a proxy with no backend.",
                   formatAddress(check)),
            phrase("Check whether the process is stopped or starved of resources. If you use a "
                   "proxy or port forward, connect to the node directly."),
            &firstResponse(check)};
}

EndpointMessage describePushPullLimit(const EndpointCheckResult& check) {
    return {phrase("The node at {0} responds to pings but has reached its limit of concurrent "
                   "push/pull requests.",
                   formatAddress(check)),
            phrase("Try again later. This can happen briefly when hundreds of nodes join at once."),
            &findResponse(check, {CheckReply::Ack})};
}

EndpointMessage describeLabelMismatch(const EndpointCheckResult& check) {
    const CheckResponse* unlabeled = check.find(CheckKind::Unlabeled);
    if (unlabeled != nullptr && unlabeled->received > 0) {
        return {phrase("The node at {0} does not use a label, but label {1} is configured.",
                       formatAddress(check), quoteUntrusted(check.label)),
                phrase("Connect without a label."), unlabeled};
    }
    if (check.label.empty()) {
        return {phrase("The node at {0} requires a label, but none is configured.",
                       formatAddress(check)),
                phrase("Set the label that the cluster's nodes were started with."),
                &firstResponse(check)};
    }
    return {phrase("The label {1} does not match the one used by the node at {0}.",
                   formatAddress(check), quoteUntrusted(check.label)),
            phrase("Check the label. It must match exactly."), &firstResponse(check)};
}

EndpointMessage describeMissingKey(const EndpointCheckResult& check) {
    const CheckResponse& first = firstResponse(check);
    if (first.reply == CheckReply::Err) {
        return {phrase("The cluster at {0} requires encryption, but no gossip key is configured. "
                       "The node returned a plaintext error: {1}.",
                       formatAddress(check), quoteUntrusted(first.detail)),
                phrase("Enter the cluster's gossip key. The cluster is partway through enabling "
                       "encryption."),
                &first};
    }
    const unsigned version = first.bytes.size() > 5 ? first.bytes[5] : 0;
    return {phrase("The cluster at {0} is encrypted (encryption version {1}), but no gossip key is "
                   "configured.",
                   formatAddress(check), version),
            phrase("Enter the cluster's gossip key. In Consul and Serf, this is the 'encrypt' "
                   "setting, generated with a command such as 'serf keygen'."),
            &first};
}

EndpointMessage describeWrongKeyOrder(const EndpointCheckResult& check) {
    const CheckResponse* other = check.find(CheckKind::OtherKey);
    const std::string nodeName = check.namesAtAddress.empty()
                                     ? formatAddress(check)
                                     : quoteUntrusted(check.namesAtAddress.front());
    return {other->request.key == 1 ? phrase("{0} accepts only the second of the {1} configured "
                                             "keys, but Swimscope encrypts with the first.",
                                             nodeName, check.keys)
                                    : phrase("{0} accepts only key {1} of the {2} configured keys, "
                                             "but Swimscope encrypts with the first.",
                                             nodeName, other->request.key + 1, check.keys),
            phrase("Move the accepted key to the top of the key list."), &firstResponse(check)};
}

EndpointMessage describeWrongKey(const EndpointCheckResult& check) {
    return {
        check.keys > 1
            ? phrase("None of the {1} configured gossip keys matches the cluster at {0}.",
                     formatAddress(check), check.keys)
            : phrase("The configured gossip key does not match the cluster at {0}.",
                     formatAddress(check)),
        phrase("Enter the current gossip key. To list the keys, run 'serf keys -list' or 'consul "
               "keyring -list' on a node. A wrong label also causes decryption to fail."),
        &firstResponse(check)};
}

EndpointMessage describeNotEncrypted(const EndpointCheckResult& check) {
    return {phrase("The cluster at {0} is not encrypted, but a gossip key is configured. The node "
                   "returned an error: {1}.",
                   formatAddress(check), quoteUntrusted(firstResponse(check).detail)),
            phrase("Connect without a gossip key."), &firstResponse(check)};
}

EndpointMessage describePartlyEncrypted(const EndpointCheckResult& check) {
    return {
        phrase("The node at {0} accepts the gossip key but responds in plaintext. Encryption is "
               "only partly enabled.",
               formatAddress(check)),
        phrase("Finish enabling encryption on the cluster, or connect without the key until then."),
        &firstResponse(check)};
}

EndpointMessage describeTruncatedResponse(const EndpointCheckResult& check) {
    const CheckResponse& first = firstResponse(check);
    return {first.detail.empty()
                ? phrase("The response from {0} was truncated after {1} bytes.",
                         formatAddress(check), first.received)
                : phrase("The response from {0} was truncated after {1} bytes: {2}.",
                         formatAddress(check), first.received, first.detail),
            phrase("Try again. If the problem persists, the node or a device on the network path "
                   "is truncating large responses."),
            &first};
}

EndpointMessage describeUnknownProtocol(const EndpointCheckResult& check) {
    const CheckResponse& first = firstResponse(check);
    return {first.reply == CheckReply::Text
                ? phrase("The service at {0} is not a memberlist node. It responded with {1}.",
                         formatAddress(check), quoteUntrusted(first.detail))
                : phrase("The service at {0} is not a memberlist node.", formatAddress(check)),
            formatGossipPortAdvice(check), &first};
}

EndpointMessage describeConnectionClosed(const EndpointCheckResult& check) {
    return {phrase("{0} closes every TCP connection without a response. It may be a proxy with no "
                   "backend, or a different service.",
                   formatAddress(check)),
            formatGossipPortAdvice(check), &firstResponse(check)};
}

EndpointMessage describeSwappedAddresses(const EndpointCheckResult& check) {
    const std::string nodeName = quoteUntrusted(poller::lookUpName(check).name);
    const std::string other = quoteUntrusted(check.namesAtAddress.front());
    return {phrase("{0} and {1} advertise each other's addresses. {0} actually responds at {2}.",
                   nodeName, other, formatAddress(check)),
            phrase("Swap the advertise addresses of {0} and {1}.", nodeName, other),
            &firstResponse(check)};
}

EndpointMessage describeUnexpectedName(const EndpointCheckResult& check) {
    const std::string nodeName = poller::lookUpName(check).name;
    const bool misplaced = check.expectedName.empty() || check.expectedName == nodeName;
    const std::string expectedName = misplaced ? check.namesAtAddress.front() : check.expectedName;
    if (misplaced) {
        return {
            phrase("{0} responds at {1}, but the cluster lists {2} at that address.",
                   quoteUntrusted(nodeName), formatAddress(check), quoteUntrusted(expectedName)),
            phrase("Check the advertise addresses of {0} and {1}.", quoteUntrusted(nodeName),
                   quoteUntrusted(expectedName)),
            &firstResponse(check)};
    }
    return {nodeName.empty() ? phrase("The node at {0} is not {1}.", formatAddress(check),
                                      quoteUntrusted(expectedName))
                             : phrase("The node at {0} is {2}, not {1}.", formatAddress(check),
                                      quoteUntrusted(expectedName), quoteUntrusted(nodeName)),
            phrase("Check the current address of {0}. This address was reassigned, or the node was "
                   "renamed.",
                   quoteUntrusted(expectedName)),
            &firstResponse(check)};
}

EndpointMessage describeDuplicateAddress(const EndpointCheckResult& check) {
    const std::string firstName = quoteUntrusted(check.namesAtAddress.front());
    const std::string other = quoteUntrusted(check.namesAtAddress.back());
    return {phrase("{0} and {1} share the address {2}. Responses alternate between them.",
                   firstName, other, formatAddress(check)),
            phrase("Assign different addresses to {0} and {1}.", firstName, other),
            &firstResponse(check)};
}

EndpointMessage describeLoadBalancer(const EndpointCheckResult& check) {
    return {phrase("{0} is a load balancer. Each connection reaches a different node.",
                   formatAddress(check)),
            phrase("Use this address only as a seed. To inspect a specific node, connect to that "
                   "node's address."),
            &firstResponse(check)};
}

Phrase formatIncompatibleNodes(const poller::VersionConflict& clash) {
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
        return {phrase("No protocol version is supported by all nodes: {0}.", clash.description),
                phrase("Compare the protocol versions in the member list. Joins and push/pull "
                       "syncs fail until the versions are compatible."),
                &firstResponse(check)};
    }
    return {base::plural(clash.incompatibleCount, "Incompatible protocol version: {0} {1}.",
                         "Incompatible protocol versions: each of {0} {1}.",
                         formatIncompatibleNodes(clash), clash.description),
            phrase("Upgrade or restart the incompatible node. Until then, all joins and push/pull "
                   "syncs fail."),
            &firstResponse(check)};
}

EndpointMessage describeLocalVersionRejected(const EndpointCheckResult& check) {
    return {phrase("Cannot join the cluster at {0}: the local node {1}.", formatAddress(check),
                   *check.localVersionConflict),
            phrase("Select the application that the cluster runs, or use \"auto\" to detect it."),
            &firstResponse(check)};
}

EndpointMessage describeUdpBlocked(const EndpointCheckResult& check) {
    const auto& failed = check.unnamedPing.sendError;
    return {!failed ? phrase("The node at {0} responds over TCP but not over UDP.",
                             formatAddress(check))
                    : phrase("The node at {0} responds over TCP but not over UDP ({1}).",
                             formatAddress(check), failed->reason),
            phrase("Allow UDP on the same port in both directions. A TCP port forward does not "
                   "carry UDP, so if you use one, polling works but pings do not."),
            &firstResponse(check)};
}

/// A separate namespace confines the unqualified enumerator names.
namespace endpoint_table {

using enum Fact;

constexpr std::array kCauses{
    EndpointRule{CauseCode::NameUnknown, {NameUnknown}, {}, {NameUnknown}, {}, describeUnknownHost},
    // A send that fails with EPERM has no other cause.
    EndpointRule{CauseCode::LocalFirewall,
                 {Forbidden},
                 {},
                 {Forbidden, Refused, NoRoute, NoNetwork, Unresponsive, NoAck},
                 {},
                 describeLocalFirewall},
    EndpointRule{CauseCode::NothingListens,
                 {Refused},
                 {},
                 {Refused, NoAck},
                 {UdpAck, Forbidden},
                 describeConnectionRefused},
    EndpointRule{CauseCode::NoRoute,
                 {},
                 {NoRoute, NoNetwork},
                 {NoRoute, NoNetwork, NoAck},
                 {UdpAck, Forbidden},
                 describeNoRoute},
    EndpointRule{CauseCode::TcpBlocked,
                 {UdpAck},
                 {Refused, NoRoute, NoNetwork, Closed},
                 {Refused, NoRoute, NoNetwork, Closed},
                 {TcpAck, Forbidden},
                 describeTcpBlocked},
    EndpointRule{
        CauseCode::Http, {Http}, {}, {Http, Closed, Unresponsive, NoAck}, {}, describeHttp},
    EndpointRule{CauseCode::Tls, {Tls}, {}, {Tls, Closed, Unresponsive, NoAck}, {}, describeTls},
    EndpointRule{CauseCode::OtherTransport,
                 {Dskit},
                 {Closed, Unresponsive},
                 {Closed, Unresponsive, NoAck},
                 {},
                 describeCustomTransport},
    EndpointRule{CauseCode::RpcPort,
                 {OtherPort},
                 {Closed, Unresponsive, UnknownProtocol},
                 {Closed, Unresponsive, UnknownProtocol, NoAck},
                 {UdpAck, TcpAck, LabelMismatch, LabelNotExpected, Http, Tls, Dskit},
                 describeNonGossipPort},
    EndpointRule{CauseCode::Label,
                 {Closed},
                 {LabelMismatch, LabelNotExpected},
                 {Closed, NoAck},
                 {UdpAck, TcpAck},
                 describeLabelMismatch},
    EndpointRule{CauseCode::Busy, {Closed, TcpAck}, {}, {Closed, NoAck}, {}, describePushPullLimit},
    EndpointRule{CauseCode::GossipStalled,
                 {Unresponsive, TcpAck},
                 {},
                 {Unresponsive, NoAck},
                 {},
                 describeGossipStalled},
    EndpointRule{CauseCode::FdExhaustion,
                 {Unresponsive, UdpAck},
                 {},
                 {Unresponsive},
                 {TcpAck},
                 describeFdExhaustion},
    EndpointRule{CauseCode::Hung,
                 {Unresponsive},
                 {},
                 {Unresponsive, NoAck},
                 {UdpAck, TcpAck, Forbidden, Http, Tls, Dskit},
                 describeHungProcess},
    EndpointRule{CauseCode::NoKey,
                 {},
                 {Encrypted, KeyRequired},
                 {Encrypted, KeyRequired, NoAck},
                 {},
                 describeMissingKey},
    EndpointRule{CauseCode::KeyOrder,
                 {KeyRefused, OtherKeyAccepted},
                 {},
                 {KeyRefused, NoAck},
                 {},
                 describeWrongKeyOrder},
    EndpointRule{CauseCode::WrongKey,
                 {},
                 {WrongKey, KeyRefused},
                 {WrongKey, KeyRefused, NoAck},
                 {OtherKeyAccepted},
                 describeWrongKey},
    EndpointRule{CauseCode::NotEncrypted,
                 {KeyUnsupported},
                 {},
                 {KeyUnsupported, NoAck},
                 {},
                 describeNotEncrypted},
    EndpointRule{CauseCode::PartlyEncrypted,
                 {Plaintext},
                 {},
                 {Plaintext, NoAck},
                 {},
                 describePartlyEncrypted},
    EndpointRule{
        CauseCode::BrokenOff, {Truncated}, {}, {Truncated, NoAck}, {}, describeTruncatedResponse},
    EndpointRule{CauseCode::NotMemberlist,
                 {UnknownProtocol},
                 {},
                 {UnknownProtocol, NoAck},
                 {},
                 describeUnknownProtocol},
    EndpointRule{CauseCode::NotMemberlist,
                 {Closed},
                 {},
                 {Closed, NoAck},
                 {UdpAck, TcpAck, LabelMismatch, LabelNotExpected, Http, Tls, Dskit},
                 describeConnectionClosed},
    EndpointRule{CauseCode::SwappedAddresses,
                 {UnexpectedName, Swapped},
                 {},
                 {UnexpectedName},
                 {NameVaries},
                 describeSwappedAddresses},
    EndpointRule{CauseCode::AnotherName,
                 {UnexpectedName},
                 {},
                 {UnexpectedName},
                 {Swapped},
                 describeUnexpectedName},
    EndpointRule{CauseCode::DuplicateAddress,
                 {NameVaries, SharedAddress},
                 {},
                 {NameVaries},
                 {},
                 describeDuplicateAddress},
    // A load balancer usually forwards only TCP.
    EndpointRule{CauseCode::LoadBalancer,
                 {NameVaries},
                 {},
                 {NameVaries, NoAck},
                 {SharedAddress},
                 describeLoadBalancer},
    EndpointRule{CauseCode::VersionDiffers,
                 {VersionConflict},
                 {},
                 {VersionConflict},
                 {},
                 describeVersionConflict},
    EndpointRule{CauseCode::VersionDiffers,
                 {LocalVersionRejected},
                 {},
                 {LocalVersionRejected},
                 {},
                 describeLocalVersionRejected},
    EndpointRule{CauseCode::UdpBlocked,
                 {MemberList, NoAck},
                 {},
                 {NoAck},
                 {UdpAck, Forbidden},
                 describeUdpBlocked},
};

}  // namespace endpoint_table

}  // namespace

std::span<const EndpointRule> endpointRules() {
    return endpoint_table::kCauses;
}

const EndpointRule* findBestRule(Facts signs) {
    const Facts symptoms = filterSymptoms(signs);
    const EndpointRule* best = nullptr;
    int bestCount = 0;
    for (const EndpointRule& cause : endpoint_table::kCauses) {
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
    Phrase rows = base::counted(check.rows, "{0} node", "{0} nodes");
    return {nodeName.empty() ? phrase("The node at {0} responds over TCP and UDP and lists {1}.",
                                      formatAddress(check), rows)
                             : phrase("{0} at {1} responds over TCP and UDP and lists {2}.",
                                      quoteUntrusted(nodeName), formatAddress(check), rows),
            phrase("No action is needed."), &firstResponse(check)};
}

}  // namespace swimscope::diagnosis
