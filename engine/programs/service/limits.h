#pragma once

#include <chrono>
#include <cstddef>

#include "engine/common/base/time.h"

/// Limits on the resources that files, HTTP clients and cluster nodes can make the service use.
namespace swimscope::service {

inline constexpr std::size_t kMaxConfigBytes = 1 << 20;
inline constexpr std::size_t kMaxClusterNameLength = 64;

/// Maximum number of open HTTP connections. A further connection replaces the oldest one.
inline constexpr std::size_t kMaxHttpConnections = 128;
/// Maximum size of the request line, and of the header fields, in bytes.
inline constexpr std::size_t kMaxHttpHeaderBytes = 8192;
/// Maximum lifetime of an HTTP connection. It equals the default scrape timeout of Prometheus.
inline constexpr base::Duration kHttpTimeout = std::chrono::seconds(10);

/// Maximum number of series per cluster. The series that name a node are omitted first.
inline constexpr std::size_t kMaxSeriesPerCluster = 400;
/// Maximum numbers of incidents and of nodes that have their own series, per cluster.
inline constexpr std::size_t kMaxExportedIncidents = 50;
inline constexpr std::size_t kMaxNodeSeries = 100;
/// Lengths in bytes at which a node name in a label, and any other label, is truncated.
inline constexpr std::size_t kMaxNodeLabelBytes = 128;
inline constexpr std::size_t kMaxLabelBytes = 1024;
/// Maximum age and number of the pings from which the RTT percentiles are computed.
inline constexpr base::Duration kRttWindow = std::chrono::minutes(1);
inline constexpr std::size_t kMaxRttSamples = 4096;

/// Range of the exponential backoff between attempts to start a session.
inline constexpr base::Duration kMinRetryDelay = std::chrono::seconds(1);
inline constexpr base::Duration kMaxRetryDelay = std::chrono::seconds(60);

}  // namespace swimscope::service
