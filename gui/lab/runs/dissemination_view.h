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
class RunChart;
class DisseminationList;

/// How one update spreads: which one, the share of nodes that know it over time against the
/// formula, and the figures. Looks at new pictures while it is on the screen only.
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
    /// Who starts a broadcast: the selected node, else the viewpoint, else the first.
    sim::HostId broadcastOrigin() const;
    void startBroadcast();
    void onFrame();
    void updateBroadcastButton();
    void showDissemination(const sim::LabDissemination& dissemination);
    void retranslate();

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
    RunChart* m_chart;
    QLabel* m_formula;
    QList<QList<QLabel*>> m_metricLabels;
};

}  // namespace swimscope::gui
