#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

#include "engine/monitor/recording/summary.h"

/// Limits on what a peer or a file can make the store allocate or compute.
namespace swimscope::recording::storage {

/// The start of the year 2100. A stored time plus or minus the length of any recording fits into
/// the range of the type.
inline constexpr base::WallTime kLatestTime{std::chrono::seconds(4'102'444'800)};
/// Maximum size of a segment before compression.
inline constexpr std::size_t kMaxSegmentBytes = 256'000'000;
/// Longer text columns are truncated when they are read.
inline constexpr std::size_t kMaxTextBytes = 4096;
/// Maximum size of one node's rows in the table node_tags. Each row repeats the node's name.
inline constexpr std::size_t kMaxNodeTagBytes = 8192;

/// Limits on one read transaction: the bytes returned, and the steps of SQLite's virtual machine.
inline constexpr std::uint64_t kMaxReadBytes = 320'000'000;
inline constexpr std::uint64_t kMaxReadSteps = 400'000'000;

/// Maximum lengths of the lists that a reader returns.
inline constexpr std::size_t kMaxPeriods = 100'000;
inline constexpr std::size_t kMaxIntervals = 500'000;
inline constexpr std::size_t kMaxLeaderIntervals = 10'000;
inline constexpr std::size_t kMaxFindingSpans = 10'000;
inline constexpr std::size_t kMaxEvents = 20'000;
inline constexpr std::size_t kMaxSuspicions = 50'000;
inline constexpr std::int64_t kMaxRttBuckets = 720;

/// Further pings in the same bucket are ignored.
inline constexpr std::size_t kMaxBucketPings = 200'000;

}  // namespace swimscope::recording::storage
