#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

#include "engine/base/time.h"

/// Limits and times of this floor.
namespace swimscope::session {

inline constexpr std::size_t kMaxNodeName = 255;
/// A key file that is longer holds something else.
inline constexpr std::size_t kMaxKeyFile = 65536;
/// Of a lab's script or saved run.
inline constexpr std::size_t kMaxScriptFile = 16u << 20;
/// Of what somebody typed, repeated in a sentence.
inline constexpr std::size_t kMaxQuotedLength = 80;
inline constexpr std::size_t kMaxDemoNodes = 200;
/// Reports that may wait for a reader before samples merge and go.
inline constexpr std::size_t kEventQueueCapacity = 65536;
/// Payloads and tables that may wait for a reader; a payload beyond half of it is cut.
inline constexpr std::size_t kEventQueueBytes = 128u << 20;

/// Members that come within this are told together, so many of them as one report.
inline constexpr base::Duration kJoinBatchWindow = std::chrono::milliseconds(50);
inline constexpr std::size_t kMinJoinBatch = 16;

/// A push/pull state above this share of what an encrypted stream may carry is worth a warning.
inline constexpr std::size_t kStateWarnPercent = 60;

/// News of a watcher that come together are judged together.
inline constexpr base::Duration kEvaluateDelay = std::chrono::milliseconds(50);
/// Of a large cluster that takes long, and our node has pings to answer: the pause is so many times
/// as long as the last judgement took, but never longer than the maximum.
inline constexpr int kEvaluateDelayFactor = 400;
inline constexpr base::Duration kMaxEvaluateDelay = std::chrono::seconds(5);
inline constexpr base::Duration kTickInterval = std::chrono::seconds(1);
/// A member's tick comes so much earlier than its probe, whose round trip it would lengthen.
inline constexpr base::Duration kTickBeforeProbe = std::chrono::microseconds(20);
/// Between two judgements of a healthy cluster of which nothing new is heard, and between two looks
/// of a member that rests; so many reports of routine wait for the next of these.
inline constexpr base::Duration kHealthyInterval = std::chrono::seconds(5);
inline constexpr std::size_t kMaxDeferredEvents = 64;
/// A member hands its own table to the record of the cluster this often when nothing changes in it.
inline constexpr base::Duration kLocalViewInterval = std::chrono::seconds(5);
/// When something does, the pause is so long for each row, and no longer than that.
inline constexpr base::Duration kLocalViewDelayPerRow = std::chrono::microseconds(200);
/// Between two times that the members of a cluster are written to their file, and what is read of
/// such a file.
inline constexpr base::Duration kSaveInterval = std::chrono::seconds(30);
inline constexpr std::size_t kMaxStateFile = 8u << 20;
/// Members known from an earlier start that are asked like seeds.
inline constexpr std::size_t kMaxRestoredSeeds = 64;
/// Members without an address that agents are asked about, and how long until the next agent is.
inline constexpr std::size_t kMaxLookups = 64;
inline constexpr base::Duration kLookupRetry = std::chrono::seconds(10);
/// Links are measured by themselves no more often than this, and in no larger cluster.
inline constexpr base::Duration kAutoMeasureInterval = std::chrono::seconds(30);
inline constexpr std::size_t kMaxAutoMeasureNodes = 60;
/// Hosts outside of the seeds' networks that are asked without permission: as many as a /24 holds.
inline constexpr std::size_t kMaxOutOfSubnetHosts = 256;
/// A seed that does not answer is asked again after this, doubling up to the maximum.
inline constexpr base::Duration kSeedBackoffMin = std::chrono::seconds(1);
inline constexpr base::Duration kSeedBackoffMax = std::chrono::seconds(4);
/// A member first reads what the cluster speaks, for so long at most.
inline constexpr base::Duration kPreJoinPollTimeout = std::chrono::seconds(2);
/// Whoever hears none of several others for so long is cut off from them.
inline constexpr base::Duration kIsolationTimeout = std::chrono::seconds(8);
/// Members are given so long to ping a computer that wants to join, and each is asked this often.
inline constexpr base::Duration kInboundCheckTimeout = std::chrono::seconds(5);
inline constexpr base::Duration kReverseProbeInterval = std::chrono::seconds(1);
/// Others who were alive when we last had company, asked like seeds when we are alone.
inline constexpr std::size_t kMaxLastKnown = 16;
/// Nodes of this computer's that ended unheard, remembered from one start to the next.
inline constexpr std::size_t kMaxUnackedLeaves = 64;
/// Members on one computer: among more than that there are others for certain.
inline constexpr std::size_t kMaxColocatedNodes = 8;
/// A node that has moved comes back under its old address for so long at most before it leaves.
inline constexpr base::Duration kReviveTimeout = std::chrono::seconds(10);
/// Seeds that are examined when none answers; more tell nothing new about a cluster.
inline constexpr std::size_t kMaxSeedsChecked = 8;
/// Datagrams that the engine thread has left alone for so long are taken by its stand-in.
inline constexpr std::chrono::milliseconds kEngineStallThreshold{50};
/// Nothing that follows from a table of so many members keeps the engine thread for that long.
inline constexpr std::size_t kSmallCluster = 256;
/// An engine thread that takes nothing for longer hangs, and nobody answers for it any more.
inline constexpr base::Duration kMaxFallbackTime = std::chrono::seconds(30);
/// Datagrams that wait for the engine thread behind its stand-in; those beyond are lost.
inline constexpr std::size_t kMaxFallbackBytes = 4u << 20;
/// A polite exit takes no longer than this, whatever the others do. Nothing on the engine thread
/// blocks: names are looked up on threads that nobody waits for.
inline constexpr base::Duration kExitTimeout = std::chrono::seconds(6);
/// After leaving, streams get this long to hand over their last bytes.
inline constexpr base::Duration kExitDrain = std::chrono::seconds(2);
inline constexpr base::Duration kExitPoll = std::chrono::milliseconds(10);

/// The engine thread of a lab looks at its commands at least this often.
inline constexpr base::Duration kLabSlice = std::chrono::milliseconds(8);
/// What runs beside the lab's own run gets so much of the engine thread after each slice of that.
inline constexpr base::Duration kBackgroundSlice = std::chrono::milliseconds(4);
/// Events of it between two looks at the clock: each may mean opening several datagrams.
inline constexpr std::uint64_t kBackgroundBudget = 16;
/// Between two pictures of it.
inline constexpr base::Duration kBackgroundInterval = std::chrono::milliseconds(100);
/// Events between two looks at the clock.
inline constexpr std::uint64_t kLabBudget = 64;
/// Between two pictures of a lab, and between two that nobody asked for while a place is sought.
inline constexpr base::Duration kFrameInterval = std::chrono::milliseconds(16);
/// A picture is not made again before so many times the time that it took.
inline constexpr int kFrameDelayFactor = 4;
/// Steps of one command.
inline constexpr std::uint32_t kMaxSteps = 1'000'000;
/// Messages in the air and beliefs that one picture shows.
inline constexpr std::size_t kMaxFrameMessages = 20'000;
inline constexpr std::size_t kMaxFrameStates = 200'000;
/// Nodes of a lab that go on contradicting each other for longer have not only news on its way.
inline constexpr base::Duration kLabPropagationTime = std::chrono::seconds(5);
/// Explained steps that a picture shows.
inline constexpr std::size_t kMaxFrameSteps = 100;
inline constexpr std::size_t kMaxMessageParts = 256;
inline constexpr std::size_t kMaxFrameProblems = 100;
/// Nodes of one lab.
inline constexpr std::size_t kMaxLabNodes = 10'000;

/// Nodes of one live lab: all of them on one thread, each with sockets of its own.
inline constexpr std::size_t kMaxLiveNodes = 60;
inline constexpr std::size_t kDefaultLiveNodes = 10;
/// Where the nodes of a live lab listen on loopback: the first free ports from here on, out of the
/// way of memberlist's own and of those that kernels give away. In a network they begin with
/// memberlist's own, which others take where no port is given.
inline constexpr std::uint16_t kLivePort = 17946;
inline constexpr int kLivePortTries = 2000;
/// Programs from outside that a live lab draws.
inline constexpr std::size_t kMaxExternalNodes = 200;
/// Their tables are read this often. Whoever has not answered for so long is asked no more often
/// than that, and its last table no longer counts.
inline constexpr base::Duration kExternalPollInterval = std::chrono::seconds(2);
inline constexpr base::Duration kExternalTimeout = std::chrono::seconds(10);
/// Whether they reach each other is asked again when another one has come, or after this.
inline constexpr base::Duration kExternalMeasureInterval = std::chrono::minutes(1);
/// So long a message is drawn in a live lab when it takes less.
inline constexpr base::Duration kMinDisplayTime = std::chrono::milliseconds(150);
inline constexpr std::size_t kMaxLiveMessages = 4096;

}  // namespace swimscope::session
