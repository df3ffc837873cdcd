#pragma once

#include <QWidget>

#include "gui/pages/table_page.h"

class QLabel;
class QListWidget;
class QPushButton;
class QStackedWidget;

namespace swimscope::gui {

class PropertyGrid;
class ConnectivityMatrix;
class ConnectivityModel;

/// Who reaches whom and how fast, measured by members for us; odd pairs first. It is one class
/// because its matrix, its list and its sentence are about one choice.
class ConnectivityPage final : public QWidget, public TablePage {
    Q_OBJECT

public:
    explicit ConnectivityPage(ConnectivityModel& model, QWidget* parent = nullptr);
    ConnectivityMatrix& matrix() { return *m_matrix; }
    void selectPair(const QString& from, const QString& to);
    ExportTable plainRows(Rows which) const override;
    RowContext rowContext() const override;
    void tick(qint64 now);
    /// Why links cannot be measured now; empty when they can.
    void setUnavailableReason(const QString& reason);

Q_SIGNALS:
    void measureRequested();

protected:
    void showEvent(QShowEvent* event) override;

private:
    enum Fact { Forward, Reverse, Measured, Timeout, Delivers };

    QWidget* makeBar();
    QWidget* makeEmpty();
    QWidget* makePanel();
    QWidget* makeLegend();
    void refresh();
    /// Why there is no matrix.
    QString emptyText() const;
    /// How many pairs are known, and of how many nothing could be learnt.
    QString progressText() const;
    void updateMeasureButtons();
    void updateAnomalyList();
    void showPair();
    void retranslate();

    ConnectivityModel& m_model;
    QLabel* m_note;
    QLabel* m_progress;
    QPushButton* m_measure;
    QStackedWidget* m_stack;
    ConnectivityMatrix* m_matrix;
    QLabel* m_empty;
    QPushButton* m_emptyMeasure;
    QLabel* m_anomalyTitle;
    QListWidget* m_anomalyList;
    QLabel* m_pair;
    QLabel* m_summary;
    PropertyGrid* m_grid;
    QLabel* m_legendTitle;
    QList<QLabel*> m_legendLabels;
    qint64 m_now = 0;
    QString m_unavailableReason;
};

}  // namespace swimscope::gui
