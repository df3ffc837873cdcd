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

/// memberlist's profiles, told apart by the probe timeout (protocol.md 5.1).
enum class TimingProfile : std::uint8_t { Local, Lan, Wan };
TimingProfile classifyProfile(base::Duration probeTimeout);
/// "local", "LAN", "WAN".
const char* profileName(TimingProfile profile);

/// Settings read off what members do: timing from nacks and pulses, encryption from answers,
/// versions from tables. A member that differs from nearly all others is a finding.
class SettingFindings {
public:
    void handleLinkProbe(const poller::LinkProbed& probe);
    void handleReverseProbe(const poller::ReverseProbeReceived& probe);

    void find(const ClusterSnapshot& snapshot, std::vector<Finding>& out);

    /// The shortest that its nacks took; nothing before two of them.
    std::optional<base::Duration> probeTimeout(std::string_view node) const;

private:
    struct Timing {
        base::Duration probeTimeout = base::Duration::max();
        std::size_t nacks = 0;
        /// Between its last pulses, the oldest first.
        std::deque<poller::ProbeCount> probeCounts;
        /// It probes more seldom than the others; it takes more to cease than to begin.
        bool probesSlowly = false;

        /// All of them; nothing before there are enough.
        std::optional<poller::ProbeCount> total() const;
    };

    void checkTiming(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;
    void checkProbeRate(const ClusterSnapshot& snapshot, std::vector<Finding>& out);
    void checkEncryption(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;
    /// During a change of keys one that did not learn the new one reads nobody any more.
    void checkKeys(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;
    void checkVersions(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;

    std::map<std::string, Timing, std::less<>> m_timings;
    /// Pairs that did not reach each other when they were last asked, and how often in a row.
    std::map<std::pair<std::string, std::string>, std::uint32_t> m_linkFailures;
};

}  // namespace swimscope::diagnosis
