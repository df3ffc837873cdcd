#pragma once

#include <memory>
#include <string>

#include "engine/cli/output/text_style.h"
#include "engine/cli/output/wall_time.h"
#include "engine/diagnosis/cluster_status.h"

namespace swimscope::cli {

/// Formats the findings that appeared, changed or were resolved between two statuses, as JSON lines
/// or as timestamped text. Each finding shows the evidence that it had when the change occurred.
/// As text, a changed finding is repeated in full only if its severity or advice has changed.
std::string formatFindingChanges(const diagnosis::ClusterStatus& before,
                                 const diagnosis::ClusterStatus& now, const WallAnchor& at,
                                 bool json, const TextStyle& style = {});

/// Formats finding changes from a stream of status updates, independently of poll rounds.
class FindingFeed {
public:
    explicit FindingFeed(bool json, TextStyle style = {}) : m_json(json), m_style(style) {}
    std::string update(const diagnosis::ClusterStatusRef& status, const WallAnchor& at);
    /// Returns the verdicts of the members updated since the previous poll round. Only JSON output
    /// has these lines.
    std::string finishRound(const WallAnchor& at);
    /// Returns `text` with a reference in place of the explanation and advice of an active finding,
    /// which update() has already printed.
    std::string abbreviate(std::string text) const;

private:
    const bool m_json;
    const TextStyle m_style;
    WallClockMapper m_wall;
    diagnosis::ClusterStatusRef m_status = std::make_shared<const diagnosis::ClusterStatus>();
    /// Member statuses at the end of the previous round.
    diagnosis::MemberStatuses m_lastRound;
};

}  // namespace swimscope::cli
