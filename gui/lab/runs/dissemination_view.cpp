#include "gui/lab/runs/dissemination_view.h"

#include <QFrame>
#include <QGridLayout>
#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <array>

#include "gui/lab/panels/process_fault.h"
#include "gui/lab/runs/dissemination_formatter.h"
#include "gui/lab/runs/dissemination_list.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/charts/time_series_chart.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kSpreadRows = 5;
constexpr int kSpreadColumns = 3;
constexpr int kChooserWidth = 240;
constexpr int kSpreadChartHeight = 230;

}  // namespace

DisseminationView::DisseminationView(LabModel& model, QWidget* parent)
    : QWidget(parent), m_model(model) {
    setObjectName(QStringLiteral("disseminationView"));
    m_stack = makeWidget<QStackedWidget>(this, QStringLiteral("disseminationStack"));
    m_stack->addWidget(makeEmptyState());
    m_stack->addWidget(makeContent());
    auto* row = makeRowLayout(nullptr, {makeUpdateList(), {m_stack, 1}});
    makeColumnLayout(this, {makeToolBar(), {row, 1}});
    connect(&model, &LabModel::frameChanged, this, &DisseminationView::onFrame);
    connect(&model, &LabModel::selectionChanged, this, &DisseminationView::updateBroadcastButton);
    setAccessibleName(tr("Update dissemination"));
    m_chart->setValueAxis(
        [](double value) { return tr("%1%").arg(QLocale().toString(value, 'f', 0)); }, 100);
    updateBroadcastButton();
}

QWidget* DisseminationView::makeToolBar() {
    QFrame* bar = makePanel(this, QStringLiteral("disseminationBar"), "bar");
    m_start = makeButton(bar, QStringLiteral("broadcastStart"), "primary");
    m_note = makeParagraph(bar, QStringLiteral("broadcastNote"), FontRole::Small, "secondary");
    makeRowLayout(bar, {m_start, {m_note, 1}}, {.margins = {12, 8, 12, 8}, .spacing = 12});
    connect(m_start, &QPushButton::clicked, this, &DisseminationView::startBroadcast);
    return bar;
}

QWidget* DisseminationView::makeUpdateList() {
    QFrame* chooser = makePanel(this, QStringLiteral("updateChooser"), "profiles");
    chooser->setFixedWidth(scaled(kChooserWidth));
    m_listTitle = makeLabel(chooser, QStringLiteral("disseminationListTitle"), FontRole::Heading);
    m_listTitle->setIndent(12);
    m_listTitle->setMinimumHeight(scaled(30));
    m_listTitle->setText(tr("Updates"));
    m_list = new DisseminationList(m_model, chooser);
    m_list->setAccessibleName(tr("Updates on this branch, newest first"));
    makeColumnLayout(chooser, {m_listTitle, {m_list, 1}}, {.margins = {0, 0, 1, 0}});
    connect(m_list, &DisseminationList::updateSelected, this,
            [this](const sim::TimelineMark& mark) {
                m_model.requestCommand(sim::TrackDissemination{mark});
            });
    return chooser;
}

QWidget* DisseminationView::makeEmptyState() {
    QFrame* empty = makePanel(m_stack, QStringLiteral("disseminationEmpty"), "surface");
    m_emptyTitle = makeParagraph(empty, QStringLiteral("disseminationEmptyTitle"), FontRole::Title);
    m_emptyTitle->setText(tr("No update selected"));
    m_emptyText =
        makeParagraph(empty, QStringLiteral("disseminationEmptyText"), FontRole::Body, "secondary");
    m_emptyText->setText(
        tr("Gossip spreads like an epidemic. Each node that receives an update keeps sending it to "
           "a few random peers until the retransmit limit is reached. To compare the measured "
           "spread with the prediction, select an update from the list or start a broadcast."));
    for (QLabel* label : {m_emptyTitle, m_emptyText}) {
        label->setMaximumWidth(scaled(520));
    }
    makeColumnLayout(empty, {m_emptyTitle, m_emptyText, Stretch{}},
                     {.margins = {24, 24, 24, 24}, .spacing = 10});
    return empty;
}

QWidget* DisseminationView::makeContent() {
    QScrollArea* scroll = makeScrollArea(m_stack, QStringLiteral("disseminationScroll"));
    QFrame* content = makePanel(scroll, QStringLiteral("disseminationContent"), "surface");
    m_title = makeParagraph(content, QStringLiteral("disseminationTitle"), FontRole::Title);
    m_progress = makeParagraph(content, QStringLiteral("disseminationProgress"), FontRole::Body,
                               "secondary");
    m_formula =
        makeParagraph(content, QStringLiteral("disseminationFormula"), FontRole::Small, "hint");
    m_chart = new TimeSeriesChart(content);
    m_chart->setObjectName(QStringLiteral("disseminationChart"));
    m_chart->setTitle(tr("Nodes reached over time"));
    setScaledHeight(*m_chart, kSpreadChartHeight);
    makeColumnLayout(content,
                     {m_title, m_progress, Spacing{4}, m_chart, Spacing{6},
                      makeMetricsTable(content), Spacing{4}, m_formula, Stretch{}},
                     {.margins = {16, 12, 16, 16}, .spacing = 6});
    scroll->setWidget(content);
    return scroll;
}

QWidget* DisseminationView::makeMetricsTable(QWidget* parent) {
    auto* metrics = makeWidget<QWidget>(parent, QStringLiteral("disseminationMetrics"));
    auto* grid = new QGridLayout(metrics);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(20);
    grid->setVerticalSpacing(3);
    for (int row = 0; row <= kSpreadRows; ++row) {
        QList<QLabel*> labels;
        for (int column = 0; column < kSpreadColumns; ++column) {
            const bool strong = column == 1 && row > 0;
            const FontRole bodyFont = strong ? FontRole::BodyStrong : FontRole::Body;
            auto* label = makeLabel(
                metrics, QStringLiteral("disseminationFigure%1-%2").arg(row).arg(column),
                row == 0 ? FontRole::SmallStrong : bodyFont, strong ? nullptr : "secondary");
            // When space is short, shrink the name column rather than the numbers.
            label->setMinimumWidth(column == 0 ? 1 : 0);
            grid->addWidget(label, row, column, column == 0 ? Qt::AlignLeft : Qt::AlignRight);
            labels << label;
        }
        m_metricLabels << labels;
    }
    grid->setColumnStretch(kSpreadColumns, 1);
    return metrics;
}

sim::HostId DisseminationView::broadcastOrigin() const {
    const sim::LabFrame& frame = m_model.frame();
    const sim::HostId chosen =
        m_model.currentHost() != sim::kNoHost ? m_model.currentHost() : frame.viewpoint;
    return chosen != sim::kNoHost || frame.nodes.empty() ? chosen : frame.nodes.front().id;
}

void DisseminationView::startBroadcast() {
    m_model.requestCommand(sim::StartBroadcast{broadcastOrigin()});
}

void DisseminationView::onFrame() {
    if (!isVisible()) {
        return;
    }
    const sim::LabFrame& frame = m_model.frame();
    m_list->refresh();
    if (frame.dissemination != m_dissemination) {
        m_dissemination = frame.dissemination;
        m_stack->setCurrentIndex(m_dissemination ? 1 : 0);
        if (m_dissemination != nullptr) {
            showDissemination(*m_dissemination);
        }
    }
    if (m_dissemination != nullptr && !m_dissemination->searchProgress) {
        m_chart->setPlayhead(base::toSeconds(frame.now - m_dissemination->startedAt));
    }
    updateBroadcastButton();
}

void DisseminationView::updateBroadcastButton() {
    const sim::LabFrame& frame = m_model.frame();
    m_start->setText(tr("Broadcast from %1").arg(m_model.nodeName(broadcastOrigin())));
    // Disable the broadcast button unless the sending node is running. A graceful leave has the
    // same precondition, so reuse the check for Leave. The simulator checks any other conditions.
    const QString disabledReason =
        ProcessFault::unavailableReason(ProcessFault::Leave, m_model, broadcastOrigin());
    m_start->setEnabled(!frame.live && broadcastOrigin() != sim::kNoHost &&
                        disabledReason.isEmpty());
    m_start->setToolTip(disabledReason);
    const bool isPaused = m_dissemination != nullptr && !m_dissemination->searchProgress &&
                          !m_dissemination->finished && !m_dissemination->notFound &&
                          m_dissemination->informed < m_dissemination->members && !frame.running;
    if (frame.live) {
        m_note->setText(
            tr("Update tracking is available only in a simulation because it "
               "requires access to every node's internal state."));
    } else if (isPaused) {
        m_note->setText(tr("The simulation is stopped. Run it to see the update spread."));
    } else {
        m_note->clear();
    }
}

void DisseminationView::showDissemination(const sim::LabDissemination& dissemination) {
    const bool found = !dissemination.searchProgress && !dissemination.notFound;
    m_title->setText(found ? DisseminationFormatter::title(m_model, dissemination)
                           : DisseminationFormatter::describeUpdate(m_model, dissemination.mark,
                                                                    tr("user message")));
    m_progress->setText(DisseminationFormatter::formatProgress(dissemination));
    m_formula->setText(found ? DisseminationFormatter::formatPredictionFormula(dissemination)
                             : QString());
    double end = 1;
    auto lines = DisseminationFormatter::chartLines(dissemination, end);
    m_chart->setSeries(std::move(lines), 0, end);
    const auto metrics = DisseminationFormatter::metricRows(dissemination);
    const QStringList headers = {QString(), tr("Measured"), tr("Predicted")};
    for (int column = 0; column < kSpreadColumns; ++column) {
        m_metricLabels[0][column]->setText(headers[column]);
    }
    for (int row = 1; row <= kSpreadRows; ++row) {
        const DisseminationFormatter::MetricRow& metric = metrics[row - 1];
        const std::array texts = {metric.name, metric.measured, metric.expected};
        for (int column = 0; column < kSpreadColumns; ++column) {
            QLabel* label = m_metricLabels[row][column];
            label->setText(texts[static_cast<std::size_t>(column)]);
            label->setAccessibleName(
                column == 0 ? metric.name : metric.name + QLatin1Char(' ') + headers[column]);
        }
    }
}

void DisseminationView::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    onFrame();
}

}  // namespace swimscope::gui

#include "moc_dissemination_view.cpp"
