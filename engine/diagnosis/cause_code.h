#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace swimscope::diagnosis {

/// What can be wrong with a cluster, or with a contact to one of its members. The catalogue that
/// findings, studies and scripts share.
enum class CauseCode : std::uint8_t {
    Dead,        ///< one member gone for everybody
    Restarting,  ///< members go and return in turn
    Partition,   ///< groups that agree inside and do not hold the others alive
    Isolated,    ///< one member that holds all others dead, or is held dead, while it answers us
    ConnectionLost,       ///< this computer reaches nobody
    LocalFirewall,        ///< this computer refuses to send
    FalseSuspicions,      ///< one member accuses many that live
    PacketLoss,           ///< a share of somebody's datagrams is lost
    LinkBroken,           ///< two members that do not reach each other
    LinkOneWay,           ///< one direction between two members does not pass
    UdpBlocked,           ///< streams pass and datagrams do not
    TcpBlocked,           ///< datagrams pass and streams do not
    Hung,                 ///< accepts streams, and nothing in it answers
    FdExhaustion,         ///< answers pings and takes no streams
    GossipStalled,        ///< answers stream pings, and its gossip stands still
    Flapping,             ///< dead and alive in turn
    CrashLoop,            ///< one process after the other at one address
    DuplicateAddress,     ///< two members that go on answering at one address
    LoadBalancer,         ///< one address that leads to another member each time
    SwappedAddresses,     ///< two members that advertise each other's address
    BehindNat,            ///< packets come from elsewhere than advertised
    BadAdvertiseAddress,  ///< an advertised address that nobody can dial
    DuplicateName,        ///< one name at two addresses that both answer
    SimilarNames,         ///< names that only a byte comparison tells apart
    DuplicateId,          ///< one node ID in the tags of two members
    Merged,               ///< two clusters have become one
    StaleMember,          ///< held by some, gone for most, and not there
    StaleSelfEntry,       ///< a node of this computer's, which ended while nobody heard its goodbye
    StaleLeaveIntent,     ///< Serf treats a living member as leaving
    LeftButRunning,       ///< answers, and calls itself left
    StaleIncarnation,     ///< dead for some at an incarnation that it never learnt of
    KeyMismatch,          ///< uses a key that the others have replaced
    KeyOrder,             ///< our own keys are in the wrong order
    PartlyEncrypted,      ///< some members encrypt and others do not
    Label,                ///< a label is missing or is another one
    SettingDiffers,       ///< timing or another setting of one member is not the others'
    VersionDiffers,       ///< protocol or build of one member is not the others'
    StateDiverged,        ///< an application's state lacks what others have
    StateNearLimit,       ///< a table or a heap of left members nears the protocol's limit
    Unreachable,          ///< members that could not be read
    Suspected,            ///< suspected or differently seen, and nothing known explains it
    SlowLink,             ///< a round trip far from what the same members need otherwise
    MetadataDiffers,      ///< one incarnation with two sets of tags
    NameUnknown,          ///< a host name without an address
    NothingListens,       ///< the port refuses
    NoRoute,              ///< nothing comes back from the address
    Http,                 ///< a web server
    Tls,                  ///< a server that speaks TLS
    RpcPort,              ///< a product's port for its own commands
    OtherTransport,       ///< gossip over a transport that is not memberlist's own
    AnotherName,          ///< a member, and not the one that was expected
    NoKey,                ///< the cluster encrypts and we have no key
    WrongKey,             ///< the cluster encrypts with a key that we do not have
    NotEncrypted,         ///< we encrypt and the cluster does not
    NotMemberlist,        ///< bytes that are nobody's
    BrokenOff,            ///< an answer that breaks off or passes a limit
    Busy,                 ///< serves as many streams as it can, and refuses more
};
inline constexpr std::size_t kCauseCodeCount = static_cast<std::size_t>(CauseCode::Busy) + 1;

/// "dead", "we-are-cut-off", ...: stable, for scripts.
const char* causeName(CauseCode code);
std::optional<CauseCode> parseCauseCode(std::string_view name);

}  // namespace swimscope::diagnosis
