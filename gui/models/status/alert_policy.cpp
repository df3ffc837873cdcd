#include "gui/models/status/alert_policy.h"

#include <algorithm>
#include <utility>

#include "gui/models/common/engine_text.h"

namespace swimscope::gui {

namespace {

/// An entry outlives its finding by this time, because a reattaching session has no status.
constexpr std::chrono::minutes kAlertEntryLifetime{1};

}  // namespace

void AlertPolicy::markRestored(const diagnosis::Finding& finding, base::Instant now) {
    m_entries[finding.id] = {finding.severity, now};
}

diagnosis::Severity AlertPolicy::raiseReported(const diagnosis::Incident& incident,
                                               diagnosis::Severity severity, base::Instant now) {
    for (const diagnosis::Finding* finding : incident.findings) {
        severity = std::max(severity, m_entries[finding->id].reported);
    }
    for (const diagnosis::Finding* finding : incident.findings) {
        m_entries[finding->id] = {severity, now};
    }
    return severity;
}

std::optional<Alert> AlertPolicy::evaluate(const std::vector<diagnosis::Incident>& incidents,
                                           base::Instant now, bool windowActive) {
    auto wasPendingSince = std::exchange(m_pendingSince, {});
    std::vector<const diagnosis::Incident*> pending;
    bool isDue = false;
    for (const diagnosis::Incident& incident : incidents) {
        const bool isSeen = incident.isActive() && (windowActive || incident.isAcknowledged());
        const diagnosis::Severity reported =
            raiseReported(incident, isSeen ? incident.severity : diagnosis::Severity::Info, now);
        if (incident.isActive() && incident.severity > reported) {
            const base::Instant since = wasPendingSince.try_emplace(incident.id, now).first->second;
            m_pendingSince[incident.id] = since;
            pending.push_back(&incident);
            if (now - since >= kBatchDelay) {
                isDue = true;
            }
        }
    }
    std::erase_if(m_entries, [now](const auto& entry) {
        return now - entry.second.listedAt > kAlertEntryLifetime;
    });
    if (!isDue || (m_lastAlert && now - *m_lastAlert < kMinInterval)) {
        return std::nullopt;
    }
    std::ranges::stable_sort(pending, std::greater(), &diagnosis::Incident::severity);
    Alert alert{pending.front()->severity, {}, QString::fromStdString(pending.front()->id)};
    for (const diagnosis::Incident* incident : pending) {
        raiseReported(*incident, incident->severity, now);
        alert.lines << translateCapitalized(incident->heading);
    }
    m_lastAlert = now;
    if (const int more = static_cast<int>(alert.lines.size()) - kMaxLines; more > 0) {
        alert.lines = alert.lines.mid(0, kMaxLines - 1) << tr("and %n more", nullptr, more + 1);
    }
    return alert;
}

void AlertPolicy::reset() {
    m_entries.clear();
    m_pendingSince.clear();
    m_lastAlert.reset();
}

}  // namespace swimscope::gui
