#pragma once

#include <QCoreApplication>
#include <QString>

#include "gui/models/lab/trace_layout.h"

namespace swimscope::gui {

class LabModel;

/// What a space-time diagram says in words.
class TraceText {
    Q_DECLARE_TR_FUNCTIONS(TraceText)

public:
    /// "ping 88, lost", "suspects n-07", "refutes, incarnation 2"
    static QString formatNote(const LabModel& model, const sim::MessageTrace& trace,
                              const TraceAnnotation& note);
    /// "n-12 → n-07, ping 88, lost"
    static QString formatStep(const LabModel& model, const sim::TraceMessage& message);
    /// What a message says of the subject; empty when it says nothing.
    static QString formatPayload(const LabModel& model, sim::HostId subject,
                                 const sim::TraceMessage& message);
    /// Lines of a tool tip.
    static QString formatToolTip(const LabModel& model, sim::HostId subject,
                                 const sim::TraceMessage& message);
    /// "n-12: alive, suspect from 11.900 s, alive from 13.020 s"
    static QString formatLane(const LabModel& model, const TraceLane& lane);
    /// The window in one sentence.
    static QString formatSummary(const LabModel& model, const sim::MessageTrace& trace,
                                 const TraceLayout& digest);
};

}  // namespace swimscope::gui
