#pragma once

#include <memory>
#include <string>

#include "engine/cli/output/text_style.h"
#include "engine/cli/output/wall_time.h"
#include "engine/diagnosis/cluster_status.h"

namespace swimscope::cli {

/// Formats the findings and verdicts of a session with a local node.
class FindingFeed {
public:
    explicit FindingFeed(bool json, TextStyle style = {}) : m_json(json), m_style(style) {}
    /// Records that the next status contains a change of a node.
    void noteChange() { m_hasChange = true; }
    /// Returns the verdicts as finishRound() does if `status` contains a change.
    std::string setStatus(const diagnosis::ClusterStatusRef& status, const WallAnchor& at);
    std::string format(const diagnosis::FindingEvent& event, const WallAnchor& at);
    /// Returns the verdicts of the members updated since the last output. Only JSON output
    /// has these lines.
    std::string finishRound(const WallAnchor& at);
    /// Returns `text` with a reference in place of the explanation and advice of an active finding,
    /// which format() has already printed.
    std::string abbreviate(std::string text) const;
    const diagnosis::ClusterStatus& status() const { return *m_status; }

private:
    const bool m_json;
    const TextStyle m_style;
    WallClockMapper m_wall;
    diagnosis::ClusterStatusRef m_status = std::make_shared<const diagnosis::ClusterStatus>();
    /// Member statuses in the last output.
    diagnosis::MemberStatuses m_lastRound;
    bool m_hasChange = false;
};

}  // namespace swimscope::cli
