#pragma once

#include <QList>
#include <QWidget>
#include <memory>

#include "engine/sim/frame/lab_frame.h"

class QGridLayout;
class QLabel;
class QPushButton;
class QStackedWidget;

namespace swimscope::gui {

class DetectionTable;
class LabModel;
class OptionPanel;
class TimeSeriesChart;

/// Compares two runs that share a seed and script but use different options. Shows a summary, a
/// metrics table, charts over virtual time and the detection times of killed nodes. Updates only
/// while visible.
class CompareView final : public QWidget {
    Q_OBJECT

public:
    explicit CompareView(LabModel& model, QWidget* parent = nullptr);

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeEmptyState();
    QWidget* makeContent();
    QWidget* makeMetricsTable(QWidget* parent);
    QWidget* makeCharts(QWidget* parent);
    void arrangeCharts();
    void startExampleComparison();
    void onFrame();
    void updateEmptyText();
    void showComparison(const sim::LabComparison& comparison);
    void showMetrics(const sim::LabComparison& comparison);
    void showCharts(const sim::LabComparison& comparison);

    LabModel& m_model;
    std::shared_ptr<const sim::LabComparison> m_comparison;
    OptionPanel* m_options;
    QStackedWidget* m_stack;
    QLabel* m_emptyText;
    QPushButton* m_example;
    QLabel* m_headline;
    QLabel* m_differences;
    QLabel* m_caveat;
    /// Cells of the metrics table, indexed by row and then column. The columns are metric name,
    /// current run, comparison run and difference. Row 0 is the header.
    QList<QList<QLabel*>> m_metricLabels;
    QGridLayout* m_chartGrid;
    QList<TimeSeriesChart*> m_charts;
    QLabel* m_killsTitle;
    DetectionTable* m_kills;
    int m_columns = 0;
};

}  // namespace swimscope::gui
