#include "engine/monitor/events/journal_incidents.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/events/journal_text.h"

namespace swimscope::events {

namespace {

/// An incident has stopped changing after two poll intervals.
constexpr base::Duration kIncidentSettleTime = std::chrono::seconds(10);
/// An incident that keeps changing has an entry at this interval.
constexpr base::Duration kMaxIncidentDelay = std::chrono::seconds(60);
constexpr base::Duration kIncidentCheckInterval = std::chrono::seconds(1);

bool isActiveFinding(const diagnosis::Finding* finding) {
    return finding->state == diagnosis::FindingState::Active;
}

JournalEntry describeIncident(const diagnosis::Incident& incident) {
    return {.kind = JournalKind::Incident,
            .severity = toJournalSeverity(incident.severity),
            .nodes = incident.nodes,
            .text = incident.heading,
            .source = base::phrase("diagnosis"),
            .findingId = incident.lead->id};
}

}  // namespace

void JournalIncidents::setStatus(diagnosis::ClusterStatusRef status) {
    if (status != m_status) {
        m_incidents.reset();
        m_ended.clear();
        m_status = std::move(status);
    }
}

const std::vector<diagnosis::Incident>& JournalIncidents::incidents() {
    if (!m_incidents) {
        m_incidents = diagnosis::listIncidents(*m_status);
        std::set<std::string_view> active;
        for (const diagnosis::Finding& finding : m_status->findings) {
            active.insert(finding.id);
        }
        const auto hasEnded = [&active](const auto& item) { return !active.contains(item.first); };
        std::erase_if(m_written, hasEnded);
        std::erase_if(m_unsettled, hasEnded);
    }
    return *m_incidents;
}

std::optional<JournalEntry> JournalIncidents::add(base::Instant now, JournalEntry& entry) {
    const diagnosis::Incident* incident = findIncident(incidents(), entry.findingId);
    if (!incident || entry.isRoutine) {
        return std::nullopt;
    }
    if (!incident->isActive()) {
        return addEnd(*incident, entry);
    }
    if (entry.kind != JournalKind::FindingBegan && entry.kind != JournalKind::FindingChanged) {
        entry.isRoutine = true;
        return std::nullopt;
    }
    if (const Written* written = findWritten(*incident);
        written && incident->severity <= written->severity) {
        // The finding that the entry covered may end before this one.
        m_written.insert_or_assign(entry.findingId, Written(*written));
        m_unsettled.try_emplace(entry.findingId, Unsettled{now}).first->second.last = now;
        entry.isRoutine = true;
        return std::nullopt;
    }
    markWritten(*incident);
    if (entry.findingId == incident->lead->id && entry.nodes == incident->nodes) {
        return std::nullopt;
    }
    entry.isRoutine = true;
    JournalEntry first = describeIncident(*incident);
    if (entry.kind == JournalKind::FindingBegan && !incident->lead->isStartObserved()) {
        first.text = base::phrase("{0}; may have begun earlier", first.text);
    }
    return first;
}

std::optional<JournalEntry> JournalIncidents::addEnd(const diagnosis::Incident& incident,
                                                     JournalEntry& entry) {
    const auto persists = [this](const diagnosis::Finding* finding) {
        return finding->explainedBy.empty() && isSuperseded(*finding, *m_status);
    };
    // The end of the last symptom is no recovery while other nodes of the incident are down.
    if (!m_ended.insert(incident.id).second || (incident.nodes.size() > entry.nodes.size() &&
                                                std::ranges::any_of(incident.findings, persists))) {
        entry.isRoutine = true;
        return std::nullopt;
    }
    if (incident.nodes.size() <= std::max<std::size_t>(entry.nodes.size(), 1)) {
        return std::nullopt;
    }
    entry.isRoutine = true;
    JournalEntry end = describeIncident(incident);
    end.severity = JournalSeverity::Info;
    if (std::ranges::any_of(incident.findings, &diagnosis::Finding::isNoLongerChecked)) {
        end.text = base::phrase("No longer checked: {0}", incident.heading);
    } else {
        end.kind = JournalKind::IncidentResolved;
    }
    return end;
}

std::vector<JournalEntry> JournalIncidents::takeSettled(base::Instant now, bool isFinal) {
    if (m_unsettled.empty() || (now < m_nextCheck && !isFinal)) {
        return {};
    }
    m_nextCheck = now + kIncidentCheckInterval;
    std::vector<JournalEntry> entries;
    for (const diagnosis::Incident& incident : incidents()) {
        std::optional<Unsettled> changes;
        for (const diagnosis::Finding* finding : incident.findings) {
            if (const auto found = m_unsettled.find(finding->id); found != m_unsettled.end()) {
                const Unsettled other = changes.value_or(found->second);
                changes = {std::min(other.first, found->second.first),
                           std::max(other.last, found->second.last)};
            }
        }
        if (!changes) {
            continue;
        }
        const bool isDue = now >= std::min(changes->last + kIncidentSettleTime,
                                           changes->first + kMaxIncidentDelay);
        if (!isDue && !isFinal) {
            continue;
        }
        const Written* written = findWritten(incident);
        if (!written || written->heading != incident.heading ||
            written->nodeCount != incident.nodes.size()) {
            entries.push_back(describeIncident(incident));
        }
        markWritten(incident);
    }
    return entries;
}

const JournalIncidents::Written* JournalIncidents::findWritten(
    const diagnosis::Incident& incident) const {
    const Written* worst = nullptr;
    for (const diagnosis::Finding* finding : incident.findings) {
        const auto found = m_written.find(finding->id);
        if (found != m_written.end() && (!worst || found->second.severity > worst->severity)) {
            worst = &found->second;
        }
    }
    return worst;
}

void JournalIncidents::markWritten(const diagnosis::Incident& incident) {
    for (const diagnosis::Finding* finding : incident.findings) {
        if (isActiveFinding(finding)) {
            m_written[finding->id] = {incident.severity, incident.heading, incident.nodes.size()};
            m_unsettled.erase(finding->id);
        }
    }
}

}  // namespace swimscope::events
