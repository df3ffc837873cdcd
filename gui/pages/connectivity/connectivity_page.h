#pragma once

#include "engine/base/time.h"
#include "gui/models/common/node_name.h"
#include "gui/pages/table_page.h"

class QLabel;
class QListWidget;
class QPushButton;
class QStackedWidget;

namespace swimscope::gui {

class PropertyGrid;
class ConnectivityMatrix;
class ConnectivityModel;

/// The Connectivity page: reachability and round-trip times between nodes, measured with indirect
/// probes, and a list of anomalous links.
class ConnectivityPage final : public TablePage {
    Q_OBJECT

public:
    explicit ConnectivityPage(ConnectivityModel& model, QWidget* parent = nullptr);
    ConnectivityMatrix& matrix() { return *m_matrix; }
    void selectPair(const NodeName& from, const NodeName& to);
    ExportTable exportRows(RowScope which) const override;
    RowContext rowContext() const override;
    void tick(base::WallTime now);
    /// Sets the reason why links cannot be measured now. An empty string enables measuring.
    void setUnavailableReason(const QString& reason);

Q_SIGNALS:
    void measureRequested();

protected:
    void showEvent(QShowEvent* event) override;

private:
    enum DetailField { Forward, Reverse, Measured, Timeout, Delivers };

    QWidget* makeToolBar();
    QWidget* makeEmptyView();
    QWidget* makeSidePanel();
    QWidget* makeLegend();
    void refresh();
    /// Returns the text that explains why no matrix is shown.
    QString emptyStateText() const;
    /// Returns the progress text: how many pairs were measured and how many could not be.
    QString progressText() const;
    void updateMeasureButtons();
    void updateFailureList();
    void showLinkDetails();

    ConnectivityModel& m_model;
    QLabel* m_progress;
    QPushButton* m_measure;
    QStackedWidget* m_stack;
    ConnectivityMatrix* m_matrix;
    QLabel* m_empty;
    QPushButton* m_emptyMeasure;
    QLabel* m_failureTitle;
    QLabel* m_partitionNote;
    QListWidget* m_failureList;
    QLabel* m_pair;
    QLabel* m_summary;
    PropertyGrid* m_grid;
    QWidget* m_legend;
    base::WallTime m_now{};
    QString m_unavailableReason;
};

}  // namespace swimscope::gui
