#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

#include "engine/common/base/time.h"

/// Size limits and timing constants of the session layer.
namespace swimscope::session {

inline constexpr std::size_t kMaxNodeName = 255;
/// Maximum size of a key file in bytes. A larger file is assumed not to be a key file.
inline constexpr std::size_t kMaxKeyFile = 65536;
/// Initial and maximum interval between the reads of a key file after a decryption failure.
inline constexpr base::Duration kKeyReloadMin = std::chrono::seconds(1);
inline constexpr base::Duration kKeyReloadMax = std::chrono::seconds(15);
/// Maximum length of user input that is quoted in an error message.
inline constexpr std::size_t kMaxQuotedLength = 80;
/// If the event queue grows beyond this many events, periodic measurement events are merged or
/// dropped.
inline constexpr std::size_t kFeedQueueCapacity = 65536;
/// Maximum bytes of payloads and member lists in the event queue. A payload larger than half of
/// this is truncated.
inline constexpr std::size_t kFeedQueueBytes = 128u << 20;

/// Member joins within kJoinBatchWindow are reported together. A batch of at least kMinJoinBatch
/// joins is reported as a single event.
inline constexpr base::Duration kJoinBatchWindow = std::chrono::milliseconds(50);
inline constexpr std::size_t kMinJoinBatch = 16;

/// Warn when the push/pull state exceeds this percentage of the size limit for encrypted streams.
inline constexpr std::size_t kStateWarnPercent = 60;

/// Delay before the analyzer recomputes the cluster status, so that poll results that arrive
/// together are processed together.
inline constexpr base::Duration kEvaluateDelay = std::chrono::milliseconds(50);
/// The analyzer waits this multiple of the last evaluation's duration before it evaluates again, up
/// to kMaxEvaluateDelay. Evaluations are slow in a large cluster and share a thread with the local
/// node, which needs time to answer pings.
inline constexpr int kEvaluateDelayFactor = 400;
inline constexpr base::Duration kMaxEvaluateDelay = std::chrono::seconds(5);
inline constexpr base::Duration kTickInterval = std::chrono::seconds(1);
/// The session's periodic tick runs this long before the local node sends a probe. If the tick ran
/// while the ack was in flight, it would inflate the measured round-trip time.
inline constexpr base::Duration kTickBeforeProbe = std::chrono::microseconds(20);
/// Interval at which the analyzer recomputes the status of a healthy and unchanged cluster. An idle
/// session also does its periodic work at this interval. In between, it buffers up to
/// kMaxDeferredEvents routine events, such as successful probes.
inline constexpr base::Duration kHealthyInterval = std::chrono::seconds(5);
inline constexpr std::size_t kMaxDeferredEvents = 64;
/// Interval at which the local node passes its member list to the analyzer even if the list is
/// unchanged, because the analyzer ignores lists that are too old.
inline constexpr base::Duration kLocalViewInterval = std::chrono::seconds(5);
/// Minimum time between two changed member lists that the local node passes to the analyzer, per
/// member. The total is capped at kLocalViewInterval.
inline constexpr base::Duration kLocalViewSpacingPerRow = std::chrono::microseconds(60);
/// Interval between the commits of a recording, which bounds what a crash can lose.
inline constexpr base::Duration kCommitInterval = std::chrono::seconds(2);
/// A change of a node is committed after this time, because the lanes display the recording.
inline constexpr base::Duration kChangeCommitDelay = std::chrono::milliseconds(200);
/// Sizes of the queued recording entries at which a commit starts early, and at which entries are
/// lost.
inline constexpr std::size_t kEarlyCommitBytes = 4u << 20;
inline constexpr std::size_t kMaxQueuedEntryBytes = 128u << 20;
/// Maximum number of nodes from the history that are polled in addition to the seeds.
inline constexpr std::size_t kMaxRestoredSeeds = 64;
/// The nodes that an active finding blames are polled at this interval, at most
/// kMaxCulpritPolls at a time, so that the finding's evidence does not become stale.
inline constexpr base::Duration kCulpritPollInterval = std::chrono::seconds(60);
inline constexpr std::size_t kMaxCulpritPolls = 16;
/// Time between two reverse probes in Observe mode, after the first measurements.
inline constexpr base::Duration kSteadyReverseProbeSpacing = std::chrono::seconds(2);
/// Serf's push/pull state lists failed members by name only, so their addresses are requested from
/// Serf agents. These are the maximum numbers of pending queries and of agents whose state is
/// searched for one name.
inline constexpr std::size_t kMaxLookups = 1024;
inline constexpr std::size_t kMaxLookupAgents = 8;
/// Maximum number of hosts outside the seeds' subnets that are polled without explicit permission
/// (the size of a /24).
inline constexpr std::size_t kMaxOutOfSubnetHosts = 256;
/// Initial retry delay for an unresponsive seed. It doubles up to kSeedBackoffMax.
inline constexpr base::Duration kSeedBackoffMin = std::chrono::seconds(1);
inline constexpr base::Duration kSeedBackoffMax = std::chrono::seconds(4);
/// Before joining, the session fetches a member list to detect which application (such as Serf) the
/// cluster runs. This is the time that a responding seed has to return that list.
inline constexpr base::Duration kPreJoinPollTimeout = std::chrono::seconds(2);
/// Time after which a JoinCommand fails if no seed has returned a member list or an error.
inline constexpr base::Duration kJoinCommandTimeout = std::chrono::seconds(6);
/// Retry delay while the seeds refuse the poller, for example its key. They log each request.
inline constexpr base::Duration kRefusedSeedBackoff = std::chrono::seconds(30);
/// Maximum age of a seed's member list when the local node dials that seed.
inline constexpr base::Duration kSeedPollValidity = std::chrono::seconds(1);
/// Time to wait for a better seed if a list has only a few former members. It covers the longest
/// pause between two SYN retransmissions of a poll that began during an outage.
inline constexpr base::Duration kBetterSeedTimeout = std::chrono::seconds(5);
/// Interval at which a join that waits for consent repeats the checks whose result can change.
inline constexpr base::Duration kRiskRecheckInterval = std::chrono::seconds(5);
/// A local node without peers starts over if only nodes of another cluster respond for this long,
/// as after a restart of all nodes under new names.
inline constexpr base::Duration kClusterReplacedTime = std::chrono::seconds(8);
/// The session ticks every second, so a longer gap than this means that this host was suspended or
/// the process was stopped.
inline constexpr base::Duration kSuspendGap = std::chrono::seconds(10);
/// Number of current and former nodes by which the local node recognizes its cluster.
inline constexpr std::size_t kMaxKnownNodes = 131'072;
/// The local node counts as isolated if it has several peers and receives nothing from them for
/// this long.
inline constexpr base::Duration kIsolationTimeout = std::chrono::seconds(8);
/// A reverse probe is a ping that a member sends to this host at Swimscope's request, to test
/// inbound UDP. kInboundCheckTimeout is how long the local node waits for one before a join.
/// kReverseProbeInterval is the interval at which each member is asked to send one.
inline constexpr base::Duration kInboundCheckTimeout = std::chrono::seconds(5);
inline constexpr base::Duration kReverseProbeInterval = std::chrono::seconds(1);
/// Initial delay between a join and the poll that checks whether peers list the local node. The
/// delay doubles until a peer lists the node.
inline constexpr base::Duration kListingPollDelay = std::chrono::milliseconds(700);
/// Time for which a peer must survive the first join of an unknown program. See JoinTrial.
inline constexpr base::Duration kTrialTime = std::chrono::seconds(1);
/// Time after a join in which a peer's closed port may be a crash that the join has caused.
inline constexpr base::Duration kJoinCrashWindow = std::chrono::seconds(10);
/// A peer is watched for such a crash if it has responded at most this long before the join.
inline constexpr base::Duration kWatchedPeerAge = std::chrono::seconds(8);
/// Maximum number of peers that are watched for such a crash, and that are polled for it at a time.
inline constexpr std::size_t kMaxWatchedPeers = 64;
inline constexpr std::size_t kMaxCrashPolls = 3;
/// Delay between a join and the first of those polls.
inline constexpr base::Duration kFirstCrashPollDelay = std::chrono::milliseconds(100);
/// Time for which a closed port may still turn out to be a graceful leave.
inline constexpr base::Duration kCrashEvaluationDelay = std::chrono::milliseconds(500);
/// Time to wait for a peer to acknowledge the leave.
inline constexpr base::Duration kLeaveAckTimeout = std::chrono::seconds(2);
/// Maximum number of last known live peers. They serve as additional seeds when the local node is
/// alone.
inline constexpr std::size_t kMaxLastKnownPeers = 16;
/// Assumed maximum number of nodes on one host. If the local node has more live peers than this,
/// some must be remote, so their addresses need not be checked.
inline constexpr std::size_t kMaxColocatedNodes = 8;
/// Maximum number of seeds that are diagnosed when no seed responds. Diagnosing more seeds would
/// add no information.
inline constexpr std::size_t kMaxSeedsChecked = 8;
/// If the engine thread has not read a UDP packet within this time, a helper thread
/// (FallbackPingResponder) reads the packet and acks pings, so that peers do not suspect the busy
/// node.
inline constexpr std::chrono::milliseconds kEngineStallThreshold{50};
/// Largest cluster that counts as small. The engine thread can process a member list of this size
/// in less than kEngineStallThreshold.
inline constexpr std::size_t kSmallCluster = 256;
/// A helper thread acks pings while the engine thread is busy. If the engine thread stalls for
/// longer than this, it is considered hung and the helper stops answering.
inline constexpr base::Duration kMaxFallbackTime = std::chrono::seconds(30);
/// While the engine thread is busy, a helper thread reads UDP packets and queues them for it. This
/// is the maximum size of that queue in bytes. Further packets are dropped.
inline constexpr std::size_t kMaxFallbackBytes = 4u << 20;
/// Maximum duration of a graceful shutdown, regardless of the peers. The engine thread never
/// blocks, because DNS lookups are asynchronous.
inline constexpr base::Duration kExitTimeout = std::chrono::seconds(6);
/// Time allowed after a leave for TCP connections to flush their remaining data.
inline constexpr base::Duration kExitDrain = std::chrono::seconds(2);
inline constexpr base::Duration kExitPoll = std::chrono::milliseconds(10);

/// The ports that the demo cluster tries before ephemeral ones. They avoid memberlist's default
/// port and the ephemeral range. The example programs contain the first one.
inline constexpr std::uint16_t kFirstDemoPort = 17946;
inline constexpr int kDemoPortCount = 100;
/// Maximum time for the nodes of the demo cluster to join each other.
inline constexpr base::Duration kDemoStartTimeout = std::chrono::seconds(5);
/// Number of members outside the demo cluster to which a demo node sends echoes.
inline constexpr std::size_t kMaxDemoGuests = 32;
/// A demo node ignores a larger application state.
inline constexpr std::size_t kMaxDemoStateBytes = 4096;
/// Maximum memory of the packets between other nodes that wait for the session. It leaves room
/// beside a message of the maximum size.
inline constexpr std::size_t kMaxPeerTrafficBytes = 32u << 20;
/// The kernel passes packets to tcpdump up to a second late. A capture that is stopped waits at
/// most this long for them.
inline constexpr base::Duration kCaptureDrainTime = std::chrono::milliseconds(2500);
/// Interval at which a session takes those packets.
inline constexpr base::Duration kPeerTrafficInterval = std::chrono::milliseconds(100);
/// Time for which a capture can still deliver the packets of a closed socket.
inline constexpr base::Duration kOwnSocketRetention = std::chrono::seconds(15);
/// Number of unanswered link tests whose captured packets a session labels as measurements.
inline constexpr std::size_t kMaxCapturedLinkTests = 1024;
/// Number of raw broadcasts that the demo cluster recognizes as already relayed.
inline constexpr std::size_t kMaxDemoBroadcasts = 4096;
/// Limits of FaultInjector. Peers time out long before their connection is the oldest of this many.
inline constexpr std::size_t kMaxFrozenStreams = 48;
inline constexpr std::size_t kMaxFrozenStreamBytes = 65'536;
inline constexpr std::size_t kMaxDelayedPackets = 1024;

/// Number of recent messages that PacketTagger links to their packets.
inline constexpr std::size_t kMaxTaggedMessages = 1024;

/// Limits of RecipientTracker. The time exceeds the longest timeout of a query.
inline constexpr std::size_t kMaxTrackedMessages = 64;
/// Number of different payloads after which a session can forget that it has seen one.
inline constexpr std::size_t kMinRememberedPayloads = 16'384;
inline constexpr base::Duration kMaxTrackingTime = std::chrono::minutes(6);
inline constexpr base::Duration kRecipientUpdateInterval = std::chrono::milliseconds(200);
/// Time for which a message is tracked after its last send. Gossip adds its retransmission rounds.
inline constexpr base::Duration kMinSpreadTime = std::chrono::seconds(2);
/// Maximum number of polls for one user event, and the time that the rate limit may delay them.
inline constexpr std::size_t kMaxRecipientChecks = 20;
inline constexpr base::Duration kRecipientCheckTimeout = std::chrono::seconds(60);

}  // namespace swimscope::session
