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

QString DisseminationFormatter::describeStart(const LabModel& model, const sim::Mark& mark,
                                              const QString& payload) {
    const QString host = model.nodeName(mark.host);
    const QString observer = model.nodeName(mark.observer);
    switch (mark.kind) {
        case sim::MarkKind::Started:
            return tr("%1 starts").arg(host);
        case sim::MarkKind::Suspected:
            return tr("%1 suspects %2").arg(observer, host);
        case sim::MarkKind::Refuted:
            return tr("%1 is alive after all").arg(host);
        case sim::MarkKind::Died:
            return tr("%1 declares %2 dead").arg(observer, host);
        case sim::MarkKind::Left:
            return tr("%1 has left").arg(host);
        case sim::MarkKind::OtherFault:
            return payload.isEmpty() ? QString() : tr("%1 tells all: %2").arg(host, payload);
        case sim::MarkKind::Killed:
        case sim::MarkKind::Leaving:
        case sim::MarkKind::Message:
            break;
    }
    return {};
}

Glyph DisseminationFormatter::glyph(sim::MarkKind kind) {
    switch (kind) {
        case sim::MarkKind::Suspected:
            return Glyph::Suspect;
        case sim::MarkKind::Died:
        case sim::MarkKind::Killed:
            return Glyph::Dead;
        case sim::MarkKind::Left:
        case sim::MarkKind::Leaving:
            return Glyph::Left;
        case sim::MarkKind::Started:
        case sim::MarkKind::Refuted:
            return Glyph::Alive;
        case sim::MarkKind::OtherFault:
        case sim::MarkKind::Message:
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
    const QString text = TextFormat::text(dissemination.text);
    switch (dissemination.kind) {
        case sim::UpdateKind::Alive:
            return tr("%1 is alive, incarnation %2").arg(subject).arg(dissemination.incarnation);
        case sim::UpdateKind::Suspect:
            return tr("%1 is suspect, says %2").arg(subject, origin);
        case sim::UpdateKind::Dead:
            return tr("%1 is dead, says %2").arg(subject, origin);
        case sim::UpdateKind::Left:
            return tr("%1 has left").arg(subject);
        case sim::UpdateKind::Text:
            return tr("%1 told all: %2").arg(origin, text);
        case sim::UpdateKind::Meta:
            return tr("%1 has new metadata: %2").arg(subject, text);
    }
    return {};
}

QString DisseminationFormatter::progress(const sim::LabDissemination& dissemination) {
    if (dissemination.notFound) {
        return tr("On this branch it does not happen.");
    }
    if (dissemination.searchProgress) {
        return tr("Looking for its beginning: %1 %")
            .arg(QLocale().toString(static_cast<int>(100 * *dissemination.searchProgress)));
    }
    const QString informed =
        tr("%1 of %n node(s) know it", nullptr, static_cast<int>(dissemination.members))
            .arg(QLocale().toString(dissemination.informed));
    if (dissemination.supersededCount > 0) {
        return tr("%1, %2 have newer news of it instead")
            .arg(informed, QLocale().toString(dissemination.supersededCount));
    }
    return dissemination.finished && dissemination.informed < dissemination.members
               ? tr("%1; it is told no more").arg(informed)
               : informed;
}

QString DisseminationFormatter::formula(const sim::LabDissemination& dissemination) {
    const sim::SpreadTheory& theory = dissemination.theory;
    const QString rate =
        theory.loss > 0
            ? tr("%1 (1 - %2)").arg(theory.fanOut).arg(QLocale().toString(theory.loss, 'g', 3))
            : QLocale().toString(theory.fanOut);
    const auto peers = theory.members > 0 ? theory.members - 1 : 0;
    const QString text =
        tr("Formula: 1 / (1 + %1 e^(-%2 t / %3 s)). Each node that knows tells %4 others every "
           "%3 s, chosen at random; loss %5 %.")
            .arg(QLocale().toString(static_cast<qulonglong>(peers)), rate,
                 QLocale().toString(base::toSeconds(theory.interval), 'g', 3),
                 QLocale().toString(theory.fanOut), TextFormat::percent(100 * theory.loss));
    const std::uint64_t maximum = std::uint64_t{theory.retransmitLimit} * theory.members;
    return dissemination.transmissions && *dissemination.transmissions > maximum
               ? text + QLatin1Char(' ') +
                     tr("It was told more often, because a node begins to count anew when further "
                        "nodes say the same.")
               : text;
}

QList<DisseminationFormatter::MetricRow> DisseminationFormatter::metricRows(
    const sim::LabDissemination& dissemination) {
    const sim::SpreadTheory& theory = dissemination.theory;
    const bool known = !theory.curve.empty();
    QList<MetricRow> all = {
        {tr("Half of the nodes knew after"), formatDelay(dissemination.timeToHalf),
         known ? formatDelay(theory.timeToHalf) : TextFormat::placeholder()},
        {tr("99 % of the nodes knew after"), formatDelay(dissemination.timeTo99Percent),
         known ? formatDelay(theory.timeTo99Percent) : TextFormat::placeholder()},
        {tr("All knew after"), formatDelay(dissemination.timeToAll), TextFormat::placeholder()},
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
    all.append({tr("Times told, in datagrams"), valueText, tr("at most %1").arg(maximum)});
    all.append({tr("Times told by each node"), each, tr("at most %1").arg(theory.retransmitLimit)});
    return all;
}

std::vector<RunChart::Line> DisseminationFormatter::chartLines(
    const sim::LabDissemination& dissemination, double& end) {
    RunChart::Line measured{tr("measured"), {}, /*steps=*/true};
    if (dissemination.samples != nullptr) {
        for (const sim::CoverageSample& sample : *dissemination.samples) {
            const double fraction = 100 * sample.coverage();
            measured.points.push_back({base::toSeconds(sample.elapsed), fraction, fraction});
        }
    }
    end = std::max(0.5, 1.5 * base::toSeconds(dissemination.theory.timeTo99Percent));
    if (!measured.points.empty()) {
        end = std::max(end, 1.15 * measured.points.back().seconds);
        const double until = base::toSeconds(dissemination.until - dissemination.startedAt);
        const double last = measured.points.back().high;
        measured.points.push_back({std::min(end, std::max(until, 0.0)), last, last});
    }
    RunChart::Line expected{tr("formula"), {}, false};
    for (const auto& [seconds, fraction] : dissemination.theory.curve) {
        if (seconds <= end) {
            expected.points.push_back({seconds, 100 * fraction, 100 * fraction});
        }
    }
    if (!expected.points.empty() && expected.points.back().seconds < end) {
        const double last = expected.points.back().high;
        expected.points.push_back({end, last, last});
    }
    return {std::move(measured), std::move(expected)};
}

}  // namespace swimscope::gui
