#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/localized_text.h"
#include "engine/common/base/time.h"
#include "engine/common/base/variant.h"
#include "engine/common/io/failure.h"
#include "engine/monitor/poller/doctor/endpoint_check_result.h"
#include "engine/monitor/poller/member_view.h"
#include "engine/monitor/poller/path/path_results.h"
#include "engine/node/wire/message.h"

/// Events emitted by the poller. The poller is not a member, so all states in these events are
/// reported by other nodes.
namespace swimscope::poller {

/// Chosen by the caller that submits the command. 0 means no command.
using PollerCommandId = std::uint64_t;

/// A member list was fetched, completely or partially.
struct FetchSucceeded {
    MemberViewRef view;
};
/// Reason why a member list could not be fetched. The first values correspond to operating system
/// errors.
enum class FetchError : std::uint8_t {
    Refused,             ///< The host is up, but nothing listens on the port.
    Unreachable,         ///< No route to the host, or no such host.
    NoNetwork,           ///< This host has no route to the network.
    Forbidden,           ///< Blocked by a firewall rule or policy on this host.
    AddressUnavailable,  ///< The bind address is no longer assigned to this host.
    TimedOut,            ///< The connection attempt timed out.
    Unresponsive,        ///< The peer accepted the connection but sent no data.
    Closed,              ///< The peer accepted the connection and closed it without sending data.
    Truncated,           ///< The response ended before any usable data.
    KeyMismatch,         ///< The response is encrypted with a key that is not configured.
    InvalidResponse,     ///< The response is not a member list.
    OtherNode,           ///< A node outside the monitored cluster has responded instead.
    Skipped,             ///< Not attempted, because the contact policy refuses the address.
    Other,
};
/// Returns the JSON name of the error, such as "refused" or "timedOut".
const char* fetchErrorName(FetchError kind);
/// A fetch has failed or has received no data for three seconds. FetchSucceeded, or a second
/// FetchFailed with a more specific error, may still follow.
struct FetchFailed {
    base::Endpoint address;
    /// Name of the node expected at the address. Empty if unknown.
    std::string name;
    /// One-sentence description of the failure.
    base::LocalizedText reason;
    FetchError error = FetchError::Other;
    /// True if no fetched member list reports the node as alive or suspect. The fetch only checked
    /// that the node is really down, so the failure is expected and is not counted in the poll
    /// round.
    bool presumedDown = false;
};
/// The nodes that a poll round fetches; see PollSampler.
enum class PollScope : std::uint8_t {
    Full,    ///< Every node.
    Wide,    ///< As many nodes as the rate limit allows in a few seconds.
    Narrow,  ///< A small rotating sample, because nothing has changed recently.
};
/// The addresses for which a seed has stood in one round.
struct SeedAddresses {
    /// As in PollCluster::seeds.
    std::string seed;
    /// Empty if the host name did not resolve.
    std::vector<base::Endpoint> addresses;
    /// Why `addresses` is empty.
    base::LocalizedText error = {};
};
/// Progress of a poll round. Exactly one event per round has `done` set.
struct PollProgress {
    PollerCommandId id = 0;
    /// Round number, starting at 1.
    std::uint64_t round = 1;
    std::size_t known = 0;
    std::size_t requested = 0;
    std::size_t answered = 0;
    std::size_t failed = 0;
    /// Nodes not polled because the limit on hosts outside the seeds' subnets was exceeded. The
    /// limit guards against forged member lists. These nodes are not included in the other counts.
    std::size_t skipped = 0;
    bool done = false;
    base::Duration elapsed{};
    /// Interval between rounds, including any wait for the rate limit. 0 for a single round.
    base::Duration interval{};
    PollScope scope = PollScope::Full;
    /// Set if rounds are sampled. Member lists received before this time are stale, because they
    /// are old or may predate a change. Later lists are current although they were not refetched.
    std::optional<base::Instant> staleBefore = {};
    /// The seeds that are host names, or IP addresses without a known node. Set only with `done`.
    std::vector<SeedAddresses> seeds = {};
};

enum class GossipKind : std::uint8_t { Alive, Suspect, Dead, User };
/// A gossip message piggybacked on an ack to one of the poller's pings.
struct GossipReceived {
    GossipKind kind = GossipKind::Alive;
    /// Name and address of the node that sent the packet.
    std::string sender;
    base::Endpoint senderAddress;
    /// The node that the message is about. Empty for a user message.
    std::string node;
    std::uint32_t incarnation = 0;
    /// The originator of a suspect or dead message. A dead message with `from` equal to `node` is a
    /// graceful leave.
    std::string from;
    /// The address in an alive message.
    base::Endpoint address;
    /// Metadata of an alive message, or the payload of a user message.
    base::Bytes bytes;
    /// True on the first receipt of this exact message. `senderCount` is the number of distinct
    /// senders so far.
    bool isFirst = true;
    std::uint32_t senderCount = 1;
    /// Number of payload bytes that a recording has omitted from `bytes`.
    std::uint32_t omitted = 0;
};
/// A raw gossip message as received, without its type byte.
struct GossipMessage {
    base::Endpoint from;
    wire::MessageType type = wire::MessageType::Alive;
    base::Bytes body;
};
/// Result of a ping addressed to a node by name. The poller sends such pings to collect the gossip
/// piggybacked on the acks, and to test whether a node whose member list could not be fetched is
/// still running.
struct PingCompleted {
    std::string node;
    base::Endpoint address;
    /// Round-trip time, or nullopt if the ping timed out.
    std::optional<base::Duration> rtt;
    /// Payload of the ack, for example a Serf network coordinate.
    base::Bytes payload;
    /// True if the ping was sent over TCP instead of UDP.
    bool viaTcp = false;
    /// Set if the packet could not be sent or the TCP connection failed.
    std::optional<io::Failure> failure = {};
    /// True if the ping was already reported as timed out. This event corrects that result.
    bool isLate = false;
    /// True for a TCP ping that measures the RTT in place of a UDP ping. The other TCP pings test a
    /// node that has failed a poll.
    bool isTcpSample = false;
};

/// Result of an indirect probe from one member to another.
struct LinkProbed {
    enum class Verdict : std::uint8_t {
        Reachable,    ///< The helper relayed an ack.
        Unreachable,  ///< The helper sent a nack.
        /// No ack or nack: the helper is unreachable from this host or does not relay probes.
        HelperUnresponsive,
    };
    std::string from;
    std::string to;
    Verdict verdict = Verdict::HelperUnresponsive;
    /// Estimated round-trip time between the two nodes: the total probe time minus the round trip
    /// from this host to the helper.
    std::optional<base::Duration> rtt;
    /// The helper's probe timeout, derived from the delay of its nack.
    std::optional<base::Duration> probeTimeout;
    /// Whether packets sent by `from` arrive at `to`, or nullopt if this was not tested. A probe
    /// needs a ping in one direction and an ack in the other. If either direction is broken, the
    /// verdict is therefore Unreachable for both nodes, and only this field shows which direction
    /// failed.
    std::optional<bool> oneWayDelivered;
    /// True if a nack proves nothing about the link, because one of the two nodes did not ack a
    /// simultaneous ping from this host, or acked it much later than the other.
    bool isInconclusive = false;
    /// True if the probe belongs to SampleLinks or ScanLinks, and not to MeasureConnectivity.
    bool isAutomatic = false;
    /// True if the poller is still going to determine `oneWayDelivered` for this failure.
    bool isOneWayTestPending = false;

    /// Returns true if both nodes were responsive and the probe still failed.
    bool isLinkFailure() const { return verdict == Verdict::Unreachable && !isInconclusive; }
};
/// Number of regular failure detector probes that a member sent during an interval. The poller asks
/// the member to ping this host at the start and at the end of the interval, and derives the count
/// from the sequence numbers of those two pings.
struct ProbeCount {
    double probes = 0;
    base::Duration period{};

    double perSecond() const { return probes / base::toSeconds(period); }
};
/// A member pinged this host because the poller asked it to with an indirect ping request (a
/// reverse probe).
struct ReverseProbeReceived {
    std::string node;
    /// The source name and address contained in the ping.
    std::string advertisedName;
    base::Endpoint advertisedAddress;
    /// Source address of the UDP packet.
    base::Endpoint source;
    std::uint32_t seqNo = 0;
    /// Number of regular probes that the member has sent since it last pinged this host at the
    /// poller's request. Nullopt for the first such ping.
    std::optional<ProbeCount> probeCount;
    /// True if the sequence number was reset, which indicates a process restart.
    bool restarted = false;
    /// The member's probe timeout. The poller requests an indirect ping of this host, withholds the
    /// ack, and measures the time until the member sends a nack.
    std::optional<base::Duration> probeTimeout;
    /// Number of pings that the poller has requested from the member's address. Each one advanced
    /// `seqNo`.
    std::uint64_t requestCount = 0;
};

/// An endpoint check has finished. engine/monitor/diagnosis interprets the result.
struct EndpointChecked {
    PollerCommandId id = 0;
    std::shared_ptr<const EndpointCheckResult> result;
};
/// Data from a peer was invalid and was discarded.
struct InputRejected {
    base::Endpoint from;
    base::LocalizedText reason;
};
/// Progress or completion of a command. Exactly one event per command ID has `final` set.
struct PollerResult {
    PollerCommandId id = 0;
    bool final = true;
    bool ok = true;
    base::LocalizedText text;
    /// True if a TCP message was written, but timed out before the peer closed the connection.
    bool isCloseTimeout = false;
    /// Why a message was not sent, without the name of its recipient.
    base::LocalizedText sendError{};
};

struct PollerEvent
    : std::variant<FetchSucceeded, FetchFailed, PollProgress, GossipReceived, PingCompleted,
                   PingSeriesCompleted, PaddedPingsCompleted, LinkProbed, ReverseProbeReceived,
                   EndpointChecked, InputRejected, PollerResult> {
    SWIMSCOPE_DECLARE_VARIANT(PollerEvent);
};

}  // namespace swimscope::poller
