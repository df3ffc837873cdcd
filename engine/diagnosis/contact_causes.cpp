#include "engine/diagnosis/contact_causes.h"

#include <array>
#include <utility>
#include <vector>

#include "engine/diagnosis/contact_words.h"
#include "engine/dialect/product_port.h"

namespace swimscope::diagnosis {

namespace {

using base::sentence;
using base::Sentence;
using watch::Chart;
using watch::Opening;
using watch::Reaction;
using watch::Reply;

const Reaction& firstOf(const Chart& chart) {
    return *chart.find(Opening::AsConfigured);
}

std::string placeOf(const Chart& chart) {
    return chart.address.toString();
}

/// The first experiment that came to this, or else the first one of all.
const Reaction& replied(const Chart& chart, std::initializer_list<Reply> replies) {
    for (const Reaction& reaction : chart.reactions) {
        for (const Reply reply : replies) {
            if (reaction.reply == reply) {
                return reaction;
            }
        }
    }
    return firstOf(chart);
}

/// Where to go instead; it is known where the port is a product's.
Sentence gossipPortOf(const Chart& chart) {
    const auto port = dialect::productPort(chart.address.port);
    return port && port->use != dialect::PortUse::Gossip
               ? sentence("Use the gossip port, which {0} has on {1} unless told otherwise.",
                          port->product, port->gossip)
               : sentence(
                     "Use the gossip port: Serf 7946, Consul 8301 and 8302, Nomad 4648, "
                     "Alertmanager 9094.");
}

ContactWords sayNameUnknown(const Chart& chart) {
    return {sentence("No address was found under the name {0}.", inQuotes(chart.asked)),
            sentence("Check the spelling and this computer's name server, or use an IP address.")};
}

ContactWords sayOwnFirewall(const Chart& chart) {
    const bool table = firstOf(chart).reply == Reply::Table;
    return {table
                ? sentence("This computer's own firewall forbids datagrams to {0}.", placeOf(chart))
                : sentence("This computer's own firewall forbids the way to {0}.", placeOf(chart)),
            sentence("Allow TCP and UDP to that port in the rules for what this computer sends "
                     "(nft list ruleset, iptables -L OUTPUT)."),
            &firstOf(chart)};
}

ContactWords sayTcpBlocked(const Chart& chart) {
    const Reaction& first = firstOf(chart);
    if (first.reply == Reply::Closed) {
        return {sentence("A member answers pings at {0}, and its TCP connections are closed "
                         "without a byte.",
                         placeOf(chart)),
                sentence("Look for a proxy or firewall that takes TCP on this port for itself."),
                &first};
    }
    return {
        first.failure == machine::Failure::Refused
            ? sentence("A member answers pings at {0}, and TCP is refused there.", placeOf(chart))
            : sentence("A member answers pings at {0}, and TCP does not get there.",
                       placeOf(chart)),
        sentence("Open TCP on the same port: memberlist needs both TCP and UDP."), &first};
}

ContactWords sayNothingListens(const Chart& chart) {
    return {sentence("Nothing listens at {0}.", placeOf(chart)),
            sentence("Check that the agent runs and which port it uses: Serf 7946, Consul 8301 "
                     "and 8302, Nomad 4648, Alertmanager 9094."),
            &firstOf(chart)};
}

ContactWords sayNoRoute(const Chart& chart) {
    const Reaction& first = firstOf(chart);
    if (first.failure == machine::Failure::NoNetwork ||
        first.failure == machine::Failure::AddressGone) {
        return {sentence("This computer has no way to {0}: {1}.", placeOf(chart), first.detail),
                sentence("Check this computer's own network, its VPN and its routes."), &first};
    }
    return {sentence("No connection to {0} comes about: {1}.", placeOf(chart), first.detail),
            sentence("Check the address, the route and firewalls in between; a refused port would "
                     "have answered at once."),
            &first};
}

ContactWords sayOutOfHandles(const Chart& chart) {
    return {sentence("The member at {0} lives and answers pings, and serves no stream: it may "
                     "have no file handles left.",
                     placeOf(chart)),
            sentence("Look at its open files and their limit (ls /proc/PID/fd, ulimit -n), and "
                     "for whoever holds its connections."),
            &firstOf(chart)};
}

ContactWords sayStuckCallback(const Chart& chart) {
    return {sentence("The process at {0} runs and answers a ping on a stream, and its gossip "
                     "stands still: it never gives its table.",
                     placeOf(chart)),
            sentence("Look at what its event handlers or its application wait for, and restart it "
                     "if they do not end."),
            &replied(chart, {Reply::Ack})};
}

ContactWords sayOtherPort(const Chart& chart) {
    const auto port = dialect::productPort(chart.address.port);
    const std::string product(port ? port->product : "");
    return {port && port->use == dialect::PortUse::Commands
                ? sentence("{0} looks like the RPC port of {1}, which does not gossip there.",
                           placeOf(chart), product)
                : sentence("{0} looks like another port of {1}, which does not gossip there.",
                           placeOf(chart), product),
            gossipPortOf(chart), &firstOf(chart)};
}

ContactWords sayHttp(const Chart& chart) {
    const Reaction& reaction = replied(chart, {Reply::Http, Reply::Http2});
    return {reaction.reply == Reply::Http2
                ? sentence("An HTTP/2 server listens at {0}.", placeOf(chart))
                : sentence("An HTTP server listens at {0}.", placeOf(chart)),
            gossipPortOf(chart), &reaction};
}

ContactWords sayTls(const Chart& chart) {
    return {sentence("A TLS server listens at {0}.", placeOf(chart)),
            sentence("Use the gossip port; an Alertmanager or Loki cluster whose gossip is wrapped "
                     "in TLS can not be read from outside."),
            &replied(chart, {Reply::Tls})};
}

ContactWords sayOtherTransport(const Chart& chart) {
    return {sentence("The cluster at {0} speaks memberlist over dskit's TCP transport (Loki, "
                     "Mimir, Tempo, Cortex).",
                     placeOf(chart)),
            sentence("Its members can be read and not joined: they take no datagrams."),
            chart.find(Opening::Dskit)};
}

ContactWords sayHung(const Chart& chart) {
    return {sentence("Something at {0} accepts connections and never says a word, nor does it "
                     "answer pings: a process that stands still, or a proxy without a member "
                     "behind it.",
                     placeOf(chart)),
            sentence("Look whether the process is stopped or starved; where a proxy or a "
                     "port-forward is in between, reach the member directly."),
            &firstOf(chart)};
}

ContactWords sayBusy(const Chart& chart) {
    return {sentence("The member at {0} answers a ping and refuses push/pulls: it is serving as "
                     "many as it can.",
                     placeOf(chart)),
            sentence("Try again later; members that join by the hundred cause this for a moment."),
            &replied(chart, {Reply::Ack})};
}

ContactWords sayLabel(const Chart& chart) {
    const Reaction* unlabelled = chart.find(Opening::Unlabelled);
    if (unlabelled != nullptr && unlabelled->received > 0) {
        return {sentence("The member at {0} takes no label, and ours is {1}.", placeOf(chart),
                         inQuotes(chart.label)),
                sentence("Clear the label."), unlabelled};
    }
    if (chart.label.empty()) {
        return {sentence("The member at {0} expects a label and we have none.", placeOf(chart)),
                sentence("Set the label of the cluster: its members are started with it."),
                &firstOf(chart)};
    }
    return {sentence("The member at {0} expects another label than {1}.", placeOf(chart),
                     inQuotes(chart.label)),
            sentence("Correct the label; it must match byte for byte."), &firstOf(chart)};
}

ContactWords sayNoKey(const Chart& chart) {
    const Reaction& first = firstOf(chart);
    if (first.reply == Reply::Err) {
        return {sentence("The cluster at {0} wants encryption, answers in the clear and we have no "
                         "key; it says {1}.",
                         placeOf(chart), inQuotes(first.detail)),
                sentence("Enter the cluster's gossip key; its rollout of encryption is half done."),
                &first};
    }
    const unsigned version = first.bytes.size() > 5 ? first.bytes[5] : 0;
    return {sentence("The cluster at {0} is encrypted and we have no key (version {1} blocks).",
                     placeOf(chart), version),
            sentence("Enter the cluster's gossip key: Consul's and Serf's 'encrypt', 'serf "
                     "keygen'."),
            &first};
}

ContactWords sayKeyOrder(const Chart& chart) {
    const Reaction* other = chart.find(Opening::OtherKey);
    const std::string who = chart.here.empty() ? placeOf(chart) : inQuotes(chart.here.front());
    return {other->tried.key == 1
                ? sentence("{0} reads only the second of our {1} keys, and we encrypt with the "
                           "first.",
                           who, chart.keys)
                : sentence("{0} reads only key {1} of our {2}, and we encrypt with the first.", who,
                           other->tried.key + 1, chart.keys),
            sentence("Put that key first."), &firstOf(chart)};
}

ContactWords sayWrongKey(const Chart& chart) {
    return {chart.keys > 1
                ? sentence("The cluster at {0} is encrypted with another key than our {1}.",
                           placeOf(chart), chart.keys)
                : sentence("The cluster at {0} is encrypted with another key than ours.",
                           placeOf(chart)),
            sentence("Enter the key in use; 'serf keys -list' or 'consul keyring -list' on a "
                     "member counts them. A wrong label spoils decryption too."),
            &firstOf(chart)};
}

ContactWords sayNotEncrypted(const Chart& chart) {
    return {sentence("The cluster at {0} is not encrypted and we encrypt; it says {1}.",
                     placeOf(chart), inQuotes(firstOf(chart).detail)),
            sentence("Connect without a key."), &firstOf(chart)};
}

ContactWords sayPartlyEncrypted(const Chart& chart) {
    return {sentence("The member at {0} understands our key and answers in the clear: encryption "
                     "is being rolled out.",
                     placeOf(chart)),
            sentence("Finish the rollout on the cluster, or connect without the key "
                     "meanwhile."),
            &firstOf(chart)};
}

ContactWords sayBrokenOff(const Chart& chart) {
    const Reaction& first = firstOf(chart);
    return {first.detail.empty()
                ? sentence("The member at {0} begins an answer and breaks off after {1} bytes.",
                           placeOf(chart), first.received)
                : sentence("The member at {0} begins an answer and breaks off after {1} bytes: "
                           "{2}.",
                           placeOf(chart), first.received, first.detail),
            sentence("Try again; if it stays so, the member or something in between cuts long "
                     "answers."),
            &first};
}

ContactWords sayOtherBytes(const Chart& chart) {
    const Reaction& first = firstOf(chart);
    return {first.reply == Reply::Text
                ? sentence("Something else listens at {0} and says {1}.", placeOf(chart),
                           inQuotes(first.detail))
                : sentence("What listens at {0} does not speak memberlist.", placeOf(chart)),
            gossipPortOf(chart), &first};
}

ContactWords sayClosesOnly(const Chart& chart) {
    return {sentence("What listens at {0} closes every stream without a byte: a proxy without a "
                     "member behind it, or a port for something else.",
                     placeOf(chart)),
            gossipPortOf(chart), &firstOf(chart)};
}

ContactWords sayCrossed(const Chart& chart) {
    const std::string who = inQuotes(watch::namingOf(chart).who);
    const std::string other = inQuotes(chart.here.front());
    return {sentence("{0} and {1} advertise each other's address: {0} answers at {2}.", who, other,
                     placeOf(chart)),
            sentence("Swap the advertised addresses of {0} and {1}.", who, other), &firstOf(chart)};
}

ContactWords sayAnotherName(const Chart& chart) {
    const std::string who = watch::namingOf(chart).who;
    const bool misplaced = chart.expected.empty() || chart.expected == who;
    const std::string wanted = misplaced ? chart.here.front() : chart.expected;
    if (misplaced) {
        return {sentence("{0} lives at {1}, where the cluster believes {2}.", inQuotes(who),
                         placeOf(chart), inQuotes(wanted)),
                sentence("Compare the advertised addresses of {0} and {1}.", inQuotes(who),
                         inQuotes(wanted)),
                &firstOf(chart)};
    }
    return {who.empty() ? sentence("A member lives at {0} and it is not {1}.", placeOf(chart),
                                   inQuotes(wanted))
                        : sentence("A member lives at {0} and it is not {1}: it is {2}.",
                                   placeOf(chart), inQuotes(wanted), inQuotes(who)),
            sentence("The address was given to somebody else, or the member was renamed: look up "
                     "where {0} is now.",
                     inQuotes(wanted)),
            &firstOf(chart)};
}

ContactWords sayTwoHosts(const Chart& chart) {
    const std::string one = inQuotes(chart.here.front());
    const std::string other = inQuotes(chart.here.back());
    return {sentence("{0} and {1} share the address {2} and answer there in turn.", one, other,
                     placeOf(chart)),
            sentence("Give {0} and {1} addresses of their own.", one, other), &firstOf(chart)};
}

ContactWords sayBalanced(const Chart& chart) {
    return {
        sentence("{0} leads to another member each time: it is a load balancer's address, not "
                 "a member's.",
                 placeOf(chart)),
        sentence("It is good enough to begin with; to look at one member, use that member's own "
                 "address."),
        &firstOf(chart)};
}

Sentence culpritsOf(const watch::VersionClash& clash) {
    std::vector<Sentence> names;
    for (const std::string& name : clash.culprits) {
        names.push_back(base::verbatim(inQuotes(name)));
    }
    if (clash.culpritCount > clash.culprits.size()) {
        names.push_back(sentence("{0} more", clash.culpritCount - clash.culprits.size()));
    }
    return base::listed(std::move(names));
}

ContactWords sayVersions(const Chart& chart) {
    const watch::VersionClash& clash = *chart.clash;
    if (clash.culprits.empty()) {
        return {
            sentence("No protocol version fits all members: {0}.", clash.what),
            sentence("Compare the versions in the table; joins and merges fail until they meet."),
            &firstOf(chart)};
    }
    return {base::plural(clash.culpritCount,
                         "No protocol version fits all members because of {0}, which {1}.",
                         "No protocol version fits all members because of {0}, which {1} (each).",
                         culpritsOf(clash), clash.what),
            sentence("Upgrade or restart that member; until then every join and merge fails."),
            &firstOf(chart)};
}

ContactWords sayWeDoNotFit(const Chart& chart) {
    return {sentence("The cluster at {0} does not take us in: our node {1}.", placeOf(chart),
                     *chart.ourClash),
            sentence("Choose the dialect that the cluster speaks; \"auto\" finds it by itself."),
            &firstOf(chart)};
}

ContactWords sayUdpBlocked(const Chart& chart) {
    const auto& failed = chart.unnamed.failed;
    return {!failed
                ? sentence("The member at {0} answers by TCP, and no datagram gets through.",
                           placeOf(chart))
                : sentence("The member at {0} answers by TCP, and no datagram gets through ({1}).",
                           placeOf(chart), failed->why),
            sentence("Open UDP on the same port, both ways. Through a TCP port-forward this is "
                     "expected: peeks work, pings do not."),
            &firstOf(chart)};
}

/// A namespace of its own, so that the short names of signs stay in it.
namespace contact_table {

using enum ContactSign;

constexpr std::array kCauses{
    ContactCause{CauseCode::NameUnknown, {NameUnknown}, {}, {NameUnknown}, {}, sayNameUnknown},
    // A send that is refused with EPERM has this cause and no other.
    ContactCause{CauseCode::OwnFirewall,
                 {Forbidden},
                 {},
                 {Forbidden, Refused, NoWay, NoNetwork, Unresponsive, NoAck},
                 {},
                 sayOwnFirewall},
    ContactCause{CauseCode::NothingListens,
                 {Refused},
                 {},
                 {Refused, NoAck},
                 {Acks, Forbidden},
                 sayNothingListens},
    ContactCause{CauseCode::NoRoute,
                 {},
                 {NoWay, NoNetwork},
                 {NoWay, NoNetwork, NoAck},
                 {Acks, Forbidden},
                 sayNoRoute},
    ContactCause{CauseCode::TcpBlocked,
                 {Acks},
                 {Refused, NoWay, NoNetwork, Closed},
                 {Refused, NoWay, NoNetwork, Closed},
                 {StreamAcks, Forbidden},
                 sayTcpBlocked},
    ContactCause{CauseCode::Http, {Http}, {}, {Http, Closed, Unresponsive, NoAck}, {}, sayHttp},
    ContactCause{CauseCode::Tls, {Tls}, {}, {Tls, Closed, Unresponsive, NoAck}, {}, sayTls},
    ContactCause{CauseCode::OtherTransport,
                 {Dskit},
                 {Closed, Unresponsive},
                 {Closed, Unresponsive, NoAck},
                 {},
                 sayOtherTransport},
    ContactCause{CauseCode::RpcPort,
                 {OtherPort},
                 {Closed, Unresponsive, OtherBytes},
                 {Closed, Unresponsive, OtherBytes, NoAck},
                 {Acks, StreamAcks, LabelRead, LabelUnwanted, Http, Tls, Dskit},
                 sayOtherPort},
    ContactCause{CauseCode::Label,
                 {Closed},
                 {LabelRead, LabelUnwanted},
                 {Closed, NoAck},
                 {Acks, StreamAcks},
                 sayLabel},
    ContactCause{CauseCode::Busy, {Closed, StreamAcks}, {}, {Closed, NoAck}, {}, sayBusy},
    ContactCause{CauseCode::StuckCallback,
                 {Unresponsive, StreamAcks},
                 {},
                 {Unresponsive, NoAck},
                 {},
                 sayStuckCallback},
    ContactCause{CauseCode::OutOfHandles,
                 {Unresponsive, Acks},
                 {},
                 {Unresponsive},
                 {StreamAcks},
                 sayOutOfHandles},
    ContactCause{CauseCode::Hung,
                 {Unresponsive},
                 {},
                 {Unresponsive, NoAck},
                 {Acks, StreamAcks, Forbidden, Http, Tls, Dskit},
                 sayHung},
    ContactCause{CauseCode::NoKey, {}, {Sealed, WantsKey}, {Sealed, WantsKey, NoAck}, {}, sayNoKey},
    ContactCause{
        CauseCode::KeyOrder, {KeyRefused, OtherKeyReads}, {}, {KeyRefused, NoAck}, {}, sayKeyOrder},
    ContactCause{CauseCode::WrongKey,
                 {},
                 {WrongKey, KeyRefused},
                 {WrongKey, KeyRefused, NoAck},
                 {OtherKeyReads},
                 sayWrongKey},
    ContactCause{
        CauseCode::NotEncrypted, {KeyUnwanted}, {}, {KeyUnwanted, NoAck}, {}, sayNotEncrypted},
    ContactCause{
        CauseCode::PartlyEncrypted, {InTheClear}, {}, {InTheClear, NoAck}, {}, sayPartlyEncrypted},
    ContactCause{CauseCode::BrokenOff, {BrokenOff}, {}, {BrokenOff, NoAck}, {}, sayBrokenOff},
    ContactCause{
        CauseCode::NotMemberlist, {OtherBytes}, {}, {OtherBytes, NoAck}, {}, sayOtherBytes},
    ContactCause{CauseCode::NotMemberlist,
                 {Closed},
                 {},
                 {Closed, NoAck},
                 {Acks, StreamAcks, LabelRead, LabelUnwanted, Http, Tls, Dskit},
                 sayClosesOnly},
    ContactCause{CauseCode::CrossedAddresses,
                 {AnotherName, Swapped},
                 {},
                 {AnotherName},
                 {Varies},
                 sayCrossed},
    ContactCause{
        CauseCode::AnotherName, {AnotherName}, {}, {AnotherName}, {Swapped}, sayAnotherName},
    ContactCause{
        CauseCode::OneAddressTwoHosts, {Varies, SharedAddress}, {}, {Varies}, {}, sayTwoHosts},
    // A balancer usually passes on streams alone.
    ContactCause{
        CauseCode::BalancedAddress, {Varies}, {}, {Varies, NoAck}, {SharedAddress}, sayBalanced},
    ContactCause{CauseCode::VersionDiffers, {VersionClash}, {}, {VersionClash}, {}, sayVersions},
    ContactCause{CauseCode::VersionDiffers, {WeDoNotFit}, {}, {WeDoNotFit}, {}, sayWeDoNotFit},
    ContactCause{
        CauseCode::UdpBlocked, {Table, NoAck}, {}, {NoAck}, {Acks, Forbidden}, sayUdpBlocked},
};

}  // namespace contact_table

}  // namespace

std::span<const ContactCause> contactCauses() {
    return contact_table::kCauses;
}

const ContactCause* causeOf(ContactSigns signs) {
    const ContactSigns symptoms = contactSymptoms(signs);
    const ContactCause* best = nullptr;
    int most = 0;
    for (const ContactCause& cause : contact_table::kCauses) {
        const int explained = (cause.explains & symptoms).count();
        if (explained > most && cause.fits(signs)) {
            best = &cause;
            most = explained;
        }
    }
    return best;
}

ContactWords sayHealthy(const Chart& chart) {
    const std::string who = watch::namingOf(chart).who;
    Sentence rows = base::counted(chart.rows, "{0} member", "{0} members");
    return {who.empty() ? sentence("The member at {0} answers by TCP and by UDP and lists {1}.",
                                   placeOf(chart), rows)
                        : sentence("{0} at {1} answers by TCP and by UDP and lists {2}.",
                                   inQuotes(who), placeOf(chart), rows),
            sentence("Nothing to do."), &firstOf(chart)};
}

}  // namespace swimscope::diagnosis
