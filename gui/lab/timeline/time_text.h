#pragma once

#include <QCoreApplication>
#include <QString>

#include "engine/base/time.h"
#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

class LabModel;

/// Formats virtual times, speeds and timeline marks.
class TimeText {
    Q_DECLARE_TR_FUNCTIONS(TimeText)

public:
    /// Formats a time with millisecond precision, for example "12.400 s".
    static QString formatTime(base::Instant at);
    /// Formats a time without its unit for use in columns, for example "12.400".
    static QString formatTimeValue(base::Instant at);
    /// Formats a duration with one decimal, for example "30.7 s".
    static QString formatDuration(base::Duration duration);
    /// Formats a duration with two decimals, for example "0.25 s".
    static QString formatPreciseDuration(base::Duration duration);
    /// Formats a playback speed, for example "0.5×".
    static QString formatSpeed(double factor);
    /// Describes a timeline mark, for example "n-07 first suspected by n-12".
    static QString formatMark(const LabModel& model, const sim::TimelineMark& mark);
};

}  // namespace swimscope::gui
