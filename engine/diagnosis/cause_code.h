#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace swimscope::diagnosis {

/// Identifies a problem with a cluster or with the connection to one of its nodes. Shared by
/// findings, simulation studies and scripts.
enum class CauseCode : std::uint8_t {
    Dead,        ///< A node is dead in all member views.
    Restarting,  ///< Nodes go down and return one after another.
    Partition,   ///< Groups of nodes report only their own group alive.
    /// A node responds to polls, but the node and its peers report each other as not alive.
    Isolated,
    ConnectionLost,       ///< This host cannot reach any node.
    LocalFirewall,        ///< This host's firewall blocks outgoing traffic.
    FalseSuspicions,      ///< One node suspects many live nodes.
    PacketLoss,           ///< Some UDP packets to or from a node are lost.
    LinkBroken,           ///< Two nodes cannot reach each other.
    LinkOneWay,           ///< Traffic between two nodes fails in one direction.
    UdpBlocked,           ///< TCP works but UDP does not.
    TcpBlocked,           ///< UDP works but TCP does not.
    Hung,                 ///< A node accepts TCP connections but never responds.
    FdExhaustion,         ///< A node answers UDP pings but serves no TCP connections.
    GossipStalled,        ///< A node answers TCP pings but not push/pulls.
    Flapping,             ///< A node alternates between dead and alive.
    CrashLoop,            ///< The process at one address keeps restarting.
    DuplicateAddress,     ///< Two nodes keep responding at one address.
    LoadBalancer,         ///< One address reaches a different node each time.
    SwappedAddresses,     ///< Two nodes advertise each other's address.
    BehindNat,            ///< A node's source address is not its advertised address.
    BadAdvertiseAddress,  ///< A node advertises an address that peers cannot dial.
    DuplicateName,        ///< One name responds at two addresses.
    SimilarNames,         ///< Names differ only in case or invisible characters.
    DuplicateId,          ///< Two nodes have the same node ID in their tags.
    Merged,               ///< Two clusters have merged.
    StaleMember,          ///< A minority of nodes still lists a node that is gone.
    /// Peers still list the node that an earlier Swimscope run added to the cluster, because its
    /// leave message was lost.
    StaleSelfEntry,
    StaleLeaveIntent,  ///< Serf treats a live node as leaving.
    LeftButRunning,    ///< A node reports itself as left but still responds.
    StaleIncarnation,  ///< Peers mark a live node dead at an incarnation higher than its own.
    KeyMismatch,       ///< A node uses a key that its peers have replaced.
    /// The node accepts one of the keys configured in Swimscope, but not the first (primary) one.
    KeyOrder,
    PartlyEncrypted,  ///< Only some nodes encrypt.
    Label,            ///< The label is missing or does not match.
    SettingDiffers,   ///< A node's timing or other setting differs from its peers'.
    VersionDiffers,   ///< A node's protocol version or build differs from its peers'.
    StateDiverged,    ///< A node's application state lacks data that peers have.
    Unreachable,      ///< Member lists could not be fetched from some nodes.
    Suspected,        ///< A node is suspected or disputed for no known reason.
    SlowLink,  ///< A link's round-trip time is much higher than is typical for the two nodes.
    MetadataDiffers,  ///< One incarnation has two different sets of tags.
    NameUnknown,      ///< The host name does not resolve.
    NothingListens,   ///< The connection is refused.
    NoRoute,          ///< The address does not respond.
    Http,             ///< The endpoint is an HTTP server.
    Tls,              ///< The endpoint is a TLS server.
    RpcPort,          ///< The endpoint is a product's RPC port.
    OtherTransport,   ///< The cluster uses a custom memberlist transport.
    AnotherName,      ///< A node other than the expected one responds.
    NoKey,            ///< The cluster is encrypted and no key is configured.
    WrongKey,         ///< The cluster's key matches no configured key.
    NotEncrypted,     ///< A key is configured but the cluster is not encrypted.
    NotMemberlist,    ///< The response is in an unknown protocol.
    BrokenOff,        ///< The response is truncated or exceeds a limit.
    Busy,             ///< The node is at its limit of concurrent streams.
};
inline constexpr std::size_t kCauseCodeCount = static_cast<std::size_t>(CauseCode::Busy) + 1;

/// Returns the stable name of a cause for use in scripts, for example "dead".
const char* causeName(CauseCode code);
std::optional<CauseCode> parseCauseCode(std::string_view name);

}  // namespace swimscope::diagnosis
