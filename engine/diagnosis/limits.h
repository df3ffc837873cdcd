#pragma once

#include <cstddef>

/// Every limit that what members say can run into on this floor.
namespace swimscope::diagnosis {

/// Lines under a finding; the last one says how many more there are.
inline constexpr std::size_t kMaxEvidenceLines = 12;
/// Members named by a finding for the views to show.
inline constexpr std::size_t kMaxFindingNodes = 256;
/// Findings of one moment; the mildest and youngest are left out.
inline constexpr std::size_t kMaxFindings = 1000;
/// Members of whom something is remembered beside their rows: contacts, pings, settings.
inline constexpr std::size_t kMaxTracked = 16384;
/// Tables that stand side by side.
inline constexpr std::size_t kMaxObservers = 65000;
/// Findings that are over, kept to be read.
inline constexpr std::size_t kMaxResolvedFindings = 500;
/// Times in which a member was away, and in which it refuted doubts.
inline constexpr std::size_t kMaxAbsences = 8;
inline constexpr std::size_t kMaxRefutations = 16;
/// Names that answered at one address.
inline constexpr std::size_t kMaxAddressPeriods = 16;
/// Accusers named with a member.
inline constexpr std::size_t kMaxNamedSuspecters = 64;
/// Members that were accused, and accusations remembered of each.
inline constexpr std::size_t kMaxSuspectedNodes = 4096;
inline constexpr std::size_t kMaxSuspicionsPerNode = 64;
/// Pairs of members whose link was measured.
inline constexpr std::size_t kMaxLinks = 65536;
/// Records of an application's state compared between replicas, each kind.
inline constexpr std::size_t kMaxStateRecords = 16384;

}  // namespace swimscope::diagnosis
