#include "gui/pages/nodes/round_trip_section.h"

#include <QLabel>
#include <QLocale>
#include <optional>

#include "gui/models/common/text_format.h"
#include "gui/widgets/charts/rtt_chart.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

QString formatTwoDecimals(std::optional<double> value) {
    return value ? QLocale().toString(*value, 'f', 2) : TextFormat::placeholder();
}

}  // namespace

RoundTripSection::RoundTripSection(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("rttSection"));
    QLabel* title = makeLabel(this, QStringLiteral("rttTitle"), FontRole::Heading);
    m_statistics = makeParagraph(this, QStringLiteral("rttNumbers"), FontRole::Small, "secondary");
    m_chart = new RttChart(this);
    makeColumnLayout(this, {title, m_statistics, m_chart}, {.spacing = 4});
    title->setText(tr("Round-trip time"));
}

void RoundTripSection::showNode(const NodeRecord& record,
                                const std::optional<NodeHistory>& recorded, qint64 now) {
    const bool isRecorded = recorded && !recorded->rtt.empty();
    isRecorded ? m_chart->setRecording(*recorded) : m_chart->setSamples(record.rtt, now);
    m_chart->setVisible(!record.isLocal);
    // Without recorded RTTs, hide the section if the node has left. In Observe mode, also hide it
    // while there are no RTT samples.
    setVisible(isRecorded ||
               (record.state() != MemberState::Left && (!record.isPolled || !record.rtt.empty())));
    m_statistics->setText(
        record.isLocal ? tr("Not measured for the local node")
                       : formatStatistics(isRecorded ? recorded->rttSummary : record.rttSummary()));
}

QString RoundTripSection::formatStatistics(const RttSummary& summary) {
    if (summary.samples == 0) {
        return tr("No samples");
    }
    if (!summary.median) {
        return tr("No response to %n ping(s)", nullptr, static_cast<int>(summary.samples));
    }
    const QString median = formatTwoDecimals(summary.median);
    const QString p99 = formatTwoDecimals(summary.p99);
    const QString times =
        summary.min
            ? tr("min %1  median %2  p99 %3 ms").arg(formatTwoDecimals(summary.min), median, p99)
            : tr("median %1  peak %2 ms").arg(median, p99);
    return summary.lossPercent
               ? tr("%1  loss %2%").arg(times, TextFormat::percent(summary.lossPercent))
               : times;
}

}  // namespace swimscope::gui

#include "moc_round_trip_section.cpp"
