#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/state/cluster_snapshot.h"
#include "engine/poller/event.h"

namespace swimscope::diagnosis {

/// memberlist's default configurations, distinguished by their probe timeout (protocol.md 5.1).
enum class TimingProfile : std::uint8_t { Local, Lan, Wan };
TimingProfile classifyProfile(base::Duration probeTimeout);
/// Returns "local", "LAN" or "WAN".
const char* profileName(TimingProfile profile);

/// Infers node settings from behavior and reports nodes that differ from the majority. The probe
/// timeout comes from nack delays, the probe rate from ping sequence numbers, encryption from
/// responses, and versions from member lists.
class SettingsChecker {
public:
    void handleLinkProbe(const poller::LinkProbed& probe);
    void handleReverseProbe(const poller::ReverseProbeReceived& probe);

    void collectFindings(const ClusterSnapshot& snapshot, std::vector<Finding>& out);

    /// Estimates the node's probe timeout as its shortest nack delay. Returns nullopt until two
    /// nacks have been seen.
    std::optional<base::Duration> probeTimeout(std::string_view node) const;

private:
    struct ProbeStats {
        base::Duration probeTimeout = base::Duration::max();
        std::size_t nacks = 0;
        /// Number of probes that the node sent in each recent sampling period, oldest first. The
        /// counts are derived from the sequence numbers of pings that Swimscope asked the node to
        /// send.
        std::deque<poller::ProbeCount> probeCounts;
        /// True if the node probes less often than its peers. Updated with hysteresis.
        bool probesSlowly = false;

        /// Returns the sum of the probe counts, or nullopt if there are too few samples.
        std::optional<poller::ProbeCount> total() const;
    };

    void checkTiming(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;
    void checkProbeRate(const ClusterSnapshot& snapshot, std::vector<Finding>& out);
    void checkEncryption(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;
    /// Reports nodes that use a different key. A node that misses a key rotation cannot decrypt its
    /// peers' messages.
    void checkKeys(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;
    void checkVersions(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;

    std::map<std::string, ProbeStats, std::less<>> m_timings;
    /// Number of consecutive failures for each link whose last probe failed.
    std::map<std::pair<std::string, std::string>, std::uint32_t> m_linkFailures;
};

}  // namespace swimscope::diagnosis
