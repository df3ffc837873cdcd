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
    onLanguageChange(*title, [title] { title->setText(tr("Round-trip time")); });
}

void RoundTripSection::showNode(const NodeRecord& record, qint64 now) {
    m_chart->setSamples(record.rtt, now);
    m_chart->setVisible(!record.isLocal);
    // Hide the section if the node has left. In Observe mode, also hide it while there are no RTT
    // samples.
    setVisible(record.state() != MemberState::Left && (!record.isPolled || !record.rtt.empty()));
    m_statistics->setText(formatStatistics(record));
}

QString RoundTripSection::formatStatistics(const NodeRecord& record) {
    const RttSummary summary = record.rttSummary();
    if (record.isLocal) {
        return tr("Not measured for the local node");
    }
    if (summary.samples == 0) {
        return tr("No samples");
    }
    const QString times =
        tr("min %1  median %2  p99 %3 ms")
            .arg(formatTwoDecimals(summary.min), formatTwoDecimals(summary.median),
                 formatTwoDecimals(summary.p99));
    return summary.lossPercent
               ? tr("%1  loss %2%").arg(times, TextFormat::percent(summary.lossPercent))
               : times;
}

}  // namespace swimscope::gui

#include "moc_round_trip_section.cpp"
