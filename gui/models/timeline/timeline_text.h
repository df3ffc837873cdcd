#pragma once

#include <QCoreApplication>
#include <QString>

#include "engine/recording/timeline/incident_bands.h"
#include "engine/recording/timeline/lane_layout.h"

namespace swimscope::gui {

/// Labels and descriptions of the Timeline page. All results are plain text.
class TimelineText {
    Q_DECLARE_TR_FUNCTIONS(TimelineText)

public:
    /// Formats a period, as in "03:12:41 to 03:14:02 (1 min 21 s)".
    static QString period(const recording::TimeRange& time);
    static QString describeInterval(const recording::StateInterval& interval);
    static QString describeShares(const recording::StateShares& shares);
    static QString describeGap(const recording::TimeRange& gap);
    static QString describeSuspicion(const recording::SummarySuspicion& suspicion);
    static QString describeRtt(const recording::RttRollup& rollup);
    static QString describeMark(const recording::SummaryEvent& event);

    /// Returns the start of a finding, with its duration unless it is active. The day is omitted if
    /// the time axis of `range` shows it. `isLive` is true while a session runs.
    static QString findingTime(const recording::FindingSpan& span,
                               const recording::TimeRange& range, bool isLive);
    /// Returns the number and heading of an incident, its lead, and its other active causes.
    static QString describeBand(const recording::IncidentBand& band, bool isLive);
    static QString bandTitle(const recording::IncidentBand& band);

    static QString rowLabel(const recording::LaneRow& row);
    /// Returns the label of a row and its most recent problems, for screen readers.
    static QString describeRow(const recording::LaneRow& row);
};

}  // namespace swimscope::gui
