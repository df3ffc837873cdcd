#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/common/base/time.h"

namespace swimscope::diagnosis {

/// The most recent evaluations in which nodes were separated from each other.
struct SeparationHistory {
    /// The member views formed several groups.
    base::Instant viewsDivergedAt = base::Instant::min();
    /// Nodes of one cluster were cut off from each other, according to views or probes.
    base::Instant separatedAt = base::Instant::min();
    /// Those nodes formed groups without any connection between them.
    base::Instant partitionedAt = base::Instant::min();

    void record(base::Instant now, bool haveViewsDiverged, bool areNodesSeparated,
                bool areGroupsCutOff) {
        if (haveViewsDiverged) {
            viewsDivergedAt = now;
        }
        if (areNodesSeparated) {
            separatedAt = now;
        }
        if (areGroupsCutOff) {
            partitionedAt = now;
        }
    }
};

/// The inferences that an evaluation passes to the next one, because the observations behind them
/// expire. Only the Analyzer changes them. They follow from evidence and never from a rule.
struct Conclusions {
    SeparationHistory separation;
    /// The nodes with Fact::BehindHostLink.
    std::set<std::string, std::less<>> nodesBehindHostLinks;
    /// See ClusterStatus::successors.
    std::map<std::string, std::string, std::less<>> successors;
    /// When the earlier processes of a registered instance crashed within kRestartWindow, by the
    /// name of its current process. At most kMaxTracked entries. See InstanceRegistry.
    std::map<std::string, std::vector<base::Instant>> earlierCrashes;
};

}  // namespace swimscope::diagnosis
