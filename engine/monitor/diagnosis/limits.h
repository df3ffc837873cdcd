#pragma once

#include <cstddef>
#include <cstdint>

/// Limits on the memory that the diagnosis layer uses for data received from remote nodes.
namespace swimscope::diagnosis {

/// Maximum number of evidence lines per finding. The last line gives the number of omitted lines.
inline constexpr std::size_t kMaxEvidenceLines = 12;
/// Maximum number of nodes listed in a finding.
inline constexpr std::size_t kMaxFindingNodes = 256;
/// Maximum number of tracked findings. Further matches are ignored, the least severe first.
inline constexpr std::size_t kMaxFindings = 1000;
/// The same limit for one cause, so that a mass failure leaves room for other findings.
inline constexpr std::size_t kMaxFindingsPerCause = 200;
/// Maximum number of resolved findings in a status.
inline constexpr std::size_t kMaxResolvedFindings = 500;
/// Maximum number of nodes for which reachability, pings and settings are tracked.
inline constexpr std::size_t kMaxTracked = 16384;

/// Returns true if `entries` already contains `key` or has fewer than kMaxTracked entries.
template <typename Map, typename Key>
bool canTrack(const Map& entries, const Key& key) {
    return entries.size() < kMaxTracked || entries.contains(key);
}

/// Memory for the members that no list contains anymore. The oldest are removed first. Each counts
/// with its name, its metadata and kMemberOverheadBytes.
inline constexpr std::size_t kMaxUnlistedBytes = std::size_t{16} << 20;
inline constexpr std::size_t kMemberOverheadBytes = 1024;
/// Numbers of reaped nodes whose measurements and whose last member list are kept. Serf lists such
/// nodes for a day, which would otherwise leave no room for the data of running nodes.
inline constexpr std::size_t kMaxMeasuredReapedNodes = 2048;
inline constexpr std::size_t kMaxReapedViews = 16;
/// Number of ping series and of stalls stored per node, and of recent RTTs for the whole cluster.
inline constexpr std::size_t kSeriesHistory = 6;
inline constexpr std::size_t kRttHistory = 16;
/// Maximum number of member views in the view matrix.
inline constexpr std::size_t kMaxObservers = 65000;
/// Maximum numbers of downtime periods and of refutations recorded per node.
inline constexpr std::size_t kMaxAbsences = 8;
inline constexpr std::size_t kMaxRefutations = 16;
/// Maximum number of nodes with the same address that are compared with each other.
inline constexpr std::size_t kMaxComparedAddressUsers = 256;
/// Maximum number of name changes recorded per address.
inline constexpr std::size_t kMaxAddressPeriods = 16;
/// Maximum number of suspecting peers listed for one suspected node.
inline constexpr std::size_t kMaxNamedSuspecters = 64;
/// Maximum number of suspected nodes, and of suspicions recorded for each.
inline constexpr std::size_t kMaxSuspectedNodes = 4096;
inline constexpr std::size_t kMaxSuspicionsPerNode = 64;
/// Maximum number of node pairs with link measurements.
inline constexpr std::size_t kMaxLinks = 65536;
/// Maximum numbers of HTTP APIs that are queried, of datacenters or regions whose leader is
/// tracked, and of Raft peers in each.
inline constexpr std::size_t kMaxRaftTargets = 64;
inline constexpr std::size_t kMaxRaftSites = 256;
inline constexpr std::size_t kMaxRaftPeers = 64;
/// Maximum length of a Raft address: a host name and a port.
inline constexpr std::size_t kMaxRaftAddressBytes = 260;
/// Maximum number of application state records of each kind that are compared between replicas.
inline constexpr std::size_t kMaxStateRecords = 16384;
/// Maximum number of rows in one table of the Application state page.
inline constexpr std::size_t kMaxStateRows = 10'000;
/// Budget for decoding one response, including its decompression. The state of 200,000 Serf agents
/// fits.
inline constexpr std::size_t kMaxDecodedStateBytes = std::size_t{32} << 20;
/// Memory for the decoded states of all views, wherever they are retained.
inline constexpr std::size_t kMaxRetainedStateBytes = std::size_t{512} << 20;

}  // namespace swimscope::diagnosis
