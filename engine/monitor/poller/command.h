#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"
#include "engine/common/base/variant.h"
#include "engine/monitor/poller/doctor/endpoint_check_result.h"

/// Commands accepted by the poller. Each command produces PollerResult events with its ID.
namespace swimscope::poller {

/// Fetches one node's member list. `address` is "HOST[:PORT]"; the port defaults to
/// PollerOptions::defaultPort.
struct FetchMembers {
    std::string address;
};
/// Fetches the member lists of the seeds and of every node reported alive or suspect. Then tries
/// dead, left and reaped nodes with a short timeout, in case they are still running. If `interval`
/// > 0, a new round starts that long after the previous round's responses arrived, until another
/// PollCluster or StopPolling.
struct PollCluster {
    std::vector<std::string> seeds;
    base::Duration interval{};
    /// Lifts the limit on the number of polled hosts outside the seeds' subnets. The limit keeps a
    /// forged member list from making the poller scan other networks.
    bool anySubnet = false;
    enum class Coverage : std::uint8_t {
        Full,     ///< Every round polls every node.
        Sampled,  ///< Each round polls the nodes that PollSampler selects.
        FullThenSampled,
    };
    Coverage coverage = Coverage::Full;
};
/// Fetches the member lists of these members ahead of their turn. Ignores unknown names, hosts that
/// the subnet limit excludes, and members that have just been polled. The result is immediate.
struct PollMembers {
    std::vector<std::string> names;
    /// True if the cluster may have changed, so sampled rounds must widen; see PollSampler.
    bool widen = false;
};
/// Pings the known members in turn to collect piggybacked gossip, at a total rate of `perSecond` (0
/// selects the default from PollerOptions). A negative rate or StopPolling ends sampling. May be
/// sent before any member is known. While Poller::setUdpAllowed() is false, the pings use TCP,
/// whose acks carry no gossip, and their rate is at most PollerOptions::tcpSamplesPerSecond.
struct SampleGossip {
    double perSecond = 0;
    /// Uses UDP regardless of Poller::setUdpAllowed().
    bool requiresUdp = false;
};
/// Requests an indirect probe between every pair of live members and reports completion when all
/// pairs are done.
struct MeasureConnectivity {
    /// Restricts the measurement to these nodes. Empty means all nodes.
    std::set<std::string> nodeNames{};
};
/// Starts or stops testing a few links of each member whose list has just been fetched. StopPolling
/// also stops it. May be sent before any member is known.
struct SampleLinks {
    bool isEnabled = true;
};
/// Requests indirect probes in both directions between one member and up to 20 of its peers.
struct ScanLinks {
    std::string node;
};
/// Periodically asks every live member to ping this host at PollerOptions::self. A negative
/// interval or StopPolling ends the probes.
struct RunReverseProbes {
    base::Duration interval = std::chrono::seconds(5);
    /// Minimum time between two requests once kReverseProbeBurst requests have been sent.
    base::Duration spacing{};
    /// If true, a result waits for the member's nack, which reveals its probe timeout.
    bool measuresTimeout = true;
};
/// Tests how an endpoint responds. `name` is the expected node name; empty accepts any node.
struct CheckEndpoint {
    std::string address;
    std::string name;
    /// Also tests whether the endpoint can ping this host at PollerOptions::self. A joining node
    /// that cannot be pinged would be suspected.
    bool reverseProbe = false;
    /// The six version bytes that the local node would advertise. Empty if no join is planned.
    base::Bytes versions = {};
    CheckScope scope = CheckScope::Connection;
    /// Whether the check may send UDP to any program. Unset follows Poller::setUdpAllowed().
    /// Otherwise it sends UDP only if PollerOptions::relaysBroadcasts accepts the node's response.
    std::optional<bool> allowsUdp = std::nullopt;
};
/// Sends an application-level query, such as a Serf query, to one member. A user message counts as
/// the response if it comes from that member, starts with `responseType` and arrives within
/// kAppQueryTimeout. The response is emitted as GossipReceived. Unlike the poller's other requests,
/// this one is passed to the member's application, so it must not be used in read-only sessions.
struct SendAppQuery {
    base::Endpoint address;
    /// A user message without memberlist's type byte.
    base::Bytes payload;
    std::uint8_t responseType = 0;
};
/// Sends a user message to the application at `address`. memberlist accepts it from a non-member
/// and does not acknowledge it. The message is exempt from the rate limit. Fails rather than
/// sending plaintext if a key is configured. The caller checks the size.
struct SendMessage {
    /// Names the recipient in the result.
    std::string node;
    base::Endpoint address;
    base::Bytes payload;
    /// Selects TCP instead of UDP.
    bool isReliable = true;
};
/// Registers the last known address of a node that is no longer in any member list. Each poll round
/// then tries that address, in case the node is still running or has recovered.
struct AddFormerMember {
    std::string name;
    base::Endpoint address;
};
/// Pings one node over UDP four times per second for 8 to 12 seconds, and asks it for one indirect
/// probe of a random peer per second. Emits PingSeriesCompleted. An empty `node` accepts any node.
/// Fails for a TCP-only address and for an address that the subnet limit excludes.
struct SendPingSeries {
    std::string node;
    base::Endpoint address;

    bool operator==(const SendPingSeries&) const = default;
};
/// Finds the largest UDP packet that reaches a node and emits PaddedPingsCompleted. Fails like
/// SendPingSeries. Acks cannot be padded, so the reverse direction is not tested. IP fragmentation
/// hides a low MTU that the sending host has discovered.
struct SendPaddedPings {
    std::string node;
    base::Endpoint address;

    bool operator==(const SendPaddedPings&) const = default;
};
/// Pings one known member once over UDP, whatever its state. The result contains the RTT. Fails
/// like SendPingSeries.
struct PingMember {
    std::string name;
};
/// Stops polling, gossip and link sampling, connectivity measurement and reverse probes.
struct StopPolling {};

struct PollerCommand : std::variant<FetchMembers, PollCluster, PollMembers, SampleGossip,
                                    MeasureConnectivity, SampleLinks, ScanLinks, RunReverseProbes,
                                    CheckEndpoint, SendAppQuery, AddFormerMember, SendPingSeries,
                                    SendPaddedPings, StopPolling, PingMember, SendMessage> {
    SWIMSCOPE_DECLARE_VARIANT(PollerCommand);
};

}  // namespace swimscope::poller
