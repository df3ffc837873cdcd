#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

#include "engine/common/base/time.h"

/// Limits of the segment format. recording.md lists them.
namespace swimscope::recording::codec {

inline constexpr std::uint32_t kFormatVersion = 4;
/// The version of release 0.3.0. Later versions only add to it.
inline constexpr std::uint32_t kOldestFormatVersion = 3;

/// Maximum size of one protobuf message. Text and bytes are definitions and do not count.
inline constexpr std::size_t kMaxMessageBytes = std::size_t{4} << 20;
/// Memory use of the definitions at which the encoder discards them and writes a new header.
inline constexpr std::size_t kTableResetBytes = std::size_t{64} << 20;
/// Maximum memory use of the definitions.
inline constexpr std::size_t kMaxTableBytes = std::size_t{320} << 20;
/// Maximum number of bytes to which one entry, and all entries of a segment, may expand.
inline constexpr std::uint64_t kMaxEntryExpansion = std::uint64_t{256} << 20;
inline constexpr std::uint64_t kMaxSegmentExpansion = std::uint64_t{8} << 30;
/// The encoder only estimates the expansion, so it stays below the limit by this factor.
inline constexpr std::uint64_t kEncoderMargin = 2;
/// Maximum size of the application states that one status stores itself, as in a keyframe. Further
/// views lack their state until the next poll.
inline constexpr std::size_t kMaxStoredStateBytes = std::size_t{1} << 20;
/// Maximum product of the rows and the columns of a view matrix. A cell takes 13 bytes.
inline constexpr std::uint64_t kMaxMatrixCells = 40'000'000;
/// Maximum number of consecutive records of unknown types.
inline constexpr std::size_t kMaxSkippedRecords = 100'000;
/// Number of earlier lists of each kind that a list can use as its base.
inline constexpr std::size_t kRecentLists = 8;
/// Number of table positions in a decoded state that have their own recent lists.
inline constexpr std::size_t kRecordListSlots = 16;

/// Ranges of stored times, chosen so that sums and differences cannot overflow. The encoder clamps
/// times to them. A duration is at most 417 days, an instant is within 36 years of its epoch, and a
/// wall time is between the years 1933 and 2116.
inline constexpr base::Duration kMaxDuration{std::int64_t{1} << 55};
inline constexpr base::Instant kMaxInstant{base::Duration(std::int64_t{1} << 60)};
inline constexpr base::Instant kMinInstant{-kMaxInstant.time_since_epoch()};
inline constexpr base::WallTime kMinWallTime{kMinInstant.time_since_epoch()};
inline constexpr base::WallTime kMaxWallTime{4 * kMaxInstant.time_since_epoch()};

}  // namespace swimscope::recording::codec
