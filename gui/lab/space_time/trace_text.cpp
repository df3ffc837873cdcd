#include "gui/lab/space_time/trace_text.h"

#include <QLocale>
#include <QStringList>
#include <algorithm>

#include "gui/lab/map/map_text.h"
#include "gui/lab/map/painting/message_glyph.h"
#include "gui/lab/timeline/time_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

namespace {

QString traceMessageName(const sim::TraceMessage& message) {
    const QString name = messageStyleName(messageStyle(message.kind));
    return message.probeSeqNo == 0
               ? name
               : QStringLiteral("%1 %2").arg(name, QString::number(message.probeSeqNo));
}

}  // namespace

QString TraceText::formatAnnotation(const LabModel& model, const sim::MessageTrace& trace,
                                    const TraceAnnotation& note) {
    const QString subject = model.nodeName(trace.window.subject);
    switch (note.kind) {
        case TraceAnnotation::Kind::LostProbe:
            return tr("%1 (lost)").arg(traceMessageName(trace.messages[note.message]));
        case TraceAnnotation::Kind::Suspects:
            return tr("suspects %1").arg(subject);
        case TraceAnnotation::Kind::Dies:
            return tr("marks %1 as dead").arg(subject);
        case TraceAnnotation::Kind::Leaves:
            return tr("marks %1 as left").arg(subject);
        case TraceAnnotation::Kind::Refutes:
            return tr("refutes (incarnation %1)").arg(note.number);
        case TraceAnnotation::Kind::ActualState:
            break;
    }
    return MapText::actualStateName(note.actualState);
}

QString TraceText::formatMessageRow(const LabModel& model, const sim::TraceMessage& message) {
    const QString route = QStringLiteral("%1 \u2192 %2")
                              .arg(model.nodeName(message.from), model.nodeName(message.to));
    return message.lost ? tr("%1, %2 (lost)").arg(route, traceMessageName(message))
                        : QStringLiteral("%1, %2").arg(route, traceMessageName(message));
}

QString TraceText::formatPayload(const LabModel& model, sim::HostId subject,
                                 const sim::TraceMessage& message) {
    return message.update
               ? tr("%1 is %2 (incarnation %3)")
                     .arg(model.nodeName(subject), TextFormat::stateLabel(message.update->state),
                          QString::number(message.update->incarnation))
               : QString();
}

QString TraceText::formatToolTip(const LabModel& model, sim::HostId subject,
                                 const sim::TraceMessage& message) {
    QStringList lines{formatMessageRow(model, message)};
    if (const QString payload = formatPayload(model, subject, message); !payload.isEmpty()) {
        lines << tr("Update: %1").arg(payload);
    }
    lines << tr("Sent at %1").arg(TimeText::formatTime(message.sent));
    if (message.lost) {
        lines << tr("Lost in transit");
    } else if (message.arrival) {
        lines << tr("Arrives at %1 (latency %2 ms)")
                     .arg(TimeText::formatTime(*message.arrival),
                          QLocale().toString(base::toMilliseconds(*message.arrival - message.sent),
                                             'f', 1));
    }
    lines << TextFormat::byteSize(message.size);
    return lines.join(QLatin1Char('\n'));
}

QString TraceText::formatLane(const LabModel& model, const TraceLane& lane) {
    constexpr std::size_t kMaxSpans = 12;
    QStringList parts;
    std::optional<std::optional<swim::State>> before;
    for (std::size_t i = 0; i < lane.reportedStates.size() && i < kMaxSpans; ++i) {
        const ReportedStateSpan& span = lane.reportedStates[i];
        if (before == span.state) {
            continue;
        }
        const QString name = span.state ? TextFormat::stateLabel(*span.state) : tr("unknown");
        parts << (before ? tr("%1 from %2").arg(name, TimeText::formatTime(span.from)) : name);
        before = span.state;
    }
    for (const ActualStateSpan& span : lane.actualStates) {
        if (span.actualState != sim::HostStatus::Running && parts.size() < 2 * int(kMaxSpans)) {
            parts << tr("actually %1 from %2")
                         .arg(MapText::actualStateName(span.actualState),
                              TimeText::formatTime(span.from));
        }
    }
    return tr("%1: %2").arg(model.nodeName(lane.host), TextFormat::joinList(parts));
}

QString TraceText::formatSummary(const LabModel& model, const sim::MessageTrace& trace,
                                 const TraceLayout& traceLayout) {
    const QString subject = model.nodeName(trace.window.subject);
    const auto maximum =
        std::max_element(traceLayout.suspicionCounts.begin(), traceLayout.suspicionCounts.end(),
                         [](const SuspicionCount& a, const SuspicionCount& b) {
                             return a.suspect + a.dead < b.suspect + b.dead;
                         });
    const int suspecters =
        maximum == traceLayout.suspicionCounts.end() ? 0 : maximum->suspect + maximum->dead;
    const auto has = [&traceLayout](TraceAnnotation::Kind kind) {
        return std::find_if(traceLayout.annotations.begin(), traceLayout.annotations.end(),
                            [kind](const TraceAnnotation& note) { return note.kind == kind; });
    };
    if (const auto refuted = has(TraceAnnotation::Kind::Refutes);
        refuted != traceLayout.annotations.end()) {
        return tr("%1 was suspected and refuted the suspicion with incarnation %2.")
            .arg(subject)
            .arg(refuted->number);
    }
    if (traceLayout.probe) {
        return tr("%1 probed %2 and received no direct or indirect ack within %3.")
            .arg(model.nodeName(traceLayout.probe->prober), subject,
                 TimeText::formatDuration(traceLayout.probe->to - traceLayout.probe->from));
    }
    if (suspecters > 0 && maximum->suspect == 0) {
        return tr("%n node(s) report %1 as dead in this time range.", nullptr, suspecters)
            .arg(subject);
    }
    if (suspecters > 0) {
        return tr("Up to %n node(s) suspect %1 in this time range.", nullptr, suspecters)
            .arg(subject);
    }
    return tr("No node suspects %1 in this time range.").arg(subject);
}

}  // namespace swimscope::gui
