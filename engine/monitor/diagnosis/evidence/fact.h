#pragma once

#include <array>
#include <bit>
#include <cstdint>
#include <initializer_list>

namespace swimscope::diagnosis {

/// An observation about a node, an endpoint or the whole cluster. A fact states what was measured
/// and never which rule matched. An absent fact may be false or untested, so a test whose negative
/// result matters has a fact for each result.
enum class Fact : std::uint8_t {
    // Symptoms (evidence/symptoms.cpp). A finding must explain each of them.
    ReportedDead,     ///< Observers report the node dead, or the application reports it failed.
    ReportedSuspect,  ///< Observers or gossip report the node suspect.
    Missing,          ///< Some observers omit the node for longer than propagation takes.
    Reaped,           ///< No observer lists the node any longer, and it did not leave.
    FetchFailed,      ///< The node's member list could not be fetched.
    NoAck,            ///< Several consecutive UDP pings were lost.
    PingLoss,         ///< Some of the pings are lost.
    LateAcks,         ///< Acks arrive later than the probe timeout.
    LinkDown,         ///< The node and a peer cannot reach each other.
    RepeatedRefutes,  ///< The node keeps refuting suspicions.
    Restarted,        ///< The process at the node's address keeps exiting and restarting.
    PortClosed,       ///< The node's port has closed, and no peer has confirmed a failure yet.
    Renamed,          ///< A different name responds at the node's address.
    /// The node advertises an unusable address, or not the one at which peers list and reach it.
    AddressMismatch,

    // Responses to polls and to endpoint checks. A healthy endpoint has none of the first group.
    NameUnknown,     ///< The host name does not resolve.
    Refused,         ///< The connection is refused.
    NoRoute,         ///< The connection times out or the host is unreachable.
    NoNetwork,       ///< This host has no route to the network.
    Forbidden,       ///< This host's firewall blocks the send.
    Unresponsive,    ///< Accepts TCP connections but sends no data.
    Closed,          ///< Closes TCP connections without sending data.
    Truncated,       ///< Sends an incomplete response.
    Encrypted,       ///< Responds encrypted, and no key is configured.
    WrongKey,        ///< Responds with an unknown key.
    KeyRequired,     ///< Responds in plaintext that encryption is required.
    KeyRefused,      ///< Cannot decrypt messages that use the primary local key.
    Plaintext,       ///< Responds in plaintext although a key is configured.
    KeyUnsupported,  ///< Responds in plaintext that it does not support encryption.
    Http,
    Tls,
    UnknownProtocol,       ///< Responds in an unknown protocol.
    UnexpectedName,        ///< The node is not the one expected or listed for this address.
    NameVaries,            ///< A different node responds each time.
    LocalVersionRejected,  ///< The cluster rejects the local node's protocol versions.
    VersionConflict,
    // Observations that are not faults in themselves. They only help to distinguish between
    // possible causes.
    MemberList,        ///< Returned its member list in some attempt.
    UdpAck,            ///< Answers UDP pings.
    TcpAck,            ///< Answers TCP pings.
    OtherKeyAccepted,  ///< Accepts one of the secondary local keys.
    LabelNotExpected,  ///< Responds when the label is omitted.
    LabelMismatch,     ///< Supports labels but expects a different one.
    LabelUnsupported,  ///< Does not support labels.
    /// Runs memberlist over the TCP-only transport of Grafana's dskit library, as Loki and Mimir
    /// do.
    Dskit,
    /// Two nodes have swapped addresses: each responds at the address that the member list has for
    /// the other.
    Swapped,
    SharedAddress,    ///< The member list has several live nodes at this address.
    OtherPort,        ///< The port is a known product port that is not used for gossip.
    ConnectsFail,     ///< Accepts some connections, while other connection attempts time out.
    ListsOnlyItself,  ///< The node's member list has no other live node.
    /// The node does not respond at its advertised address, only at the checked one.
    AdvertisedUnreachable,
    /// This host seems to reach the cluster only through a port forward or NAT.
    Forwarded,
    /// A protocol check got a response that is not a member list, so a process is running.
    RespondsOtherwise,
    /// The node accepts connections but returns no member list, and the protocol check is pending.
    ProtocolUntested,
    MinorityKey,    ///< The node's key, or its use of plaintext, differs from that of most nodes.
    PeersReadable,  ///< Cluster: some nodes return their member lists with the configured settings.

    // This host's access to the cluster (evidence/access_evidence.cpp). All are about the cluster.
    SendsForbidden,  ///< The operating system rejects traffic to at least one node.
    /// Several nodes have just stopped responding, and no host has responded since. This host may
    /// be cut off.
    ContactFading,
    NoNodeResponds,  ///< Polls fail, and no host responds or refuses the connection.
    HostOffline,     ///< In addition, this host has no route or no address.
    /// The engine runs in a pod that reaches no other pod. Implies NoNodeResponds, although the
    /// node in that pod may respond.
    EnginePodIsolated,
    NoNodeAcks,      ///< Pings to several nodes were lost since the last ack from any node.
    UdpUnavailable,  ///< In addition, nodes respond over TCP. Also set if reverse probes fail.

    // The path between this host and a node (evidence/path_evidence.cpp).
    PathClean,           ///< A ping series had no significant loss, delay or stall.
    PathLossy,           ///< The node loses significantly more pings than the other nodes.
    PathSlow,            ///< Acks arrive consistently later than the probe timeout.
    AcksInBursts,        ///< Acks are delayed and then arrive together.
    LargePingsLost,      ///< Padded pings are lost while small pings are acked.
    AllPathsLossy,       ///< Cluster: pings to most nodes are lost at a similar rate.
    PathSilent,          ///< No ping of a series was acked, although other nodes ack pings.
    NoRecentAck,         ///< The node acked no UDP ping of a series, or none for a long time.
    LargePingsAcked,     ///< A ping of 1,500 bytes reached the node.
    PollsKeepFailing,    ///< Several polls in a row have failed, or the only poll has.
    TcpPingsAcked,       ///< The node keeps acking TCP pings while its polls fail.
    PeerPathsLossy,      ///< Cluster: with AllPathsLossy, pings between nodes have a similar loss.
    PeerPathsClean,      ///< Cluster: with AllPathsLossy, pings between nodes have much less loss.
    AllPathsLimited,     ///< Cluster: padded pings to all reference nodes are lost.
    SomePathsUnlimited,  ///< Cluster: padded pings are lost to some nodes and acked by others.
    /// The node has stalled repeatedly, so its timeouts prove no other fault. Also a fact about the
    /// cluster, if many of the measured nodes have it.
    Overloaded,

    // Connectivity between nodes (evidence/connectivity_evidence.cpp).
    PeerLinksWork,  ///< Indirect probes to and from the node succeed.
    /// An indirect probe reached the node after its polls began to fail, and no peer suspects it.
    ReachedByPeers,
    PeerLinksFail,   ///< Indirect probes between the node and all probed peers fail.
    GroupsDiverged,  ///< Cluster: member views or indirect probes separate the nodes into groups.
    /// Cluster: groups diverged or a node was isolated so recently that suspicions, refutations and
    /// stale entries may still result from it. Also set while that condition lasts.
    RecentlyDiverged,
    /// Cluster: running nodes keep suspecting each other, and no single node is involved in most of
    /// the suspicions.
    MutualSuspicions,
    PeerLinkBroken,  ///< Indirect probes between the node and at least one peer keep failing.
    PeerLinksLossy,  ///< Indirect probes fail intermittently, and mostly those of this node.
    SuspectsPeers,   ///< The node started the suspicions of several running nodes.
    /// The node is running, but its peers and the node suspect each other and cannot refute that.
    CutOffFromPeers,
    KeptAliveByTcp,  ///< With PeerLinksFail, no peer suspects the node, so TCP pings succeed.
    GroupsCutOff,    ///< Cluster: groups of running nodes have no connection to each other.
    GroupsBridged,   ///< Cluster: groups cannot reach each other, but some nodes reach several.
    /// Cluster: indirect probes between groups fail, but the nodes do not suspect each other.
    GroupsKeptAliveByTcp,
    GroupsLossy,     ///< Cluster: indirect probes fail intermittently, and only between two groups.
    GroupsDisjoint,  ///< Cluster: groups do not list each other, and no failure is in evidence.
    GroupsShareAddress,  ///< Cluster: with GroupsDisjoint, one address leads to every group.
    /// The node is reported failed and has never been contacted, because its address is unknown.
    AddressUnknown,
    /// The node is marked down, and its host and at least one other stopped responding at about the
    /// same time. An outage and a partition both have this effect.
    FailedTogether,

    // The links of a node that runs on this host (evidence/host_link_evidence.cpp).
    BehindHostLink,     ///< Peers reach the node, but neither this host nor the node on it does.
    HostLinksFail,      ///< Cluster: some node has BehindHostLink.
    HostLinksUntested,  ///< Cluster: the links of the node on this host may prove broken.

    // Life cycle (evidence/lifecycle_evidence.cpp).
    VerdictDead,       ///< The node's verdict is Dead.
    IsVisitor,         ///< The node is run by a Swimscope instance.
    Answers,           ///< The node recently accepted a connection or sent a response of any kind.
    ProcessExited,     ///< The node's port is closed or has another owner, and it sends no acks.
    HostSilent,        ///< The node's host does not respond, and FailedTogether is absent.
    ProcessSilent,     ///< The host accepts connections, but the process responds to nothing.
    FailureConfirmed,  ///< Peers report the node down, or no peer is left to report on it.
    Rejoining,         ///< The node returned so recently that member views may still show it down.
    HasSuccessor,      ///< The node is down, and a new node has taken its place.

    // Names and addresses (evidence/identity_evidence.cpp).
    AddressContested,  ///< Another name responds at the node's advertised address.
    /// The node advertises no unicast address, or a loopback address among routable ones.
    AddressInvalid,
    /// The node advertises an address that many hosts have, and has never responded there.
    AddressHostLocal,
    /// The node responds only at an address that it does not advertise. Either other nodes respond
    /// as advertised, or the peers keep failing to reach each other.
    RespondsElsewhere,
    /// Cluster: nodes respond, but none at the address that it advertises.
    NoneRespondsAsAdvertised,
    NeverResponded,  ///< The node has never responded to this host.
    OtherFamily,     ///< The node's IP version is unreachable from its peers or from this host.
    /// The node responds at a new address, while peers list a dead node with its name at another.
    AddressRejected,

    // Applications (evidence/evidence.cpp and the products).
    /// Cluster: one gossip pool has several groups, so its application state is expected to differ.
    PoolPartitioned,
    ForeignDatacenter,  ///< The agent has another datacenter or region than the servers.
    RemovedServer,      ///< The server failed, was forced to leave and has no replacement.
    LeaderConfirmed,    ///< The HTTP API names a leader in the site of this lost server.
    RemovalUnsafe,      ///< Node or cluster: force-leave may hide a loss of quorum.
};

/// A set of facts.
class Facts {
public:
    constexpr Facts() = default;
    constexpr Facts(std::initializer_list<Fact> facts) {
        for (const Fact fact : facts) {
            add(fact);
        }
    }

    constexpr void add(Fact fact, bool isPresent = true) {
        if (isPresent) {
            const auto bit = static_cast<unsigned>(fact);
            m_words[bit / 64] |= std::uint64_t{1} << bit % 64;
        }
    }
    constexpr void remove(Fact fact) {
        const auto bit = static_cast<unsigned>(fact);
        m_words[bit / 64] &= ~(std::uint64_t{1} << bit % 64);
    }
    constexpr bool has(Fact fact) const {
        const auto bit = static_cast<unsigned>(fact);
        return (m_words[bit / 64] >> bit % 64 & 1) != 0;
    }
    constexpr bool hasAny(const Facts& other) const { return !(*this & other).isEmpty(); }
    constexpr bool hasAll(const Facts& other) const {
        std::uint64_t missing = 0;
        for (std::size_t i = 0; i < m_words.size(); ++i) {
            missing |= other.m_words[i] & ~m_words[i];
        }
        return missing == 0;
    }
    constexpr bool isEmpty() const {
        return (m_words[0] | m_words[1] | m_words[2] | m_words[3]) == 0;
    }
    constexpr int count() const {
        int total = 0;
        for (const std::uint64_t word : m_words) {
            total += std::popcount(word);
        }
        return total;
    }
    constexpr Facts operator&(Facts other) const {
        for (std::size_t i = 0; i < m_words.size(); ++i) {
            other.m_words[i] &= m_words[i];
        }
        return other;
    }
    constexpr Facts operator|(Facts other) const {
        for (std::size_t i = 0; i < m_words.size(); ++i) {
            other.m_words[i] |= m_words[i];
        }
        return other;
    }
    constexpr bool operator==(const Facts&) const = default;

private:
    /// One bit for each value of Fact's underlying type.
    std::array<std::uint64_t, 4> m_words{};
};

/// The symptoms that a node has while it is down or cannot be contacted.
inline constexpr Facts kNoContactSymptoms{Fact::ReportedDead, Fact::ReportedSuspect, Fact::Missing,
                                          Fact::Reaped,       Fact::FetchFailed,     Fact::NoAck,
                                          Fact::LinkDown,     Fact::PortClosed};

/// The facts that rule out Fact::ProcessSilent: a response, or a path that loses responses.
inline constexpr Facts kSilenceExclusions{
    Fact::UdpAck,    Fact::TcpAck,   Fact::RespondsOtherwise, Fact::ProtocolUntested,
    Fact::PathLossy, Fact::PathSlow, Fact::AcksInBursts,      Fact::LargePingsLost};

}  // namespace swimscope::diagnosis
