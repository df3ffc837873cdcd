#include "engine/headless/watch_story.h"

#include <algorithm>

#include "engine/headless/finding_news.h"
#include "engine/headless/report_text.h"
#include "engine/headless/status_json.h"
#include "engine/headless/status_text.h"
#include "engine/headless/wall_time.h"
#include "engine/headless/watch_json.h"
#include "engine/headless/watch_text.h"

namespace swimscope::headless {

WatchStory::WatchStory(const WatchOptions& options)
    : m_verb(options.verb),
      m_json(options.json),
      m_every(options.every.has_value()),
      m_dialect(options.settings.dialect),
      m_status(std::make_shared<const diagnosis::ClusterStatus>()),
      m_repeated(options.json) {}

std::string WatchStory::hear(const observe::Report& report) {
    const WallAnchor now = m_wall.at({report.instant, report.wall});
    m_heard = now;
    if (const auto* event = std::get_if<watch::Event>(&report.event)) {
        return onEvent(*event, report);
    }
    if (const auto* concluded = std::get_if<observe::Concluded>(&report.event)) {
        return onStatus(concluded->status, now);
    }
    if (const auto* change = std::get_if<diagnosis::Change>(&report.event)) {
        return m_json && live() ? changeJson(*change, now) : "";
    }
    if (const auto* diagnosed = std::get_if<observe::Diagnosed>(&report.event)) {
        // Why it is silent is told in better words than the first ones.
        m_explained.insert(diagnosed->finding->address);
        return {};
    }
    if (const auto* cost = std::get_if<observe::WatchCost>(&report.event)) {
        m_cost = *cost;
        return m_json && m_verb == WatchVerb::Tap ? costJson(*cost, report.wall) : "";
    }
    return {};
}

std::string WatchStory::onEvent(const watch::Event& event, const observe::Report& report) {
    if (const auto* answered = std::get_if<watch::Answered>(&event)) {
        return onAnswer(answered->view, report);
    }
    const auto* pinged = std::get_if<watch::Pinged>(&event);
    if (const auto* silent = std::get_if<watch::Unanswered>(&event)) {
        m_silent[silent->asked] = *silent;
    } else if (const auto* link = std::get_if<watch::LinkProbed>(&event)) {
        m_links[{link->from, link->to}] = *link;
    } else if (pinged != nullptr) {
        m_pings[pinged->node] = m_pings[pinged->node] || pinged->rtt;
    } else if (const auto* sweep = std::get_if<watch::SweepProgress>(&event)) {
        m_leftAlone = sweep->leftAlone;
    }
    if (m_json) {
        return m_rowsShown ? std::string() : watchEventJson(event, report.wall);
    }
    // An answered ping is what everybody expects.
    if (m_verb != WatchVerb::Tap || (pinged != nullptr && pinged->rtt)) {
        return {};
    }
    const std::string line = tapText(event);
    return line.empty() ? line : timeOfDay(report.wall) + " " + line + "\n";
}

std::string WatchStory::onAnswer(const watch::ViewRef& view, const observe::Report& report) {
    m_views[view->asked] = view;
    m_silent.erase(view->asked);
    return m_json && !m_rowsShown
               ? answerJson(*view, m_status->opinions, report.instant, m_dialect, report.wall)
               : "";
}

std::string WatchStory::onStatus(const diagnosis::ClusterStatusRef& status, const WallAnchor& now) {
    const diagnosis::ClusterStatusRef before = std::exchange(m_status, status);
    return live() && (m_json || m_verb == WatchVerb::Tap)
               ? findingNews(*before, *m_status, now, m_json)
               : "";
}

std::string WatchStory::table() const {
    std::string text;
    if (m_verb == WatchVerb::Peek) {
        for (const auto& [place, view] : m_views) {
            text += (text.empty() ? "" : "\n") + viewText(*view, m_dialect);
        }
    } else if (m_verb == WatchVerb::Sweep && !m_status->members.empty()) {
        text = membersText(*m_status, *m_heard);
    } else if (m_verb == WatchVerb::Links && !m_links.empty()) {
        text = linksText(m_links);
    }
    // A sweep has a finding for members who could not be read.
    for (const auto& [place, silent] : m_silent) {
        const bool told =
            (m_verb == WatchVerb::Sweep && !silent.name.empty()) || m_explained.count(place) > 0;
        text += told ? "" : tapText(silent) + "\n";
    }
    return text;
}

std::string WatchStory::roundOver(Wall wall, base::Instant now) {
    m_roundTold = true;
    m_measured = measured();
    std::string text = m_json ? roundJson({now, wall}) : roundText();
    if (!m_json) {
        if (text == m_shown) {
            text.clear();
        } else {
            m_shown = text;
        }
        if (!text.empty() && m_every) {
            text = timeOfDay(wall) + "\n" + text + "\n";
        }
    }
    m_views.clear();
    m_silent.clear();
    m_explained.clear();
    return text;
}

std::string WatchStory::roundJson(const WallAnchor& now) const {
    std::string text = verdictsJson(*m_status, now);
    for (std::size_t i = 0; i < m_status->findings.size() && !live(); ++i) {
        text += findingJson(m_status->findings[i], now);
    }
    return text;
}

/// The whole cluster in one sentence, what was asked for, what is wrong.
std::string WatchStory::roundText() const {
    if (m_verb == WatchVerb::Tap || m_verb == WatchVerb::Doctor) {
        return {};
    }
    // Why nobody is known is told by whoever was asked in vain.
    std::string text = m_status->headline.text.empty() || m_status->members.empty()
                           ? std::string()
                           : printable(m_status->headline.text.english()) + "\n";
    for (const std::string& part :
         {table(), m_heard ? findingsText(m_status->findings, *m_heard) : ""}) {
        text += (text.empty() || part.empty() ? "" : "\n") + part;
    }
    return text;
}

std::string WatchStory::over(std::chrono::system_clock::time_point wall) {
    std::string text;
    if (m_heard && !m_roundTold && m_verb != WatchVerb::Tap && m_verb != WatchVerb::Doctor) {
        // Time was up within the first round: what is known by now is told.
        text = roundOver(m_heard->wall, m_heard->instant);
    }
    if (m_json) {
        return text + costJson(m_cost, wall);
    }
    return m_verb == WatchVerb::Tap ? timeOfDay(wall) + " " + costText(m_cost) + "\n" : text;
}

std::string WatchStory::examined(const diagnosis::ContactFinding& finding, Wall wall) const {
    return m_json ? diagnosisJson(finding, wall) : diagnosisText(finding);
}

/// Whether each thing that was asked for in this round brought an answer.
bool WatchStory::measured() const {
    switch (m_verb) {
        case WatchVerb::Peek:
            return m_silent.empty() &&
                   std::none_of(m_views.begin(), m_views.end(),
                                [](const auto& entry) { return entry.second->partial; });
        case WatchVerb::Links:
            return std::all_of(m_links.begin(), m_links.end(), [](const auto& entry) {
                return entry.second.verdict == watch::LinkProbed::Verdict::Reaches;
            });
        case WatchVerb::Tap:
            return std::all_of(m_pings.begin(), m_pings.end(),
                               [](const auto& entry) { return entry.second; });
        case WatchVerb::Sweep:
            // Of members the verdicts tell; an address without one was asked for by itself.
            return m_leftAlone == 0 &&
                   std::none_of(m_silent.begin(), m_silent.end(),
                                [](const auto& entry) { return entry.second.name.empty(); });
        case WatchVerb::Doctor:
            break;
    }
    return true;
}

bool WatchStory::anybodyLost() const {
    const auto& members = m_status->members;
    return std::any_of(members.begin(), members.end(),
                       [](const auto& member) { return member.lost(); });
}

bool WatchStory::healthy() const {
    const auto& findings = m_status->findings;
    const bool wrong = std::any_of(findings.begin(), findings.end(), [](const auto& finding) {
        return finding.severity != diagnosis::Severity::Info;
    });
    // A peek asks for single tables only, and nobody else's silence is its failure.
    return !wrong && m_measured && (m_verb == WatchVerb::Peek || m_status->headline.healthy);
}

}  // namespace swimscope::headless
