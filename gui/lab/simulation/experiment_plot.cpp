#include "gui/lab/simulation/experiment_plot.h"

#include <QPainter>
#include <algorithm>
#include <cmath>

#include "engine/base/axis.h"
#include "gui/models/common/engine_text.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

namespace {

void drawPlotText(QPainter& painter, const QPointF& anchor, Qt::Alignment alignment,
                  const QString& text, const QColor& color) {
    painter.setPen(color);
    painter.drawText(QRectF(anchor, QSizeF(1, 1)), static_cast<int>(alignment) | Qt::TextDontClip,
                     text);
}

double findLargestResult(const lab::Experiment& experiment) {
    double largest = 0;
    for (const lab::ExperimentPoint& point : experiment.points()) {
        if (const auto summary = point.summarize()) {
            largest = std::max(largest, summary->maximum);
        }
    }
    return largest > 0 ? largest : 1;
}

}  // namespace

ExperimentPlot::ExperimentPlot(const lab::Experiment& experiment, QWidget* parent)
    : QWidget(parent), m_experiment(experiment) {
    setObjectName(QStringLiteral("experimentPlot"));
    setAccessibleName(translatePhrase(lab::describeExperiment(experiment.kind()).title));
}

void ExperimentPlot::paintEvent(QPaintEvent*) {
    const lab::ExperimentInfo info = lab::describeExperiment(m_experiment.kind());
    const double line = fontMetrics().height();
    const QRectF area = QRectF(rect()).adjusted(2.5 * line, 2.5 * line, -1, -2.8 * line);
    const base::Axis across{0, static_cast<double>(info.values.back()), area.left() + 2 * line,
                            area.right() - line};
    base::Axis up{0, findLargestResult(m_experiment), area.bottom(), area.top()};
    const double step = up.tickStep(2 * line);
    up.to = std::ceil(up.to / step) * step;

    QPainter painter(this);
    for (const double tick : up.ticks(step)) {
        const double level = up.toPixel(tick);
        painter.setPen(tick == 0 ? theme().axis : theme().border);
        painter.drawLine(QLineF(area.left(), level, area.right(), level));
        drawPlotText(painter, {area.left() - line / 2, level}, Qt::AlignRight | Qt::AlignVCenter,
                     locale().toString(tick), theme().text2);
    }
    drawPlotText(painter, {}, Qt::AlignLeft | Qt::AlignTop, translatePhrase(info.resultLabel),
                 theme().text);
    drawPlotText(painter, QPointF(area.center().x(), height() - 1),
                 Qt::AlignHCenter | Qt::AlignBottom, translatePhrase(info.parameterLabel),
                 theme().text);

    painter.setRenderHint(QPainter::Antialiasing);
    painter.setBrush(theme().accent);
    std::optional<QPointF> previous;
    for (const lab::ExperimentPoint& point : m_experiment.points()) {
        const double column = across.toPixel(point.value);
        drawPlotText(painter, {column, area.bottom() + line}, Qt::AlignCenter,
                     QString::number(point.value), theme().text2);
        const auto summary = point.summarize();
        if (!summary) {
            previous.reset();
            continue;
        }
        const QPointF mean(column, up.toPixel(summary->mean));
        const QPointF top(column, up.toPixel(summary->maximum));
        painter.setPen(QPen(theme().text3, 1.5));
        painter.drawLine(top, QPointF(column, up.toPixel(summary->minimum)));
        painter.setPen(QPen(theme().accent, 2));
        painter.drawLine(previous.value_or(mean), mean);
        painter.drawEllipse(mean, 3, 3);
        drawPlotText(painter, mean - QPointF(5, 3), Qt::AlignRight | Qt::AlignBottom,
                     locale().toString(summary->mean, 'f', up.to <= 1 ? 2 : 1), theme().link);
        previous = mean;
    }
}

}  // namespace swimscope::gui

#include "moc_experiment_plot.cpp"
