#include "engine/headless/finding_news.h"

#include <algorithm>
#include <span>
#include <utility>

#include "engine/headless/report_text.h"
#include "engine/headless/status_text.h"

namespace swimscope::headless {

namespace {

const diagnosis::Finding* findSame(const std::vector<diagnosis::Finding>& all,
                                   const diagnosis::Finding& wanted) {
    const auto found = std::find_if(all.begin(), all.end(), [&](const diagnosis::Finding& one) {
        return one.cause == wanted.cause && one.subject == wanted.subject;
    });
    return found == all.end() ? nullptr : &*found;
}

/// What it rests on is counted anew with each look, and is no news of its own.
bool saysTheSame(const diagnosis::Finding& a, const diagnosis::Finding& b) {
    return a.severity == b.severity && a.text == b.text && a.advice == b.advice &&
           a.nodes == b.nodes && a.culprits == b.culprits;
}

/// As it stands among the past ones, if it does.
diagnosis::Finding ended(const diagnosis::Finding& finding,
                         const diagnosis::ClusterStatus& status) {
    const diagnosis::Finding* past = findSame(status.past, finding);
    diagnosis::Finding over = past == nullptr ? finding : *past;
    over.until = over.until.value_or(status.at);
    return over;
}

std::string asText(const diagnosis::Finding& finding, const WallAnchor& at) {
    return timeOfDay(at.wall) + " " +
           (finding.until ? "over: " + printable(finding.text.english()) + "\n"
                          : findingsText(std::span(&finding, 1), at));
}

}  // namespace

std::string findingNews(const diagnosis::ClusterStatus& before, const diagnosis::ClusterStatus& now,
                        const WallAnchor& at, bool json) {
    std::string text;
    const auto tell = [&](const diagnosis::Finding& finding) {
        text += json ? findingJson(finding, at) : asText(finding, at);
    };
    for (const diagnosis::Finding& finding : now.findings) {
        const diagnosis::Finding* old = findSame(before.findings, finding);
        if (old == nullptr || !saysTheSame(*old, finding)) {
            tell(finding);
        }
    }
    for (const diagnosis::Finding& finding : before.findings) {
        if (findSame(now.findings, finding) == nullptr) {
            tell(ended(finding, now));
        }
    }
    return text;
}

std::string FindingFeed::hear(const diagnosis::ClusterStatusRef& status, const WallAnchor& at) {
    const WallAnchor now = m_wall.at(at);
    const diagnosis::ClusterStatusRef before = std::exchange(m_status, status);
    return findingNews(*before, *m_status, now, m_json);
}

void FindingFeed::roundIsOver(const WallAnchor& at,
                              const std::function<void(const std::string&)>& tell) {
    if (m_json) {
        tellVerdicts(std::exchange(m_told, m_status->members), *m_status, m_wall.at(at), tell);
    }
}

}  // namespace swimscope::headless
