#include "engine/cli/output/finding_feed.h"

#include <algorithm>
#include <span>
#include <utility>

#include "engine/cli/output/event_text.h"
#include "engine/cli/output/status_json.h"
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

/// Compares findings without their evidence, which is recomputed on every poll. Text output shows
/// only the title, the candidates and the advice of an update, so it also ignores the nodes.
bool hasSameContent(const diagnosis::Finding& a, const diagnosis::Finding& b, bool json) {
    return a.severity == b.severity && a.text == b.text && a.candidates == b.candidates &&
           a.occurrences == b.occurrences && a.advice == b.advice &&
           (!json || (a.nodes == b.nodes && a.culpritCount == b.culpritCount));
}

/// Returns the resolved form of a finding, taken from the status history if it is there.
diagnosis::Finding asResolved(const diagnosis::Finding& finding,
                              const diagnosis::ClusterStatus& status) {
    const diagnosis::Finding* past = findMatchingFinding(status.resolvedFindings, finding);
    diagnosis::Finding resolved = past == nullptr ? finding : *past;
    resolved.until = resolved.until.value_or(status.at);
    return resolved;
}

/// `old` is the previous form of an active finding, or null.
std::string formatFinding(const diagnosis::Finding& finding, const diagnosis::Finding* old,
                          const WallAnchor& at, const TextStyle& style) {
    const std::string title = ": " + printable(finding.text.english()) + "\n";
    if (finding.supersededBy) {
        return std::string("superseded by ") + diagnosis::causeName(*finding.supersededBy) + title;
    }
    if (finding.until) {
        return style.colored("resolved", Color::Green) + title;
    }
    if (old == nullptr || old->severity != finding.severity || old->advice != finding.advice) {
        return findingsText(std::span(&finding, 1), at, style);
    }
    return "updated" + title + candidatesText(finding.candidates);
}

}  // namespace

std::string formatFindingChanges(const diagnosis::ClusterStatus& before,
                                 const diagnosis::ClusterStatus& now, const WallAnchor& at,
                                 bool json, const TextStyle& style) {
    std::string text;
    const auto print = [&](const diagnosis::Finding& finding, const diagnosis::Finding* old) {
        text += json ? findingJson(finding, at)
                     : timeOfDay(at.wall) + " " + formatFinding(finding, old, at, style);
    };
    for (const diagnosis::Finding& finding : now.findings) {
        const diagnosis::Finding* old = findMatchingFinding(before.findings, finding);
        if (old == nullptr || !hasSameContent(*old, finding, json)) {
            print(finding, old);
        }
    }
    for (const diagnosis::Finding& finding : before.findings) {
        if (findMatchingFinding(now.findings, finding) == nullptr) {
            print(asResolved(finding, now), /*old=*/nullptr);
        }
    }
    return text;
}

std::string FindingFeed::update(const diagnosis::ClusterStatusRef& status, const WallAnchor& at) {
    const WallAnchor now = m_wall.removeJitter(at);
    const diagnosis::ClusterStatusRef before = std::exchange(m_status, status);
    return formatFindingChanges(*before, *m_status, now, m_json, m_style);
}

std::string FindingFeed::finishRound(const WallAnchor& at) {
    return m_json ? verdictsJson(*m_status, m_wall.removeJitter(at),
                                 std::exchange(m_lastRound, m_status->members))
                  : "";
}

std::string FindingFeed::abbreviate(std::string text) const {
    for (const diagnosis::Finding& finding : m_status->findings) {
        if (finding.evidence.empty()) {
            continue;
        }
        const std::string explanation =
            base::printable(finding.evidence.front().english() + " " + finding.advice.english());
        if (const std::size_t at = text.find(explanation); at != std::string::npos) {
            text.replace(
                at, explanation.size(),
                std::string("See the finding ") + diagnosis::causeName(finding.cause) + ".");
        }
    }
    return text;
}

}  // namespace swimscope::cli
