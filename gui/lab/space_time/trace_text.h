#pragma once

#include <QCoreApplication>
#include <QString>

#include "gui/models/lab/trace_layout.h"

namespace swimscope::gui {

class LabModel;

/// Formats the text of the space-time diagram.
class TraceText {
    Q_DECLARE_TR_FUNCTIONS(TraceText)

public:
    /// Formats a note, such as "ping 88 (lost)", "suspects n-07" or "refutes (incarnation 2)".
    static QString formatAnnotation(const LabModel& model, const sim::MessageTrace& trace,
                                    const TraceAnnotation& note);
    /// Formats a message for the event list, for example "n-12 → n-07, ping 88 (lost)".
    static QString formatMessageRow(const LabModel& model, const sim::TraceMessage& message);
    /// Describes the gossip about `subject` that a message carries. Returns an empty string if it
    /// carries none.
    static QString formatPayload(const LabModel& model, sim::HostId subject,
                                 const sim::TraceMessage& message);
    /// Returns the multi-line tooltip for a message.
    static QString formatToolTip(const LabModel& model, sim::HostId subject,
                                 const sim::TraceMessage& message);
    /// Describes a lane, for example "n-12: alive, suspect from 11.900 s, alive from 13.020 s".
    static QString formatLane(const LabModel& model, const TraceLane& lane);
    /// Summarizes the time window in one sentence.
    static QString formatSummary(const LabModel& model, const sim::MessageTrace& trace,
                                 const TraceLayout& traceLayout);
};

}  // namespace swimscope::gui
