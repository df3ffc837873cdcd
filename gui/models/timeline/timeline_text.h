#pragma once

#include <QCoreApplication>
#include <QString>
#include <span>

#include "engine/monitor/recording/timeline/incident_bands.h"
#include "engine/monitor/recording/timeline/lane_layout.h"

namespace swimscope::gui {

/// Labels and descriptions of the Timeline page. All results are plain text.
class TimelineText {
    Q_DECLARE_TR_FUNCTIONS(TimelineText)

public:
    /// Formats a period, as in "03:12:41 to 03:14:02 (1 min 21 s)".
    static QString period(const recording::TimeRange& time);
    static QString describeInterval(const recording::StateInterval& interval);
    /// Describes an entry of `lane` together with its continuations before and after a gap.
    static QString describeState(std::span<const recording::StateInterval> lane,
                                 const recording::StateInterval& interval);
    static QString describeShares(const recording::StateShares& shares);
    /// Returns the name of the leader, "No leader" or "Leader unknown".
    static QString leaderLabel(const recording::LeaderInterval& interval);
    static QString describeLeader(const recording::LeaderInterval& interval);
    static QString describeGap(const recording::TimeRange& gap);
    static QString describeSuspicion(const recording::SummarySuspicion& suspicion);
    static QString describeRtt(const recording::RttRollup& rollup);
    static QString describeMark(const recording::SummaryEvent& event);

    /// Returns the heading of an incident and the state of its lead. `isLive` is true while a
    /// session runs.
    static QString describeBand(const recording::IncidentBand& band, bool isLive);

    static QString rowLabel(const recording::LaneRow& row);
    /// Returns the label of a row and its most recent problems, for screen readers.
    static QString describeRow(const recording::LaneRow& row);
};

}  // namespace swimscope::gui
