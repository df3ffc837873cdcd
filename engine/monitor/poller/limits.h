#pragma once

#include <cstddef>

#include "engine/common/base/time.h"

/// Resource limits that protect the poller from untrusted peer input.
namespace swimscope::poller {

/// Maximum number of rows stored per response. A longer response is marked partial.
inline constexpr std::size_t kMaxRows = 262144;
/// Maximum name and metadata size of a row. Larger rows are dropped, as the local node would drop
/// them.
inline constexpr std::size_t kMaxNameBytes = 1024;
inline constexpr std::size_t kMaxMetaBytes = 4096;
/// Maximum size of the application state stored per response.
inline constexpr std::size_t kMaxUserStateBytes = 40u << 20;
/// Maximum total size of the retained member views; see ViewBudget.
inline constexpr std::size_t kMaxViewBytes = 512u << 20;
/// Maximum total size of the node identities that are shared between member views.
inline constexpr std::size_t kMaxSharedIdentityBytes = 48u << 20;
/// A response counts toward the rate limit with at least its decompressed size divided by this
/// ratio, which bounds the CPU time for decompression. Real member lists stay far below it.
inline constexpr std::size_t kMaxFreeCompressionRatio = 32;
/// Maximum number of hosts contacted in a poll round.
inline constexpr std::size_t kMaxHosts = 16384;
/// Maximum number of gossip messages tracked for deduplication.
inline constexpr std::size_t kMaxGossip = 8192;
/// Maximum number of distinct senders tracked per gossip message.
inline constexpr std::size_t kMaxGossipSenders = 256;
/// Limits for one round of connectivity measurement. They apply to the number of failed
/// node-to-node probes that are stored, and to the number of node pairs that are retested to find
/// out which direction fails.
inline constexpr std::size_t kMaxFailedLinks = 8192;
inline constexpr std::size_t kMaxOneWayTestPairs = 512;
/// Limits for link sampling: the numbers of failed links that are retested and of queued probes.
inline constexpr std::size_t kMaxRetestedLinks = 256;
inline constexpr std::size_t kMaxQueuedLinkProbes = 512;
/// Maximum number of concurrent endpoint checks, and of addresses tried per host name.
inline constexpr std::size_t kMaxEndpointChecks = 64;
inline constexpr std::size_t kMaxAddressesTried = 4;
/// Limits for one endpoint check. They apply to the number of keys that are tried, the number of
/// nodes listed at the checked address, the number of distinct names that are pinged, and the
/// number of pings per name.
inline constexpr std::size_t kMaxKeysTried = 8;
inline constexpr std::size_t kMaxNamesAtAddress = 4;
inline constexpr std::size_t kMaxNamesPinged = 16;
inline constexpr std::size_t kMaxRepeatedPings = 5;
/// Maximum number of peers that an endpoint check pings if the advertised address is unreachable.
inline constexpr std::size_t kMaxPeersPinged = 2;
/// Maximum number of leading bytes stored to identify a protocol, and maximum total response size
/// in an endpoint check.
inline constexpr std::size_t kMaxResponsePrefixBytes = 4096;
inline constexpr std::size_t kMaxCheckResponseBytes = 41u << 20;
/// Maximum number of response bytes stored as evidence for a diagnosis.
inline constexpr std::size_t kMaxEvidence = 64;
/// Maximum total size of buffered incomplete responses. The largest response is truncated when the
/// limit is exceeded.
inline constexpr std::size_t kMaxBufferedBytes = 192u << 20;
/// Maximum number of addresses polled per host name.
inline constexpr std::size_t kMaxAddressesPerName = 64;
/// Maximum number of pending fetches from unresponsive nodes.
inline constexpr std::size_t kMaxStalledFetches = 256;
/// Maximum number of former members tracked, and their retention time.
inline constexpr std::size_t kMaxFormerMembers = 1024;
inline constexpr base::Duration kFormerRetention = std::chrono::hours(6);
/// Maximum number of nodes, and of addresses, that the ClusterBoundary stores.
inline constexpr std::size_t kMaxBoundaryEntries = 4 * kMaxHosts;
/// Maximum number of candidate names that are pinged over TCP to identify the node at an address. A
/// push/pull response does not name its sender, and a node acks only pings for its own name.
inline constexpr std::size_t kMaxNameGuesses = 64;
/// Members are pinged in round-robin order to collect piggybacked gossip, and a member that does
/// not ack is retried ahead of its turn. This is the maximum number of such retries in a row.
inline constexpr std::uint32_t kMaxSampleRetries = 8;
/// Number of reverse probes that are sent before RunReverseProbes::spacing applies. They provide
/// the first measurements of a small cluster without delay.
inline constexpr std::size_t kReverseProbeBurst = 64;
/// Maximum number of queued fetches for PollMembers commands.
inline constexpr std::size_t kMaxUrgentFetches = 64;
/// Maximum number of pending application queries, and their timeout.
inline constexpr std::size_t kMaxAppQueries = 256;
inline constexpr base::Duration kAppQueryTimeout = std::chrono::seconds(5);
/// Maximum numbers of pending and of running ping series and padded ping searches.
inline constexpr std::size_t kMaxPathProbes = 64;
inline constexpr std::size_t kMaxRunningPathProbes = 10;
/// Time after a ping's timeout during which its ack is still reported, as late.
inline constexpr base::Duration kLateAckTime = std::chrono::seconds(10);
/// Range of the delay between the polls of a node whose responses cannot be decrypted.
inline constexpr base::Duration kMinKeyBackoff = std::chrono::seconds(10);
inline constexpr base::Duration kMaxKeyBackoff = std::chrono::minutes(5);
/// Maximum number of pending pings and indirect probes.
inline constexpr std::size_t kMaxPendingAcks = 4096;

/// PollMembers ignores a member that has been polled within this time.
inline constexpr base::Duration kMinUrgentPollInterval = std::chrono::seconds(2);

}  // namespace swimscope::poller
