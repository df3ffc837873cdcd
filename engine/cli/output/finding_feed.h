#pragma once

#include <functional>
#include <memory>
#include <string>

#include "engine/cli/output/status_json.h"
#include "engine/cli/output/wall_time.h"
#include "engine/diagnosis/cluster_status.h"

namespace swimscope::cli {

/// Formats the findings that appeared, changed or were resolved between two statuses, as JSON lines
/// or as timestamped text. Each finding shows the evidence that it had when the change occurred.
std::string formatFindingChanges(const diagnosis::ClusterStatus& before,
                                 const diagnosis::ClusterStatus& now, const WallAnchor& at,
                                 bool json);

/// Formats finding changes from a stream of status updates, independently of poll rounds.
class FindingFeed {
public:
    explicit FindingFeed(bool json) : m_json(json) {}
    std::string update(const diagnosis::ClusterStatusRef& status, const WallAnchor& at);
    /// Prints the verdicts of the members updated since the previous poll round. Only JSON output
    /// has these lines.
    void finishRound(const WallAnchor& at, const std::function<void(const std::string&)>& print);

private:
    const bool m_json;
    WallClockMapper m_wall;
    diagnosis::ClusterStatusRef m_status = std::make_shared<const diagnosis::ClusterStatus>();
    /// Member statuses at the end of the previous round.
    diagnosis::MemberStatuses m_lastRound;
};

}  // namespace swimscope::cli
