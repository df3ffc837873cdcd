#pragma once

#include <memory>
#include <string>

#include "engine/cli/output/finding_log.h"
#include "engine/cli/output/text_style.h"
#include "engine/cli/output/wall_time.h"
#include "engine/diagnosis/cluster_status.h"

namespace swimscope::cli {

/// Formats the findings and verdicts of a session with a local node.
class FindingFeed {
public:
    explicit FindingFeed(bool json, TextStyle style = {})
        : m_json(json), m_width(json ? 0 : style.width), m_log(json, {style}) {}
    /// Records that the next status contains a change of a node.
    void noteChange() { m_hasChange = true; }
    /// Returns the added finding events, followed by the updated verdicts if `status` contains a
    /// change.
    std::string setStatus(const diagnosis::ClusterStatusRef& status, const WallAnchor& at);
    void add(const diagnosis::FindingEvent& event, const WallAnchor& at);
    /// Returns the updated verdicts for JSON, and the headings of the changed incidents for text.
    std::string finishRound(const WallAnchor& at);
    /// Returns `text` with a reference in place of the explanation and advice of an active finding,
    /// which setStatus() has already printed.
    std::string abbreviate(std::string text) const;
    const diagnosis::ClusterStatus& status() const { return *m_status; }

private:
    std::string formatVerdicts(const WallAnchor& at);

    const bool m_json;
    const std::size_t m_width;
    FindingLog m_log;
    WallClockMapper m_wall;
    diagnosis::ClusterStatusRef m_status = std::make_shared<const diagnosis::ClusterStatus>();
    /// Member statuses in the last output.
    diagnosis::MemberStatuses m_lastRound;
    bool m_hasChange = false;
};

}  // namespace swimscope::cli
