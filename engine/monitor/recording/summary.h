#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/status/change.h"
#include "engine/monitor/diagnosis/status/finding.h"
#include "engine/monitor/diagnosis/status/verdict.h"
#include "engine/node/app_protocols/event.h"

/// The contents of a recording's summary tables. They describe a cluster over time without a
/// replay. Stored times are whole milliseconds and never decrease within a recording.
namespace swimscope::recording {

/// A closed interval of wall-clock time.
struct TimeRange {
    base::WallTime from{};
    base::WallTime until{};

    base::Duration length() const { return until - from; }
    bool contains(base::WallTime time) const { return from <= time && time <= until; }
    bool operator==(const TimeRange&) const = default;
};

using diagnosis::MemberState;

struct StateInterval {
    TimeRange time;
    MemberState state = MemberState::Alive;

    bool operator==(const StateInterval&) const = default;
};

/// The history of one node. The address and tags are the last ones recorded.
struct NodeLane {
    std::string name;
    std::string address;
    app_protocols::Tags tags;
    /// Sorted and not overlapping. No interval covers time that was not observed.
    std::vector<StateInterval> intervals;
};

/// A period in which the Raft leader of a site did not change.
struct LeaderInterval {
    TimeRange time;
    /// The name or Raft address of the leader. Empty if there was none, or none was known.
    std::string leader = {};
    /// True if there was no leader; see diagnosis::RaftSummary::isLeaderless.
    bool isOutage = false;

    bool operator==(const LeaderInterval&) const = default;
};

/// The leaders of one Consul datacenter or Nomad region.
struct LeaderLane {
    std::string site;
    std::vector<LeaderInterval> intervals;
};

/// The summary has only the last evidence and advice of a finding. They do not describe a range
/// that ends more than this time before the finding does. A live range lags the recording by less.
inline constexpr std::chrono::seconds kEvidenceTolerance{10};

/// One finding from its start to its end, across gaps and restarts.
struct FindingSpan {
    /// The start can precede the recording.
    TimeRange time;
    /// False if the finding was still unresolved when observation ended at `time.until`.
    bool isResolved = false;
    /// The last version of the finding. Its `since` and `until` are not meaningful.
    diagnosis::Finding finding;
    /// When the finding was first reported. A replay up to this time includes the finding.
    base::WallTime detectedAt{};

    /// Returns false if the fault lasted at least until `time.until`.
    bool isEndObserved() const { return isResolved && finding.isEndObserved(); }
};

/// A change in the cluster; see diagnosis::Change.
struct SummaryEvent {
    /// When the change was detected. A replay up to this time includes the change.
    base::WallTime at{};
    diagnosis::Change::Kind kind = diagnosis::Change::Kind::Joined;
    diagnosis::Severity severity = diagnosis::Severity::Info;
    std::string node;
    base::Phrase text;
};

/// A suspicion of `node`. Most are refuted too quickly to change the node's state.
struct SummarySuspicion {
    base::WallTime at{};
    std::string node;
    /// Empty if unknown.
    std::string suspectedBy;
};

/// Ping statistics for one time bucket. The RTTs cover answered pings only. If stored buckets are
/// merged, `p50` is the weighted median of their medians and `p99` is their highest value.
struct RttRollup {
    TimeRange time;
    std::uint32_t answered = 0;
    std::uint32_t lost = 0;
    base::Duration p50{};
    base::Duration p99{};
    /// The node with the highest RTT in the bucket.
    std::string slowestNode;
};

/// Everything recorded about a time range. All lists are sorted by time, except `nodes` and
/// `leaders`, which are sorted by name. Intervals and findings that overlap `range` are included
/// without clipping.
struct Summary {
    TimeRange range;
    /// The periods in which the cluster was observed. The rest of `range` is a gap.
    std::vector<TimeRange> observed;
    std::vector<NodeLane> nodes;
    std::vector<LeaderLane> leaders;
    std::vector<FindingSpan> findings;
    std::vector<SummaryEvent> events;
    std::vector<SummarySuspicion> suspicions;
    /// Cluster-wide RTTs in at most 720 buckets.
    std::vector<RttRollup> rtt;
    /// True if a list was cut to its size limit. The most recent entries are kept.
    bool isTruncated = false;
};

/// General properties of a recording.
struct RecordingInfo {
    /// The profile name, or else the label or first seed.
    std::string clusterName;
    /// The Swimscope version that wrote to the recording last.
    std::string writerVersion;
    /// From the first to the last recorded instant. Unset if nothing has been recorded.
    std::optional<TimeRange> extent;
    std::uint64_t sizeBytes = 0;
    /// True if any session stored message payloads.
    bool hasPayloads = false;
};

}  // namespace swimscope::recording
