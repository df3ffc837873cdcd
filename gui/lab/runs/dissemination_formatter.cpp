#include "gui/lab/runs/dissemination_formatter.h"

#include <QLocale>
#include <algorithm>

#include "gui/lab/timeline/time_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

namespace {

QString formatDelay(const std::optional<base::Duration>& after) {
    return after ? TimeText::formatPreciseDuration(*after) : TextFormat::placeholder();
}

}  // namespace

QString DisseminationFormatter::describeUpdate(const LabModel& model, const sim::TimelineMark& mark,
                                               const QString& payload) {
    const QString host = model.nodeName(mark.host);
    const QString observer = model.nodeName(mark.observer);
    switch (mark.kind) {
        case sim::TimelineMarkKind::Started:
            return tr("%1 started").arg(host);
        case sim::TimelineMarkKind::Suspected:
            return tr("%1 suspected %2").arg(observer, host);
        case sim::TimelineMarkKind::Refuted:
            return tr("%1 refuted a suspicion").arg(host);
        case sim::TimelineMarkKind::Died:
            return tr("%1 declared %2 dead").arg(observer, host);
        case sim::TimelineMarkKind::Left:
            return tr("%1 left").arg(host);
        case sim::TimelineMarkKind::OtherFault:
            return payload.isEmpty() ? QString() : tr("Broadcast from %1: %2").arg(host, payload);
        case sim::TimelineMarkKind::Killed:
        case sim::TimelineMarkKind::Leaving:
        case sim::TimelineMarkKind::Message:
            break;
    }
    return {};
}

Glyph DisseminationFormatter::glyph(sim::TimelineMarkKind kind) {
    switch (kind) {
        case sim::TimelineMarkKind::Suspected:
            return Glyph::Suspect;
        case sim::TimelineMarkKind::Died:
        case sim::TimelineMarkKind::Killed:
            return Glyph::Dead;
        case sim::TimelineMarkKind::Left:
        case sim::TimelineMarkKind::Leaving:
            return Glyph::Left;
        case sim::TimelineMarkKind::Started:
        case sim::TimelineMarkKind::Refuted:
            return Glyph::Alive;
        case sim::TimelineMarkKind::OtherFault:
        case sim::TimelineMarkKind::Message:
            break;
    }
    return Glyph::Info;
}

QString DisseminationFormatter::formatTime(base::Instant at) {
    return TimeText::formatPreciseDuration(at.time_since_epoch());
}

QString DisseminationFormatter::title(const LabModel& model,
                                      const sim::LabDissemination& dissemination) {
    const QString subject = model.nodeName(dissemination.subject);
    const QString origin = model.nodeName(dissemination.origin);
    const QString text = TextFormat::escapeForDisplay(dissemination.text);
    switch (dissemination.kind) {
        case sim::UpdateKind::Alive:
            return tr("%1 is alive (incarnation %2)").arg(subject).arg(dissemination.incarnation);
        case sim::UpdateKind::Suspect:
            return tr("%1 suspected by %2").arg(subject, origin);
        case sim::UpdateKind::Dead:
            return tr("%1 declared dead by %2").arg(subject, origin);
        case sim::UpdateKind::Left:
            return tr("%1 left").arg(subject);
        case sim::UpdateKind::Text:
            return tr("Broadcast from %1: %2").arg(origin, text);
        case sim::UpdateKind::Meta:
            return tr("Metadata update from %1: %2").arg(subject, text);
    }
    return {};
}

QString DisseminationFormatter::formatProgress(const sim::LabDissemination& dissemination) {
    if (dissemination.notFound) {
        return tr("This update does not occur on the current branch.");
    }
    if (dissemination.searchProgress) {
        return tr("Searching for the first transmission of the update (%1%)")
            .arg(QLocale().toString(static_cast<int>(100 * *dissemination.searchProgress)));
    }
    const QString informed =
        tr("Received by %1 of %n node(s)", nullptr, static_cast<int>(dissemination.members))
            .arg(QLocale().toString(dissemination.informed));
    if (dissemination.supersededCount > 0) {
        return tr("%1 (%2 received a newer update instead)")
            .arg(informed, QLocale().toString(dissemination.supersededCount));
    }
    return dissemination.finished && dissemination.informed < dissemination.members
               ? tr("%1 (dissemination has ended)").arg(informed)
               : informed;
}

QString DisseminationFormatter::formatPredictionFormula(
    const sim::LabDissemination& dissemination) {
    const sim::DisseminationPrediction& theory = dissemination.prediction;
    const QString rate =
        theory.loss > 0
            ? tr("%1 (1 - %2)").arg(theory.fanOut).arg(QLocale().toString(theory.loss, 'g', 3))
            : QLocale().toString(theory.fanOut);
    const auto peers = theory.members > 0 ? theory.members - 1 : 0;
    const QString text =
        tr("Formula: 1 / (1 + %1 e^(-%2 t / %3 s)). Every %3 s, each node that has the update "
           "gossips it to random peers (fanout %4, packet loss %5%).")
            .arg(QLocale().toString(static_cast<qulonglong>(peers)), rate,
                 QLocale().toString(base::toSeconds(theory.interval), 'g', 3),
                 QLocale().toString(theory.fanOut), TextFormat::percent(100 * theory.loss));
    const std::uint64_t maximum = std::uint64_t{theory.retransmitLimit} * theory.members;
    return dissemination.transmissions && *dissemination.transmissions > maximum
               ? text + QLatin1Char(' ') +
                     tr("The number of transmissions exceeds the limit because a node resets its "
                        "retransmit count when other nodes confirm the update.")
               : text;
}

QList<DisseminationFormatter::MetricRow> DisseminationFormatter::metricRows(
    const sim::LabDissemination& dissemination) {
    const sim::DisseminationPrediction& theory = dissemination.prediction;
    const bool known = !theory.curve.empty();
    QList<MetricRow> all = {
        {tr("Time to reach 50% of nodes"), formatDelay(dissemination.timeToHalf),
         known ? formatDelay(theory.timeToHalf) : TextFormat::placeholder()},
        {tr("Time to reach 99% of nodes"), formatDelay(dissemination.timeTo99Percent),
         known ? formatDelay(theory.timeTo99Percent) : TextFormat::placeholder()},
        {tr("Time to reach all nodes"), formatDelay(dissemination.timeToAll),
         TextFormat::placeholder()},
    };
    QString valueText = TextFormat::placeholder();
    QString each = TextFormat::placeholder();
    if (dissemination.transmissions) {
        const auto count = static_cast<qint64>(*dissemination.transmissions);
        valueText = TextFormat::number(count);
        each = QLocale().toString(
            static_cast<double>(count) / std::max<double>(1, dissemination.members), 'f', 1);
    }
    const auto maximum =
        static_cast<qint64>(theory.retransmitLimit) * static_cast<qint64>(theory.members);
    // Each node whose own probe fails starts another broadcast of a suspicion.
    const QString limit = dissemination.kind == sim::UpdateKind::Suspect
                              ? tr("%1 per suspecting node")
                              : tr("at most %1");
    all.append({tr("Transmissions (UDP packets)"), valueText, limit.arg(maximum)});
    all.append({tr("Transmissions per node"), each, limit.arg(theory.retransmitLimit)});
    return all;
}

std::vector<TimeSeries> DisseminationFormatter::chartLines(
    const sim::LabDissemination& dissemination, double& end) {
    TimeSeries measured{tr("Measured"), {}, TimeSeries::Kind::Steps};
    if (dissemination.samples != nullptr) {
        for (const sim::CoverageSample& sample : *dissemination.samples) {
            const double fraction = 100 * sample.coverage();
            measured.points.push_back({base::toSeconds(sample.elapsed), fraction});
        }
    }
    end = std::max(0.5, 1.5 * base::toSeconds(dissemination.prediction.timeTo99Percent));
    if (!measured.points.empty()) {
        end = std::max(end, 1.15 * measured.points.back().seconds);
        const double until = base::toSeconds(dissemination.until - dissemination.startedAt);
        const double last = measured.points.back().value.value();
        measured.points.push_back({std::min(end, std::max(until, 0.0)), last});
    }
    TimeSeries expected = TimeSeries::makeReference(tr("Predicted"));
    for (const auto& [seconds, fraction] : dissemination.prediction.curve) {
        if (seconds <= end) {
            expected.points.push_back({seconds, 100 * fraction});
        }
    }
    if (!expected.points.empty() && expected.points.back().seconds < end) {
        const double last = expected.points.back().value.value();
        expected.points.push_back({end, last});
    }
    return {std::move(measured), std::move(expected)};
}

}  // namespace swimscope::gui
