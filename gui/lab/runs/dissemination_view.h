#pragma once

#include <QList>
#include <QWidget>
#include <memory>

#include "engine/sim/frame/lab_frame.h"

class QLabel;
class QPushButton;
class QStackedWidget;

namespace swimscope::gui {

class LabModel;
class TimeSeriesChart;
class DisseminationList;

/// Shows how one gossip update spreads: a list of updates, a chart of the measured and predicted
/// fraction of informed nodes, and metrics. Updates only while visible.
class DisseminationView final : public QWidget {
    Q_OBJECT

public:
    explicit DisseminationView(LabModel& model, QWidget* parent = nullptr);

protected:
    void showEvent(QShowEvent* event) override;

private:
    QWidget* makeToolBar();
    QWidget* makeUpdateList();
    QWidget* makeEmptyState();
    QWidget* makeContent();
    QWidget* makeMetricsTable(QWidget* parent);
    /// Returns the node that starts a broadcast: the selected node, else the node whose member list
    /// is displayed, else the first node.
    sim::HostId broadcastOrigin() const;
    void startBroadcast();
    void onFrame();
    void updateBroadcastButton();
    void showDissemination(const sim::LabDissemination& dissemination);

    LabModel& m_model;
    std::shared_ptr<const sim::LabDissemination> m_dissemination;
    QPushButton* m_start;
    QLabel* m_note;
    QLabel* m_listTitle;
    DisseminationList* m_list;
    QStackedWidget* m_stack;
    QLabel* m_emptyTitle;
    QLabel* m_emptyText;
    QLabel* m_title;
    QLabel* m_progress;
    TimeSeriesChart* m_chart;
    QLabel* m_formula;
    QList<QList<QLabel*>> m_metricLabels;
};

}  // namespace swimscope::gui
