#include "engine/cli/output/finding_feed.h"

#include <utility>

#include "engine/cli/output/status_json.h"
#include "engine/cli/output/text_wrap.h"

namespace swimscope::cli {

void FindingFeed::add(const diagnosis::FindingEvent& event, const WallAnchor& at) {
    m_log.add(event, m_wall.removeJitter(at));
}

std::string FindingFeed::setStatus(const diagnosis::ClusterStatusRef& status,
                                   const WallAnchor& at) {
    m_status = status;
    std::string text = wrapText(m_log.flush(*status), m_width);
    if (m_hasChange) {
        m_hasChange = false;
        text += formatVerdicts(at);
    }
    return text;
}

std::string FindingFeed::finishRound(const WallAnchor& at) {
    return wrapText(m_log.summarize(*m_status, at), m_width) + formatVerdicts(at);
}

std::string FindingFeed::formatVerdicts(const WallAnchor& at) {
    if (!m_json) {
        return {};
    }
    const auto previous = std::exchange(m_lastRound, m_status->members);
    return verdictsJson(*m_status, m_wall.removeJitter(at), previous);
}

std::string FindingFeed::abbreviate(std::string text) const {
    for (const diagnosis::Finding& finding : m_status->findings) {
        if (finding.evidence.empty()) {
            continue;
        }
        const std::string explanation =
            base::printable(finding.evidence.front().english() + " " + finding.advice.english());
        if (const std::size_t at = text.find(explanation); at != std::string::npos) {
            text.replace(at, explanation.size(),
                         std::string("See the finding ") + finding.code() + ".");
        }
    }
    return text;
}

}  // namespace swimscope::cli
