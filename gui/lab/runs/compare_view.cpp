#include "gui/lab/runs/compare_view.h"

#include <QFrame>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <algorithm>
#include <array>

#include "gui/lab/runs/comparison_formatter.h"
#include "gui/lab/runs/detection_table.h"
#include "gui/lab/runs/option_panel.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/charts/time_series_chart.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kMetricRows = 10;
constexpr int kMetricColumns = 4;
constexpr int kChartCount = 6;
constexpr int kMinWidthForTwoColumns = 560;

}  // namespace

CompareView::CompareView(LabModel& model, QWidget* parent) : QWidget(parent), m_model(model) {
    setObjectName(QStringLiteral("compareView"));
    QFrame* bar = makePanel(this, QStringLiteral("compareBar"), "bar");
    m_options = new OptionPanel(model, bar);
    makeColumnLayout(bar, {m_options});
    m_stack = makeWidget<QStackedWidget>(this, QStringLiteral("compareStack"));
    m_stack->addWidget(makeEmptyState());
    m_stack->addWidget(makeContent());
    makeColumnLayout(this, {bar, {m_stack, 1}});
    connect(&model, &LabModel::frameChanged, this, &CompareView::onFrame);
    setAccessibleName(tr("Compare two runs"));
    updateEmptyText();
}

QWidget* CompareView::makeEmptyState() {
    QFrame* empty = makePanel(m_stack, QStringLiteral("compareEmpty"), "surface");
    QLabel* title = makeParagraph(empty, QStringLiteral("compareEmptyTitle"), FontRole::Title);
    m_emptyText =
        makeParagraph(empty, QStringLiteral("compareEmptyText"), FontRole::Body, "secondary");
    for (QLabel* label : {title, m_emptyText}) {
        label->setMaximumWidth(scaled(560));
    }
    m_example = makeButton(empty, QStringLiteral("compareExample"), "primary");
    m_example->setText(tr("Run Lifeguard example"));
    connect(m_example, &QPushButton::clicked, this, &CompareView::startExampleComparison);
    makeColumnLayout(empty,
                     {title, m_emptyText, Spacing{4}, {m_example, 0, Qt::AlignLeft}, Stretch{}},
                     {.margins = {24, 24, 24, 24}, .spacing = 10});
    title->setText(tr("Compare this run with different options"));
    return empty;
}

QWidget* CompareView::makeContent() {
    QScrollArea* scroll = makeScrollArea(m_stack, QStringLiteral("compareScroll"));
    enableKeyboardScrolling(*scroll);
    scroll->setAccessibleName(tr("Comparison"));
    QFrame* content = makePanel(scroll, QStringLiteral("compareContent"), "surface");
    m_headline = makeParagraph(content, QStringLiteral("compareHeadline"), FontRole::Title);
    m_differences =
        makeParagraph(content, QStringLiteral("compareSummary"), FontRole::Small, "secondary");
    m_caveat = makeParagraph(content, QStringLiteral("compareCaveat"), FontRole::Small, "warning");
    m_killsTitle = makeLabel(content, QStringLiteral("compareKillsTitle"), FontRole::Heading);
    m_killsTitle->setText(tr("Failure detection times"));
    m_kills = new DetectionTable(content);
    makeColumnLayout(
        content,
        {m_headline, m_differences, m_caveat, Spacing{6}, makeMetricsTable(content), Spacing{8},
         makeCharts(content), Spacing{8}, m_killsTitle, m_kills, Stretch{}},
        {.margins = {16, 12, 16, 16}, .spacing = 6});
    scroll->setWidget(content);
    return scroll;
}

QWidget* CompareView::makeMetricsTable(QWidget* parent) {
    auto* metrics = makeWidget<QWidget>(parent, QStringLiteral("compareMetrics"));
    auto* grid = new QGridLayout(metrics);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(20);
    grid->setVerticalSpacing(3);
    for (int row = 0; row <= kMetricRows; ++row) {
        QList<QLabel*> labels;
        for (int column = 0; column < kMetricColumns; ++column) {
            const bool head = row == 0;
            const bool number = column == 1 || column == 2;
            const FontRole bodyFont = number ? FontRole::BodyStrong : FontRole::Body;
            auto* label = makeLabel(
                metrics, QStringLiteral("compareFigure%1-%2").arg(row).arg(column),
                head ? FontRole::SmallStrong : bodyFont, head || !number ? "secondary" : nullptr);
            grid->addWidget(label, row, column, number ? Qt::AlignRight : Qt::AlignLeft);
            labels << label;
        }
        m_metricLabels << labels;
    }
    grid->setColumnStretch(kMetricColumns - 1, 1);
    return metrics;
}

QWidget* CompareView::makeCharts(QWidget* parent) {
    auto* charts = makeWidget<QWidget>(parent, QStringLiteral("compareCharts"));
    m_chartGrid = new QGridLayout(charts);
    m_chartGrid->setContentsMargins(0, 0, 0, 0);
    m_chartGrid->setHorizontalSpacing(16);
    m_chartGrid->setVerticalSpacing(12);
    for (int i = 0; i < kChartCount; ++i) {
        auto* chart = new TimeSeriesChart(charts);
        chart->setObjectName(QStringLiteral("compareChart%1").arg(i));
        setScaledHeight(*chart, chart->sizeHint().height());
        connect(chart, &TimeSeriesChart::crosshairMoved, this,
                [this](std::optional<double> seconds) {
                    for (TimeSeriesChart* other : std::as_const(m_charts)) {
                        other->setCrosshair(seconds);
                    }
                });
        m_charts << chart;
    }
    return charts;
}

void CompareView::arrangeCharts() {
    const int columns = width() >= scaled(kMinWidthForTwoColumns) ? 2 : 1;
    if (columns == m_columns) {
        return;
    }
    m_columns = columns;
    for (int i = 0; i < kChartCount; ++i) {
        m_chartGrid->addWidget(m_charts[i], i / columns, i % columns);
    }
    m_chartGrid->setColumnStretch(0, 1);
    m_chartGrid->setColumnStretch(1, columns == 2 ? 1 : 0);
}

/// Starts the classic Lifeguard experiment. A few nodes stall periodically, and the current run is
/// compared with a run that has Lifeguard disabled.
void CompareView::startExampleComparison() {
    constexpr int kStallSeconds = 6;
    constexpr std::size_t kMaxStalledNodes = 4;
    m_model.requestCommand(makeComparisonCommand(ComparisonFormatter::presets().front().options));
    const std::size_t nodes = m_model.frame().nodes.size();
    const std::size_t stalled = std::clamp<std::size_t>(nodes / 8, 1, kMaxStalledNodes);
    for (std::size_t i = 0; i < stalled && nodes > 1; ++i) {
        sim::Stutter stutter;
        stutter.host = static_cast<sim::HostId>(nodes - i);
        stutter.blocked = std::chrono::seconds(kStallSeconds);
        stutter.open = std::chrono::milliseconds(64);
        m_model.requestFault(stutter);
    }
    m_model.requestCommand(sim::ResumePlayback{});
}

void CompareView::onFrame() {
    if (!isVisible()) {
        return;
    }
    const sim::LabFrame& frame = m_model.frame();
    m_options->setVisible(!frame.live);
    m_example->setVisible(!frame.live);
    m_example->setEnabled(frame.nodes.size() > 1);
    m_example->setToolTip(frame.nodes.size() > 1 ? QString()
                                                 : tr("Requires a lab with at least two nodes"));
    updateEmptyText();
    if (frame.comparison == m_comparison && m_comparison != nullptr) {
        return;
    }
    m_comparison = frame.comparison;
    m_stack->setCurrentIndex(m_comparison ? 1 : 0);
    if (m_comparison != nullptr) {
        showComparison(*m_comparison);
    }
}

void CompareView::showComparison(const sim::LabComparison& comparison) {
    m_headline->setText(ComparisonFormatter::headline(comparison));
    m_differences->setText(ComparisonFormatter::formatDifferences(comparison));
    setTextOrHide(*m_caveat, ComparisonFormatter::comparabilityWarning(comparison));
    showMetrics(comparison);
    showCharts(comparison);
    const bool kills = !comparison.baseline.detections.empty();
    m_killsTitle->setVisible(kills);
    m_kills->setVisible(kills);
    m_kills->showDetections(m_model, comparison);
}

void CompareView::showMetrics(const sim::LabComparison& comparison) {
    const auto metrics = ComparisonFormatter::metricRows(comparison);
    const QString variantName =
        ComparisonFormatter::formatOverrides(ComparisonFormatter::extractOverrides(comparison));
    const QStringList headers = {QString(), tr("This run"), tr("Other run"),
                                 tr("This run vs. other")};
    for (int column = 0; column < kMetricColumns; ++column) {
        m_metricLabels[0][column]->setText(headers[column]);
    }
    m_metricLabels[0][2]->setToolTip(variantName);
    for (int row = 1; row <= kMetricRows; ++row) {
        const auto& metric = metrics[static_cast<std::size_t>(row - 1)];
        const std::array texts = {metric.name, metric.baseline, metric.variant, metric.difference};
        for (int column = 0; column < kMetricColumns; ++column) {
            QLabel* label = m_metricLabels[row][column];
            label->setText(texts[static_cast<std::size_t>(column)]);
            label->setAccessibleName(column == 0 ? metric.name
                                                 : metric.name + QLatin1Char(' ') +
                                                       m_metricLabels[0][column]->text());
        }
    }
}

void CompareView::showCharts(const sim::LabComparison& comparison) {
    const auto charts = ComparisonFormatter::chartSpecs();
    const QString variantName =
        ComparisonFormatter::formatOverrides(ComparisonFormatter::extractOverrides(comparison));
    const double end =
        std::max(1.0, base::toSeconds(comparison.baseline.now.at.time_since_epoch()));
    for (int i = 0; i < kChartCount; ++i) {
        const ComparisonFormatter::ChartSpec& spec = charts[static_cast<std::size_t>(i)];
        m_charts[i]->setTitle(spec.title);
        m_charts[i]->setValueAxis(spec.format, spec.minUpperBound);
        m_charts[i]->setSeries(
            {{tr("This run"), spec.points(comparison.baseline)},
             TimeSeries::makeReference(variantName, spec.points(comparison.variant))},
            0, end);
    }
}

void CompareView::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    arrangeCharts();
    onFrame();
}

void CompareView::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    arrangeCharts();
}

void CompareView::updateEmptyText() {
    m_emptyText->setText(
        m_model.frame().live
            ? tr("Comparison is available only in a simulation because a live lab cannot be "
                 "replayed.")
            : tr("A second simulation runs alongside this one, using the same nodes, random seed "
                 "and script. Faults that you apply to a node affect both runs. Choose options for "
                 "the other run above, or try the example, which stalls a few nodes for 6 s at a "
                 "time and disables Lifeguard in the other run. You can undo the example's "
                 "faults."));
}

}  // namespace swimscope::gui

#include "moc_compare_view.cpp"
