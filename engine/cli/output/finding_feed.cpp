#include "engine/cli/output/finding_feed.h"

#include <utility>

#include "engine/cli/output/status_json.h"
#include "engine/cli/output/status_text.h"
#include "engine/cli/output/text_wrap.h"

namespace swimscope::cli {

std::string FindingFeed::format(const diagnosis::FindingEvent& event, const WallAnchor& at) {
    const WallAnchor now = m_wall.removeJitter(at);
    return m_json ? findingJson(*event.finding, now)
                  : wrapText(findingEventText(event, now, m_style), m_style.width);
}

std::string FindingFeed::setStatus(const diagnosis::ClusterStatusRef& status,
                                   const WallAnchor& at) {
    m_status = status;
    if (!m_hasChange) {
        return {};
    }
    m_hasChange = false;
    return finishRound(at);
}

std::string FindingFeed::finishRound(const WallAnchor& at) {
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
