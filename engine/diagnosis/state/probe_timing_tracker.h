#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>

#include "engine/diagnosis/state/prune_criteria.h"
#include "engine/poller/event.h"

namespace swimscope::diagnosis {

/// The measurements of one node's failure detector.
struct ProbeTiming {
    /// The recent delays between an indirect probe request and its nack, oldest first.
    std::deque<base::Duration> nackDelays;
    /// Number of probes that the node sent in each recent period, oldest first.
    std::deque<poller::ProbeCount> probeCounts;

    /// Returns the node's probe timeout, or nullopt if there are too few nacks.
    std::optional<base::Duration> probeTimeout() const;
    /// Returns the sum of the probe counts, or nullopt if there are too few.
    std::optional<poller::ProbeCount> total() const;
};

/// Estimates each node's probe timeout from nack delays, and its probe rate from the sequence
/// numbers of reverse probes.
class ProbeTimingTracker {
public:
    void handleLinkProbe(const poller::LinkProbed& probe);
    void handleReverseProbe(base::Instant now, const poller::ReverseProbeReceived& probe);
    /// Discards all probe counts, and ignores new ones for kLifeguardRecoveryTime. During a fault,
    /// Lifeguard slows the probes of healthy nodes, and indirect pings inflate the counts.
    void handleFault(base::Instant now);
    void prune(const PruneCriteria& criteria);

    /// Returns at most kMaxTracked entries, by node name.
    const std::map<std::string, ProbeTiming>& all() const { return m_timings; }

private:
    ProbeTiming* recordNack(const std::string& node, std::optional<base::Duration> delay);

    std::map<std::string, ProbeTiming> m_timings;
    base::Instant m_recoveredAt = base::Instant::min();
};

}  // namespace swimscope::diagnosis
