#include "engine/programs/cli/output/finding_log.h"

#include <algorithm>

#include "engine/common/base/bytes.h"
#include "engine/common/base/format.h"
#include "engine/monitor/diagnosis/thresholds.h"
#include "engine/programs/cli/output/status_json.h"

namespace swimscope::cli {

constexpr std::size_t kMaxFindingsPerBurst = 3;

std::string FindingLog::format(const events::StatusUpdate& update, const WallAnchor& at) {
    if (update.findingEvents.empty()) {
        return {};
    }
    const std::vector<diagnosis::Incident> incidents = diagnosis::listIncidents(*update.status);
    std::string text;
    for (const diagnosis::FindingEvent& event : update.findingEvents) {
        // A status that was recorded by version 0.4.0 has no resolved findings.
        const diagnosis::Incident* incident = diagnosis::findIncident(incidents, event.finding->id);
        const std::string& id = incident ? incident->id : event.finding->id;
        if (m_json) {
            text += findingJson(*event.finding, id, at).finish();
        } else if (event.isNotable || event.kind != diagnosis::FindingEvent::Kind::Changed) {
            text += formatText(*event.finding, id, at);
        }
    }
    return text;
}

std::string FindingLog::formatText(const diagnosis::Finding& finding, const std::string& incidentId,
                                   const WallAnchor& at) {
    std::size_t& omitted = m_omitted[incidentId];
    Burst& burst = m_bursts.try_emplace(incidentId, Burst{at.instant}).first->second;
    std::vector<std::string>& printed = burst.printed[{finding.cause, finding.state}];
    if (std::ranges::count(printed, finding.id) == 0) {
        if (printed.size() >= kMaxFindingsPerBurst && !m_style.showAll) {
            ++omitted;
            return {};
        }
        printed.push_back(finding.id);
    }
    std::string text = base::formatTime(at.wall, base::TimeStyle::Millisecond) + " " +
                       findingTitleText(finding, at, m_style.text);
    if (!finding.until && (m_style.showAll || printed.front() == finding.id)) {
        text += findingDetailsText(finding, m_style);
    }
    return text;
}

std::string FindingLog::summarize(const diagnosis::ClusterStatus& status, const WallAnchor& now) {
    std::erase_if(m_bursts, [&now](const auto& entry) {
        return entry.second.start <= now.instant - diagnosis::kGroupingWindow;
    });
    std::string text;
    for (const diagnosis::Incident& incident : diagnosis::listIncidents(status)) {
        // An incident that has merged into this one was counted under the ID of its first finding.
        std::optional<std::size_t> omitted;
        for (const diagnosis::Finding* finding : incident.findings) {
            if (const auto count = m_omitted.find(finding->id); count != m_omitted.end()) {
                omitted = omitted.value_or(0) + count->second;
            }
        }
        if (!omitted || (*omitted == 0 && incident.heading == incident.lead->text)) {
            continue;
        }
        text += base::formatTime(now.wall, base::TimeStyle::Millisecond) + " " +
                incidentHeadingText(incident, m_style.text);
        if (incident.isActive() && incident.advice != incident.lead->advice) {
            text += "    -> " + base::printable(incident.advice.english()) + "\n";
        }
        if (*omitted > 0) {
            text += "    " + omissionText(*omitted, "similar line", m_style.allOption);
        }
    }
    m_omitted.clear();
    return text;
}

}  // namespace swimscope::cli
