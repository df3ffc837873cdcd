#include "engine/simulator/lab/experiment/experiment_plot.h"

#include <algorithm>
#include <cmath>

#include "engine/common/base/axis.h"
#include "engine/common/base/format.h"

namespace swimscope::lab {

namespace {

double findLargestResult(const Experiment& experiment) {
    double largest = 0;
    for (const ExperimentPoint& point : experiment.points()) {
        if (const auto summary = point.summarize()) {
            largest = std::max(largest, summary->maximum);
        }
    }
    return largest > 0 ? largest : 1;
}

/// The texts of a plot. The first text at a place wins.
struct PlotLabels {
    /// The share of a text's width that lies left of its anchor.
    static constexpr double kLeft = 0;
    static constexpr double kCenter = 0.5;
    static constexpr double kRight = 1;

    const PictureOptions& options;
    Font font;
    std::vector<shape::Text> texts = {};

    void add(const std::string& text, Point anchor, double alignment, Color color) {
        const double width = options.measureText(text, font);
        const double height = font.pixelSize;
        const Rect rect{anchor.x - alignment * width, anchor.y - height / 2, width, height};
        const auto isCovered = [&rect](const shape::Text& other) {
            return other.rect.grown(2).intersects(rect);
        };
        if (std::ranges::none_of(texts, isCovered)) {
            texts.push_back({rect, text, color, font});
        }
    }
};

}  // namespace

std::vector<Shape> buildPlot(const Experiment& experiment, Size size, Font font,
                             const PictureOptions& options) {
    const ExperimentInfo info = describeExperiment(experiment.kind());
    const double line = 1.25 * font.pixelSize;
    const Rect area{2.5 * line, 2.5 * line, size.width - 2.5 * line, size.height - 5.3 * line};
    if (area.width < 4 * line || area.height < 2 * line) {
        return {};
    }
    const base::Axis across{0, static_cast<double>(info.values.back()), area.left + 2 * line,
                            area.right() - line};
    base::Axis up{0, findLargestResult(experiment), area.bottom(), area.top};
    const double step = up.tickStep(2 * line);
    up.to = std::ceil(up.to / step) * step;
    const int tickDecimals = std::max(0, -static_cast<int>(std::floor(std::log10(step))));

    std::vector<Shape> shapes;
    PlotLabels labels{options, font};
    labels.add(options.translate(info.resultLabel), {0, line / 2}, PlotLabels::kLeft, Color::Text);
    labels.add(options.translate(info.parameterLabel), {area.center().x, size.height - line / 2},
               PlotLabels::kCenter, Color::Text);
    for (const double tick : up.ticks(step)) {
        const double level = up.toPixel(tick);
        shapes.emplace_back(shape::Line{{{area.left, level}, {area.right(), level}},
                                        tick == 0 ? Color::SecondaryText : Color::Border});
        labels.add(base::formatFixed(tick, tickDecimals), {area.left - line / 2, level},
                   PlotLabels::kRight, Color::SecondaryText);
    }

    // A point without a result interrupts the line.
    std::vector<Point> connected;
    for (const ExperimentPoint& point : experiment.points()) {
        const double column = across.toPixel(point.value);
        labels.add(std::to_string(point.value), {column, area.bottom() + line}, PlotLabels::kCenter,
                   Color::SecondaryText);
        const auto summary = point.summarize();
        if (!summary) {
            connected.clear();
            continue;
        }
        const Point mean{column, up.toPixel(summary->mean)};
        const Segment range{{column, up.toPixel(summary->minimum)},
                            {column, up.toPixel(summary->maximum)}};
        shapes.emplace_back(shape::Line{range, Color::SecondaryText, 1.5});
        const Point previous = connected.empty() ? mean : connected.back();
        shapes.emplace_back(shape::Line{{previous, mean}, Color::Focus, 2});
        shapes.emplace_back(shape::Box{Rect::around(mean, {8, 8}), Color::Focus, 4});
        labels.add(base::formatFixed(summary->mean, up.to <= 1 ? 2 : 1),
                   mean - Point{5, 3 + line / 2}, PlotLabels::kRight, Color::Focus);
        connected.push_back(mean);
    }
    for (const shape::Text& text : labels.texts) {
        shapes.emplace_back(text);
    }
    return shapes;
}

}  // namespace swimscope::lab
