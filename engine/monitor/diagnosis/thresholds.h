#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

#include "engine/common/base/time.h"

/// The thresholds of the diagnosis. Each comment gives the meaning of a value and its source.
/// Limits on memory are in limits.h.
namespace swimscope::diagnosis {

// Polls and member views

// The path between this host and a node

/// A node's polls keep failing after this many failures over this time. TCP retransmits a lost
/// segment several times in that period.
inline constexpr std::uint32_t kMinFetchFailures = 2;
inline constexpr base::Duration kMinFetchFailureTime = std::chrono::seconds(5);
/// After this many connection timeouts in a row, a node that accepted connections is unreachable.
/// The accept queue of a hung process can cause fewer timeouts.
inline constexpr std::uint32_t kMaxDialTimeouts = 3;
/// Number of TCP pings that show a running listener. A process that resumes acks one queued ping.
inline constexpr std::uint32_t kMinTcpAcks = 2;
/// A node that returned its member list within this time is responding, even if pings are lost.
/// This is memberlist's push/pull interval.
inline constexpr base::Duration kFetchValidity = std::chrono::seconds(30);
/// A node that responds only at a new address for this long, two push/pull intervals, has moved.
inline constexpr base::Duration kAddressMoveTime = std::chrono::seconds(60);

/// Time from a ping until the poller reports its loss, including one retry.
inline constexpr base::Duration kLostPingDelay = std::chrono::seconds(2);
/// Consecutive lost pings that trigger a poll. At 30% loss, such a run has a probability of 9%.
inline constexpr std::uint32_t kLossesBeforePoll = 2;
/// Consecutive lost pings after which the node counts as silent (3% at 30% loss).
inline constexpr std::uint32_t kSilentPings = 3;
/// Consecutive lost pings that count as downtime instead of packet loss (0.01% at 30% loss).
inline constexpr std::uint32_t kAbsenceRunLength = 8;
/// The highest fraction of routine round trips that a healthy network is expected to lose.
inline constexpr double kNormalLoss = 0.04;
/// Minimum number of routine pings for a loss rate with a resolution of 3%.
inline constexpr std::uint32_t kMinPingsForLoss = 32;
/// Lifetime of the statistics of routine pings. One round takes minutes in a large cluster.
inline constexpr base::Duration kPingStatsTtl = std::chrono::minutes(10);

/// If several nodes are pinged and none responds for this long, two ping timeouts, this host has an
/// outage. A node that responds within the recovery time, two poll intervals, was not down itself.
inline constexpr base::Duration kMinLocalOutage = std::chrono::seconds(2);
inline constexpr base::Duration kOutageRecoveryTime = std::chrono::seconds(10);
/// The connection is lost if this many nodes fail a poll and no node responds for this long, which
/// is three poll intervals.
inline constexpr std::size_t kOutageSampleSize = 5;
inline constexpr base::Duration kMinOutageSilence = std::chrono::seconds(15);

/// Number of nodes with which a node is compared. Two faulty nodes are still a minority.
inline constexpr std::size_t kReferenceNodes = 5;
/// A lost or late ping requests a series for this long, which exceeds the session's backoff.
inline constexpr base::Duration kSeriesRequestTime = std::chrono::seconds(25);
/// Time after a node's last ack in which two series can test its silence. Without a result, for
/// example because UDP is no longer used, the reports of its peers decide.
inline constexpr base::Duration kSilenceTestTime = std::chrono::seconds(30);
/// Lifetimes of the latest series and of padded pings: twice the session's repetition interval.
inline constexpr base::Duration kSeriesLifetime = std::chrono::seconds(50);
inline constexpr base::Duration kPaddedPingsLifetime = std::chrono::seconds(70);
/// Series that start within this time, half a series, cover the same period.
inline constexpr base::Duration kSeriesStartSkew = std::chrono::seconds(4);
/// This many consecutive lost pings in a series, 2 seconds, are an outage instead of packet loss.
inline constexpr std::size_t kOutageRunLength = 6;
/// A series is tested against the loss of the reference nodes, but at least against this loss and
/// at most against kNormalLoss.
inline constexpr double kMinBackgroundLoss = 0.01;
/// A path with more than one lost ping per series is tested further. It counts as clean with up to
/// three, unless that loss is significant.
inline constexpr double kMaxUntestedLoss = 0.05;
inline constexpr double kMaxCleanLoss = 0.1;
/// Natural logarithm of the likelihood ratio for a significant loss (p < 0.00001). A network with
/// normal loss causes about 100 series per node and hour.
inline constexpr double kLossLogLikelihood = 9;
/// Minimum number of separate runs of lost pings. Fewer runs are single events, such as restarts.
inline constexpr std::size_t kMinLossRuns = 3;
/// Standard deviations for a significant difference in loss (one-sided p < 0.001), and for
/// significantly less loss between peers than from this host (p < 0.01).
inline constexpr double kLossZScore = 3.2;
inline constexpr double kPeerLossZScore = 2.4;
/// The loss or RTT of a faulty node is more than this multiple of the reference value.
inline constexpr int kOutlierFactor = 2;
/// Loss affects all paths if more than this share of the reference nodes has it, such as 4 of 5.
inline constexpr double kLossyNodeShare = 0.7;
/// Loss between peers is similar to the loss from this host from this share. It allows for a fault
/// that affects one direction between the peers and both directions from this host.
inline constexpr double kSimilarLossShare = 0.4;
/// More unresponsive nodes than this probably have a common cause and share one finding.
inline constexpr std::size_t kMaxSeparateSymptoms = 3;

/// ProbeTimeout of memberlist's LAN profile, used until a probe timeout has been measured.
inline constexpr base::Duration kDefaultProbeTimeout = std::chrono::milliseconds(500);
/// A shorter RTT is never late, because scheduling delays on a busy host reach this value.
inline constexpr base::Duration kMinLateRtt = std::chrono::milliseconds(100);
/// The shortest stall. It exceeds the default probe timeout and delays three pings of a series.
inline constexpr base::Duration kMinStall = std::chrono::milliseconds(700);
/// Acks within this time form a burst. It is shorter than the interval of a series.
inline constexpr base::Duration kBurstWindow = std::chrono::milliseconds(150);
/// A node stalls if this many stalls occur within the window, the last within the lifetime. Series
/// cover less than half of the time, so they miss most stalls.
inline constexpr std::size_t kMinStalls = 2;
inline constexpr base::Duration kStallWindow = std::chrono::minutes(3);
inline constexpr base::Duration kStallLifetime = std::chrono::seconds(75);

// Connectivity between nodes

/// Nodes that are marked dead within this window may have a common cause. It covers the longest
/// suspicion timeout of memberlist's LAN profile in a cluster of 100 nodes.
inline constexpr base::Duration kJointFailureWindow = std::chrono::seconds(60);
/// Consecutive failed probes, counted over both directions, after which a link counts as part of a
/// failed row or block. A single link needs up to three more, because no other link confirms it.
inline constexpr std::uint32_t kMinLinkFailures = 2;
/// Minimum number of failed links between groups. Two groups of two nodes have four.
inline constexpr std::size_t kMinBlockLinks = 4;
/// Groups may contain one failed link for this many failed links between them.
inline constexpr std::size_t kBlockToleranceRatio = 5;
/// Minimum number of links for a finding about a node instead of its links.
inline constexpr std::size_t kMinRowLinks = 3;
/// Time for the poller to scan the links of the two nodes after the first failure.
inline constexpr base::Duration kLinkScanTime = std::chrono::seconds(4);
/// Time within which the poller retests a failed link (4 s), plus a WAN probe timeout.
inline constexpr base::Duration kLinkRetestTime = std::chrono::seconds(7);
/// A failure expires without a retest. The poller needs 26 s to retest its maximum of failed links.
inline constexpr base::Duration kLinkFailureLifetime = std::chrono::seconds(40);
/// A success rules out a fault of the node's links for this long. The scan is then repeated.
inline constexpr base::Duration kLinkSuccessLifetime = std::chrono::seconds(20);
/// Results are kept for one rotation over the links of 40 nodes.
inline constexpr base::Duration kLinkRetention = std::chrono::minutes(30);
/// Failures that begin within this time belong to one incident. A scan of 20 nodes takes 15 s.
inline constexpr base::Duration kLinkOnsetWindow = std::chrono::seconds(30);
/// After one of a node's links has recovered, its other failures may be packet loss or about to
/// end. They are not reported for this time, which spans several retests.
inline constexpr base::Duration kLinkRecoveryTime = std::chrono::seconds(20);
/// Brief failures within this window add up to packet loss between a node and its peers. It spans
/// about 20 samples of each node in a cluster of eight.
inline constexpr base::Duration kPeerLossWindow = std::chrono::seconds(90);
/// Upper bound of the probability that random loss fits some division into two groups. Two groups
/// of three nodes need loss on eight of their nine links.
inline constexpr double kMaxGroupLossChance = 0.1;
/// Time after which a node without connectivity suspects a peer: two probe intervals of
/// memberlist's WAN profile.
inline constexpr base::Duration kSuspicionDelay = std::chrono::seconds(10);
/// Time for which a partition still causes suspicions and stale entries after it has ended: two
/// push/pull intervals of memberlist's LAN profile.
inline constexpr base::Duration kSeparationEcho = std::chrono::seconds(60);
/// The suspicions that one node raises are reported together from this many live peers.
inline constexpr std::size_t kMinFalseSuspicionTargets = 3;
/// A suspicion that is no longer gossiped expires after this time. It is the longest suspicion
/// timeout in a LAN cluster of 10,000 nodes.
inline constexpr base::Duration kMaxSuspicionAge = std::chrono::seconds(96);
/// Tolerance for matching a suspicion to a node's outage. Two events observed within this interval
/// may have happened in either order.
inline constexpr base::Duration kOrderingTolerance = std::chrono::seconds(20);
/// Time within which the gossip about a suspicion follows its appearance in a member list.
inline constexpr base::Duration kGossipDelay = std::chrono::seconds(4);
/// Minimum numbers of false suspicions and of suspected nodes within the window for cluster-wide
/// mutual suspicion. Fewer suspicions can occur by chance.
inline constexpr std::size_t kMinMutualSuspicions = 8;
inline constexpr std::size_t kMinMutualTargets = 3;
inline constexpr base::Duration kMutualWindow = std::chrono::minutes(2);
/// Two groups of member views count as partitioned if at most one in this many entries for the
/// other group is alive. Nodes detect a partition at different times.
inline constexpr std::size_t kAliveToleranceRatio = 10;

// Life cycle

/// Time between a leave and the exit of the process. Consul's default leave_drain_time is 5 s, and
/// its leave propagation delay is 3 s.
inline constexpr base::Duration kLeaveGraceTime = std::chrono::seconds(10);
/// Time after a port closes in which a supervisor restarts the process or a leave reaches the
/// member views: two poll intervals.
inline constexpr base::Duration kExitGraceTime = std::chrono::seconds(10);
/// A response shows for this long that the process is running: three poll intervals.
inline constexpr base::Duration kResponseValidity = std::chrono::seconds(15);
/// A host that acked a ping while its polls were failing may be behind a saturated link, and counts
/// as down only after this much silence. It spans about five ping series.
inline constexpr base::Duration kCongestedSilenceTime = std::chrono::minutes(2);
/// Time after a restart until all member views show the node alive: three poll intervals.
inline constexpr base::Duration kRejoinTime = std::chrono::seconds(15);
/// Restarts within this window belong to one crash loop. Kubernetes resets its
/// restart backoff after the same time.
inline constexpr base::Duration kRestartWindow = std::chrono::minutes(10);
/// The longest pause between two exits of a crash loop. Chosen to exceed typical
/// readiness delays.
inline constexpr base::Duration kMaxRestartPause = std::chrono::seconds(90);
/// Number of crashes at one address that make a crash loop. Two can be a failed start and a retry.
inline constexpr std::size_t kCrashLoopExits = 3;
/// A new node at another address replaces a node that went down if it joined in this period around
/// the failure. Rollouts may start the new node first, and autoscalers need time to boot a host.
inline constexpr base::Duration kReplacementLeadTime = std::chrono::seconds(30);
inline constexpr base::Duration kReplacementDelay = std::chrono::minutes(3);
/// Minimum number of such replacements. A single join near a failure can be a coincidence.
inline constexpr std::size_t kMinReplacements = 2;
/// A node is flapping after this many recoveries within kFlapWindow, and until kFlapExpiry after
/// the last one. Healthy Serf clusters showed no recoveries in the interoperability tests.
inline constexpr std::int64_t kFlapThreshold = 3;
inline constexpr base::Duration kFlapWindow = std::chrono::minutes(10);
inline constexpr base::Duration kFlapExpiry = std::chrono::seconds(90);
/// Recoveries within this time are one event, seen in several member views of one poll round.
inline constexpr base::Duration kRecoveryMergeWindow = std::chrono::seconds(8);

// Names and addresses

/// Time for which the names that responded at an address, and gossiped addresses, remain evidence.
/// Chosen to span several polls of a rotating sample.
inline constexpr base::Duration kAddressEvidenceTime = std::chrono::minutes(2);
/// A name conflict is reported for this long after the last response of either process: two poll
/// intervals. kSporadicSampleTime bridges longer gaps.
inline constexpr base::Duration kNameConflictTime = std::chrono::seconds(10);
/// A process needs at least this long to exit and respond at another address.
inline constexpr base::Duration kMinMoveTime = std::chrono::seconds(1);
/// Time within which peers mark a node dead after a new node has taken its address. It exceeds the
/// maximum suspicion timeout of a small cluster with LAN timing (protocol.md 5.3).
inline constexpr base::Duration kAddressHandoverTime = std::chrono::seconds(60);
/// Number of consecutive reverse probes with the same mismatch. One can cross a restart.
inline constexpr std::size_t kMinSourceMismatches = 2;
/// Nodes that appear within this time of each other joined together: two poll intervals.
inline constexpr base::Duration kJointJoinWindow = std::chrono::seconds(10);
/// A merge is reported for this long. Chosen so that an operator who is alerted still sees it.
inline constexpr base::Duration kMergeReportTime = std::chrono::hours(1);
/// A new process sends at most kNewProcessPings pings before Swimscope lists it, and then at most
/// kMaxPingsPerSecond. LAN timing has one probe per second, and indirect probes add to that.
inline constexpr double kNewProcessPings = 15;
inline constexpr double kMaxPingsPerSecond = 2;

// Configuration and endpoint checks

/// Fewest nodes among which a setting can have a majority, and the share that forms one. Both are
/// chosen so that one node differs from at least two others.
inline constexpr std::size_t kMinSettingGroup = 3;
inline constexpr double kSettingMajority = 2.0 / 3;
/// Upper bounds of the probe timeouts of the local and LAN profiles. memberlist's defaults are 200
/// ms, 500 ms and 3 s (protocol.md 5.1), and a measurement includes the nack's transit time.
inline constexpr base::Duration kMaxLocalProbeTimeout = std::chrono::milliseconds(400);
inline constexpr base::Duration kMaxLanProbeTimeout = std::chrono::milliseconds(1800);

// Applications

/// Number of members with the latest status times whose Serf status is looked up. A leave intent
/// has a later time than all joins before it, and each lookup advances an agent's query clock.
inline constexpr std::size_t kStatusLookupCount = 8;
/// Time for which a status lookup is requested, which allows one repetition.
inline constexpr base::Duration kStatusLookupTime = std::chrono::seconds(4);
/// Time for which a node keeps running after its leave intent: Serf's broadcast timeout.
inline constexpr base::Duration kGracefulLeaveDuration = std::chrono::seconds(5);
/// Time for a record to reach all copies of a state: 25 gossip intervals of 200 ms.
inline constexpr base::Duration kRecordPropagationTime = std::chrono::seconds(5);
/// Time after which a node must have received an update by gossip: ten rounds with WAN timing.
inline constexpr base::Duration kLateUpdateTime = std::chrono::seconds(5);
/// A node handles no gossip if this many updates reached it late within the window. Gossip misses
/// a healthy node only rarely.
inline constexpr std::size_t kMinLateUpdates = 3;
inline constexpr base::Duration kLateUpdateWindow = std::chrono::minutes(5);

// Coverage

/// Time after the first response for which the UDP and link checks are pending, unless they finish
/// earlier. It leaves a one-shot `status` time to report within its limit of 15 seconds.
inline constexpr base::Duration kCheckDuration = std::chrono::seconds(10);

// Findings

/// Duration of one poll round: the five-second interval plus the round itself.
inline constexpr base::Duration kPollRoundTime = std::chrono::seconds(7);
/// Time within which sporadic evidence, such as lost packets, recurs if its cause persists. It
/// bridges one ping series that is clean by chance.
inline constexpr base::Duration kSporadicSampleTime = std::chrono::seconds(30);
/// Equal faults that begin within this time form one incident: three poll intervals.
inline constexpr base::Duration kGroupingWindow = std::chrono::seconds(15);
/// Time to fire for a symptom: three poll intervals, in which most symptoms pass or get a cause.
inline constexpr base::Duration kSymptomFireTime = std::chrono::seconds(15);
/// Time to fire for a rule that counts suspicions. A node that returns spreads its old suspicions
/// until its next push/pull.
inline constexpr base::Duration kAfterEffectTime = std::chrono::seconds(30);
/// Time in which a session finds the faults that are already present: the limit of a single run.
inline constexpr base::Duration kFirstResultsTime = std::chrono::seconds(15);
/// Time without symptoms after which a fault is over: one poll interval.
inline constexpr base::Duration kSettleTime = std::chrono::seconds(5);
/// A symptom that lasts this long does not pass by itself: four push/pull intervals of memberlist's
/// LAN profile.
inline constexpr base::Duration kMaxConvergenceTime = std::chrono::minutes(2);
/// Findings about a node that are at most this far apart form one incident. It is the longest
/// restart backoff of Kubernetes.
inline constexpr base::Duration kIncidentGap = std::chrono::minutes(5);
/// Time for which lost or late pings alone are pending: three ping series, which can locate them.
inline constexpr base::Duration kPathTestTime = std::chrono::seconds(20);
/// Trouble is widespread if it affects a third of the nodes, or this many. More findings would not
/// fit on one screen.
inline constexpr std::size_t kWidespreadNodeCount = 12;
/// Time in which the samples reveal a fault that no member list shows, plus the time for each node
/// in the rotation of the polls. In the diagnosis study, 95% of all causes are found within a
/// minute.
inline constexpr base::Duration kSamplingTime = std::chrono::minutes(2);
inline constexpr base::Duration kSamplingTimePerNode = std::chrono::seconds(5);
/// A finding about a whole group probes only this many of its nodes, which represent the others.
inline constexpr std::size_t kMaxProbedCulprits = 2;
/// A tag or subnet describes a group of nodes if both differ in at most one node out of this many.
inline constexpr std::size_t kTraitToleranceRatio = 4;
/// Times from a history are clamped to this age, so that arithmetic on them cannot overflow.
inline constexpr base::Duration kMaxHistoryAge = std::chrono::years(10);

}  // namespace swimscope::diagnosis
