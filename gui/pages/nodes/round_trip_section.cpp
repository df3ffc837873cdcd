#include "gui/pages/nodes/round_trip_section.h"

#include <QLabel>
#include <QLocale>
#include <algorithm>
#include <cmath>
#include <optional>

#include "engine/monitor/recording/timeline/wall_time_scale.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_text.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/charts/time_series_chart.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kRttChartHeight = 76;
/// Limits of the time axis without a recording.
constexpr base::Duration kMinRttSpan = std::chrono::minutes(1);
constexpr base::Duration kMaxRttSpan = std::chrono::minutes(10);

std::optional<double> toChartValue(std::optional<base::Duration> rtt) {
    return rtt ? std::optional(base::toMilliseconds(*rtt)) : std::nullopt;
}

/// Returns true if nothing was measured before sample `i`, because the cluster was not observed or
/// the pings paused. The ping interval depends on the cluster size, so a pause is recognized by
/// comparison with the adjacent intervals.
bool followsRttGap(const std::vector<RttSample>& samples, std::size_t i,
                   const std::vector<recording::TimeRange>& gaps) {
    constexpr double kMinPauseSeconds = 15;
    constexpr double kPauseFactor = 4;
    if (i == 0) {
        return false;
    }
    for (const recording::TimeRange& gap : gaps) {
        if (gap.from < samples[i].at && gap.until > samples[i - 1].at) {
            return true;
        }
    }
    const auto secondsBefore = [&samples](std::size_t k) {
        return k > 0 && k < samples.size()
                   ? base::toSeconds(timeBetween(samples[k - 1].at, samples[k].at))
                   : 0.0;
    };
    const double usual = std::max(secondsBefore(i - 1), secondsBefore(i + 1));
    return secondsBefore(i) > std::max(kMinPauseSeconds, kPauseFactor * usual);
}

/// The times of the result are seconds since `origin`.
TimeSeries toRttSeries(const std::vector<RttSample>& samples, base::WallTime origin,
                       const std::vector<recording::TimeRange>& gaps = {}) {
    TimeSeries series{RoundTripSection::tr("RTT"), {}, TimeSeries::Kind::Samples};
    for (const RttSample& sample : samples) {
        series.points.push_back({base::toSeconds(timeBetween(origin, sample.at)),
                                 toChartValue(sample.rtt), toChartValue(sample.peak),
                                 followsRttGap(samples, series.points.size(), gaps)});
    }
    return series;
}

}  // namespace

RoundTripSection::RoundTripSection(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("rttSection"));
    m_title = makeLabel(this, QStringLiteral("rttTitle"), FontRole::SmallStrong, "secondary");
    m_latest = makeLabel(this, QStringLiteral("rttLatest"), FontRole::Page);
    m_statistics = makeParagraph(this, QStringLiteral("rttNumbers"), FontRole::Small, "secondary");
    m_chart = makeWidget<TimeSeriesChart>(this, QStringLiteral("rttChart"));
    m_chart->setAccessibleName(tr("Round-trip time chart"));
    m_chart->setValueAxis(
        [](double value) {
            return tr("%1 ms").arg(QLocale().toString(std::round(10 * value) / 10));
        },
        1);
    setScaledHeight(*m_chart, kRttChartHeight);
    makeColumnLayout(this, {m_title, m_latest, m_statistics, Spacing{4}, m_chart}, {.spacing = 2});
}

void RoundTripSection::showNode(const NodeRecord& record,
                                const std::optional<NodeHistory>& recorded, base::WallTime now) {
    m_title->setText(record.isRttOverTcp ? tr("Round-trip time over TCP") : tr("Round-trip time"));
    std::vector<RttSample> samples = recorded ? recorded->rtt : record.rtt;
    if (recorded) {
        m_chart->setSeries({toRttSeries(samples, base::WallTime(), recorded->gaps)},
                           recorded->range, recorded->gaps);
    } else {
        std::erase_if(samples, [now](const RttSample& old) {
            return timeBetween(old.at, now) > kMaxRttSpan;
        });
        const base::WallTime oldest = samples.empty() ? now : samples.front().at;
        const base::Duration span = std::max(kMinRttSpan, timeBetween(oldest, now));
        m_chart->setSeries({toRttSeries(samples, now)}, -base::toSeconds(span), 0);
    }
    const bool hasCursor = recorded && recorded->cursor;
    m_chart->setPlayhead(hasCursor ? std::optional(recording::toEpochSeconds(*recorded->cursor))
                                   : std::nullopt);
    m_chart->setVisible(!samples.empty());
    const bool expectsSamples = record.isMeasured && !record.isDeadOrLeft() && !record.isPolled;
    setVisible(!record.isLocal && (expectsSamples || !samples.empty()));
    const std::optional<base::Duration> latest = displayedRtt(record);
    setTextOrHide(*m_latest, latest ? TextFormat::rtt(latest) : QString());
    m_statistics->setText(formatStatistics(summarizeRtt(samples), displayedLoss(record)));
}

QString RoundTripSection::formatStatistics(const RttSummary& summary,
                                           std::optional<double> lossPercent) {
    if (summary.samples == 0) {
        return tr("No samples");
    }
    if (!summary.median) {
        return tr("No response");
    }
    QString times = tr("median %1, peak %2")
                        .arg(TextFormat::rtt(summary.median), TextFormat::rtt(summary.peak));
    if (!lossPercent) {
        return times;
    }
    // The median and the peak cover the whole chart, but the loss covers only the latest pings.
    return tr("%1, recent loss %2%").arg(times, TextFormat::percent(lossPercent));
}

}  // namespace swimscope::gui

#include "moc_round_trip_section.cpp"
