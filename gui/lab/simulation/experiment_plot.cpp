#include "gui/lab/simulation/experiment_plot.h"

#include <QPainter>

#include "engine/simulator/lab/experiment/experiment_plot.h"
#include "gui/lab/picture/shape_painter.h"
#include "gui/models/common/engine_text.h"

namespace swimscope::gui {

ExperimentPlot::ExperimentPlot(const lab::Experiment& experiment, QWidget* parent)
    : QWidget(parent), m_experiment(experiment) {
    setObjectName(QStringLiteral("experimentPlot"));
    setAccessibleName(translatePhrase(lab::describeExperiment(experiment.kind()).title));
}

void ExperimentPlot::paintEvent(QPaintEvent*) {
    const QSizeF area = size();
    QPainter painter(this);
    for (const lab::Shape& shape :
         lab::buildPlot(m_experiment, {area.width(), area.height()}, {fontInfo().pixelSize()},
                        makePictureOptions({}, {}))) {
        paintShape(painter, shape);
    }
}

}  // namespace swimscope::gui

#include "moc_experiment_plot.cpp"
