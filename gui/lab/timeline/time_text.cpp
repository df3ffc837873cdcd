#include "gui/lab/timeline/time_text.h"

#include <QLocale>

#include "gui/lab/panels/fault_formatter.h"
#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

QString TimeText::formatTimeValue(base::Instant at) {
    return QLocale().toString(base::toSeconds(at.time_since_epoch()), 'f', 3);
}

QString TimeText::formatTime(base::Instant at) {
    return tr("%1 s").arg(formatTimeValue(at));
}

QString TimeText::formatDuration(base::Duration duration) {
    return tr("%1 s").arg(QLocale().toString(base::toSeconds(duration), 'f', 1));
}

QString TimeText::formatPreciseDuration(base::Duration duration) {
    return tr("%1 s").arg(QLocale().toString(base::toSeconds(duration), 'f', 2));
}

QString TimeText::formatSpeed(double factor) {
    return tr("%1×").arg(QLocale().toString(factor, 'g', 3));
}

QString TimeText::formatMark(const LabModel& model, const sim::TimelineMark& mark) {
    const QString host = model.nodeName(mark.host);
    const QString observer = model.nodeName(mark.observer);
    switch (mark.kind) {
        case sim::TimelineMarkKind::Started:
            return tr("%1 started").arg(host);
        case sim::TimelineMarkKind::Killed:
            return tr("%1 killed").arg(host);
        case sim::TimelineMarkKind::Leaving:
            return tr("%1 left gracefully").arg(host);
        case sim::TimelineMarkKind::OtherFault:
            if (QString done = FaultFormatter::formatActionsAt(model, mark.at); !done.isEmpty()) {
                return done;
            }
            return host.isEmpty() ? tr("network conditions changed")
                                  : tr("action applied to %1").arg(host);
        case sim::TimelineMarkKind::Suspected:
            return tr("%1 first suspected by %2").arg(host, observer);
        case sim::TimelineMarkKind::Refuted:
            return tr("suspicion of %1 first cleared by %2").arg(host, observer);
        case sim::TimelineMarkKind::Died:
            return tr("%1 first declared dead by %2").arg(host, observer);
        case sim::TimelineMarkKind::Left:
            return tr("%1 first marked as left by %2").arg(host, observer);
        case sim::TimelineMarkKind::Message:
            break;
    }
    if (QString done = FaultFormatter::formatActionsAt(model, mark.at); !done.isEmpty()) {
        return done;
    }
    return tr("message dropped or delayed manually");
}

}  // namespace swimscope::gui
