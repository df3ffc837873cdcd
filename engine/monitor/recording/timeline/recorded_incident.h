#pragma once

#include <string>
#include <vector>

#include "engine/monitor/recording/summary.h"

namespace swimscope::recording {

/// Number of evidence lines that are displayed until the user expands them.
inline constexpr std::size_t kVisibleEvidenceLines = 5;

/// A diagnosis::Incident whose findings have wall-clock times. It is valid for as long as its spans
/// are.
struct RecordedIncident {
    std::string id;
    /// In order of their starts. Never empty.
    std::vector<const FindingSpan*> spans;
    const FindingSpan* lead = nullptr;
    diagnosis::Severity severity = diagnosis::Severity::Info;
    std::vector<std::string> nodes;
    base::Phrase heading;
    base::Phrase advice;
    /// Covers all spans. Only for sorting and layout, because an incident has no start or duration.
    TimeRange extent;

    bool isResolved() const { return lead->isResolved; }
    /// Returns false if the heading is the title of `lead`.
    bool hasOwnHeading() const { return heading != lead->finding.text; }
    /// Returns the finding with this ID, or null.
    const FindingSpan* findSpan(std::string_view findingId) const;
    /// Returns the times at which any finding was active, in order and without overlaps.
    std::vector<TimeRange> listPeriods() const;
};

/// Applies diagnosis::groupIncidents(), and keeps its order.
std::vector<RecordedIncident> groupSpans(const std::vector<const FindingSpan*>& spans);

/// Groups the findings that overlap `range`.
std::vector<RecordedIncident> listIncidents(const Summary& summary, const TimeRange& range);

}  // namespace swimscope::recording
