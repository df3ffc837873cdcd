#pragma once

#include <functional>
#include <memory>
#include <string>

#include "engine/cli/output/status_json.h"
#include "engine/cli/output/wall_time.h"
#include "engine/diagnosis/cluster_status.h"

namespace swimscope::cli {

/// Findings that began, say something else or ended from one status to the next, for whoever goes
/// on looking: as JSON lines, or as text for people under the time of day. Evidence is as of then.
std::string formatFindingChanges(const diagnosis::ClusterStatus& before,
                                 const diagnosis::ClusterStatus& now, const WallAnchor& at,
                                 bool json);

/// The same from report to report, for whoever does not look in rounds.
class FindingFeed {
public:
    explicit FindingFeed(bool json) : m_json(json) {}
    std::string update(const diagnosis::ClusterStatusRef& status, const WallAnchor& at);
    /// After a round of looking, as JSON lines: the verdicts about those of whom something was
    /// heard since the round before. Nothing for people.
    void finishRound(const WallAnchor& at, const std::function<void(const std::string&)>& print);

private:
    const bool m_json;
    WallClockMapper m_wall;
    diagnosis::ClusterStatusRef m_status = std::make_shared<const diagnosis::ClusterStatus>();
    /// As the last round left it.
    diagnosis::MemberStatuses m_lastRound;
};

}  // namespace swimscope::cli
