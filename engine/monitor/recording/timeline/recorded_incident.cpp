#include "engine/monitor/recording/timeline/recorded_incident.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/findings/incident.h"
#include "engine/monitor/recording/timeline/wall_time_scale.h"

namespace swimscope::recording {

namespace {

/// Each session has its own monotonic clock, so only the wall-clock times are comparable.
diagnosis::Finding copyWithWallTimes(const FindingSpan& span) {
    using diagnosis::FindingState;
    diagnosis::Finding finding = span.finding;
    finding.state = span.isResolved ? FindingState::Resolved : FindingState::Active;
    finding.since = base::Instant(span.time.from.time_since_epoch());
    // Without an end, a finding that no session restored would group with all later ones.
    finding.until = base::Instant(span.time.until.time_since_epoch());
    if (!span.isResolved) {
        finding.endMargin = diagnosis::kUnboundedMargin;
    }
    return finding;
}

}  // namespace

const FindingSpan* RecordedIncident::findSpan(std::string_view findingId) const {
    const auto found = std::ranges::find_if(
        spans, [findingId](const FindingSpan* span) { return span->finding.id == findingId; });
    return found == spans.end() ? nullptr : *found;
}

std::vector<TimeRange> RecordedIncident::listPeriods() const {
    std::vector<TimeRange> periods;
    for (const FindingSpan* span : spans) {
        if (periods.empty() || periods.back().until < span->time.from) {
            periods.push_back(span->time);
        }
        periods.back().until = std::max(periods.back().until, span->time.until);
    }
    return periods;
}

std::vector<RecordedIncident> groupSpans(const std::vector<const FindingSpan*>& spans) {
    std::vector<diagnosis::Finding> copies(spans.size());
    std::vector<const diagnosis::Finding*> findings;
    for (std::size_t i = 0; i < spans.size(); ++i) {
        copies[i] = copyWithWallTimes(*spans[i]);
        findings.push_back(&copies[i]);
    }
    const auto spanOf = [&](const diagnosis::Finding* copy) {
        return spans[static_cast<std::size_t>(copy - copies.data())];
    };

    std::vector<RecordedIncident> incidents;
    for (diagnosis::Incident& group : diagnosis::groupIncidents(std::move(findings))) {
        RecordedIncident& incident = incidents.emplace_back();
        incident.id = std::move(group.id);
        incident.lead = spanOf(group.lead);
        incident.severity = group.severity;
        incident.nodes = std::move(group.nodes);
        incident.heading = std::move(group.heading);
        incident.advice = std::move(group.advice);
        incident.extent = spanOf(group.findings.front())->time;
        for (const diagnosis::Finding* finding : group.findings) {
            incident.spans.push_back(spanOf(finding));
            incident.extent.until = std::max(incident.extent.until, spanOf(finding)->time.until);
        }
    }
    return incidents;
}

std::vector<RecordedIncident> listIncidents(const Summary& summary, const TimeRange& range) {
    std::vector<const FindingSpan*> spans;
    for (const FindingSpan& span : summary.findings) {
        if (overlaps(span.time, range)) {
            spans.push_back(&span);
        }
    }
    return groupSpans(spans);
}

}  // namespace swimscope::recording
