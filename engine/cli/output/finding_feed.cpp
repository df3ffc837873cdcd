#include "engine/cli/output/finding_feed.h"

#include <algorithm>
#include <span>
#include <utility>

#include "engine/cli/output/event_text.h"
#include "engine/cli/output/status_text.h"

namespace swimscope::cli {

namespace {

const diagnosis::Finding* findMatchingFinding(const std::vector<diagnosis::Finding>& all,
                                              const diagnosis::Finding& request) {
    const auto found = std::find_if(all.begin(), all.end(), [&](const diagnosis::Finding& item) {
        return item.cause == request.cause && item.subject == request.subject;
    });
    return found == all.end() ? nullptr : &*found;
}

/// Compares findings without their evidence, which is recomputed on every poll.
bool hasSameContent(const diagnosis::Finding& a, const diagnosis::Finding& b) {
    return a.severity == b.severity && a.text == b.text && a.advice == b.advice &&
           a.nodes == b.nodes && a.culpritCount == b.culpritCount;
}

/// Returns the resolved form of a finding, taken from the status history if it is there.
diagnosis::Finding asResolved(const diagnosis::Finding& finding,
                              const diagnosis::ClusterStatus& status) {
    const diagnosis::Finding* past = findMatchingFinding(status.resolvedFindings, finding);
    diagnosis::Finding resolved = past == nullptr ? finding : *past;
    resolved.until = resolved.until.value_or(status.at);
    return resolved;
}

std::string formatFinding(const diagnosis::Finding& finding, const WallAnchor& at) {
    return timeOfDay(at.wall) + " " +
           (finding.until ? "resolved: " + printable(finding.text.english()) + "\n"
                          : findingsText(std::span(&finding, 1), at));
}

}  // namespace

std::string formatFindingChanges(const diagnosis::ClusterStatus& before,
                                 const diagnosis::ClusterStatus& now, const WallAnchor& at,
                                 bool json) {
    std::string text;
    const auto print = [&](const diagnosis::Finding& finding) {
        text += json ? findingJson(finding, at) : formatFinding(finding, at);
    };
    for (const diagnosis::Finding& finding : now.findings) {
        const diagnosis::Finding* old = findMatchingFinding(before.findings, finding);
        if (old == nullptr || !hasSameContent(*old, finding)) {
            print(finding);
        }
    }
    for (const diagnosis::Finding& finding : before.findings) {
        if (findMatchingFinding(now.findings, finding) == nullptr) {
            print(asResolved(finding, now));
        }
    }
    return text;
}

std::string FindingFeed::update(const diagnosis::ClusterStatusRef& status, const WallAnchor& at) {
    const WallAnchor now = m_wall.removeJitter(at);
    const diagnosis::ClusterStatusRef before = std::exchange(m_status, status);
    return formatFindingChanges(*before, *m_status, now, m_json);
}

void FindingFeed::finishRound(const WallAnchor& at,
                              const std::function<void(const std::string&)>& print) {
    if (m_json) {
        printVerdicts(std::exchange(m_lastRound, m_status->members), *m_status,
                      m_wall.removeJitter(at), print);
    }
}

}  // namespace swimscope::cli
