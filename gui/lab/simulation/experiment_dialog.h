#pragma once

#include <QDialog>
#include <QTimer>

#include "engine/simulator/lab/experiment/experiment.h"

class QLabel;
class QPushButton;

namespace swimscope::gui {

class ExperimentPlot;

/// Shows the assignment of an experiment. Once the student has had time to predict the result and
/// starts it, runs it in slices on the GUI thread and plots it. Closing the dialog cancels it.
class ExperimentDialog final : public QDialog {
    Q_OBJECT

public:
    ExperimentDialog(lab::ExperimentKind kind, const sim::ClusterOptions& cluster, QWidget* parent);

private:
    void start();
    void advance();
    void showResults();
    void exportCsv();

    lab::Experiment m_experiment;
    ExperimentPlot* m_plot;
    QLabel* m_status;
    QPushButton* m_run;
    QPushButton* m_export;
    QPushButton* m_close;
    QTimer m_timer{this};
};

}  // namespace swimscope::gui
