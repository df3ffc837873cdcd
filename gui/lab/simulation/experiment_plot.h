#pragma once

#include <QWidget>

#include "engine/simulator/lab/experiment/experiment.h"

namespace swimscope::gui {

/// Plots the mean and the range of each finished point of an experiment.
class ExperimentPlot final : public QWidget {
    Q_OBJECT

public:
    /// `experiment` must exist whenever the plot is painted.
    ExperimentPlot(const lab::Experiment& experiment, QWidget* parent);

    QSize sizeHint() const override { return fontMetrics().height() * QSize(36, 18); }
    QSize minimumSizeHint() const override { return fontMetrics().height() * QSize(20, 10); }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const lab::Experiment& m_experiment;
};

}  // namespace swimscope::gui
