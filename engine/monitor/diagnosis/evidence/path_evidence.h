#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/state/path_tracker.h"

namespace swimscope::diagnosis {

/// The recent ping series of one node, and those of the reference nodes in the same period.
struct PathStatistics {
    LossCount loss;
    LossCount referenceLoss;
    /// The indirect probes from the node to running peers that returned an ack or a nack.
    LossCount peerLoss;
    base::Duration rtt{};
    base::Duration referenceRtt{};
    std::size_t stallCount = 0;
    base::Duration longestStall{};
    /// The start of the earliest stall that `stallCount` includes.
    base::Instant firstStallAt = base::Instant::max();
};

/// The measurements behind the facts about the paths between this host and the nodes.
struct PathEvidence {
    /// By node name. Has an entry for each node with one of the facts PathClean, PathLossy,
    /// PathSlow and AcksInBursts.
    std::map<std::string, PathStatistics, std::less<>> statistics;
    /// The sums over the reference nodes. Set with AllPathsLossy.
    LossCount loss;
    LossCount peerLoss;
    /// When a ping to a reference node was last lost. Set with AllPathsLossy.
    base::Instant lastLossAt{};
    /// The largest IP packet in bytes that reaches each node with a size limit.
    std::map<std::string, std::size_t, std::less<>> maxPacketSizes;
    /// The nodes behind AllPathsLossy, SendsForbidden, NoNodeResponds and UdpUnavailable.
    std::vector<std::string> lossyNodes;
    std::vector<std::string> forbiddenNodes;
    std::vector<std::string> silentNodes;
    std::vector<std::string> tcpOnlyNodes;
    /// The pods behind EnginePodIsolated.
    std::vector<std::string> silentPods;
    /// When any node last responded. Set with NoNodeResponds.
    base::Instant lastResponseAt{};
};

}  // namespace swimscope::diagnosis
