#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <vector>

#include "engine/cli/output/number_text.h"
#include "engine/cli/simulation/study_report.h"

namespace swimscope::cli {

namespace {

constexpr double kChartWidth = 720;
constexpr double kChartHeight = 400;
constexpr double kLeft = 70;
constexpr double kRight = 190;
constexpr double kTop = 66;
/// Series with more points are drawn without point markers.
constexpr std::size_t kMaxDots = 16;
constexpr double kBottom = 52;
/// Color-blind-safe palette for a white background.
constexpr std::array kColors = {"#0072b2", "#d55e00", "#009e73", "#cc79a7",
                                "#e69f00", "#56b4e9", "#5b5b5b", "#000000"};

std::string escapeXml(const std::string& text) {
    std::string escaped;
    for (const char c : text) {
        switch (c) {
            case '<':
                escaped += "&lt;";
                break;
            case '>':
                escaped += "&gt;";
                break;
            case '&':
                escaped += "&amp;";
                break;
            default:
                escaped += c;
        }
    }
    return escaped;
}

std::string formatPixels(double number) {
    return formatFixed(number, 1);
}

/// Chart axis that maps values to the range 0 to 1 and computes tick positions.
class Axis {
public:
    explicit Axis(bool logarithmic) : m_logarithmic(logarithmic) {}

    void extendRange(double value) {
        if (m_logarithmic && value <= 0) {
            return;
        }
        m_low = std::min(m_low, value);
        m_high = std::max(m_high, value);
    }
    /// Fixes the range after all values have been included. An axis without values gets a default
    /// range.
    void finalize() {
        if (m_low > m_high) {
            m_low = m_high = 1;
        }
        if (m_logarithmic) {
            m_high = std::max(m_high, 2 * m_low);
            return;
        }
        m_low = std::min(m_low, 0.0);
        m_high = m_high > m_low ? m_high : m_low + 1;
    }
    /// Extends the range so that the highest series does not touch the edge.
    void addHeadroom() {
        m_high = m_logarithmic ? m_high * std::pow(m_high / m_low, 0.08)
                               : m_high + 0.08 * (m_high - m_low);
    }
    double normalize(double value) const {
        if (!m_logarithmic) {
            return (value - m_low) / (m_high - m_low);
        }
        const double clamped = std::max(value, m_low);
        return std::log(clamped / m_low) / std::log(m_high / m_low);
    }
    std::vector<double> ticks() const {
        std::vector<double> ticks;
        if (m_logarithmic) {
            const double factor = m_high / m_low > 300 ? 10 : 2;
            double tick = std::pow(factor, std::ceil(std::log(m_low) / std::log(factor) - 1e-9));
            for (; tick <= m_high * 1.0001; tick *= factor) {
                ticks.push_back(tick);
            }
            return ticks;
        }
        const double rough = (m_high - m_low) / 6;
        const double power = std::pow(10, std::floor(std::log10(rough)));
        double step = 2 * power;
        if (rough / power > 5) {
            step = 10 * power;
        } else if (rough / power > 2) {
            step = 5 * power;
        }
        for (double tick = std::ceil(m_low / step) * step; tick <= m_high * 1.0001; tick += step) {
            ticks.push_back(tick);
        }
        return ticks;
    }

private:
    bool m_logarithmic;
    double m_low = std::numeric_limits<double>::max();
    double m_high = std::numeric_limits<double>::lowest();
};

std::string svgTextElement(double x, double y, const std::string& text, const char* anchor,
                           const char* more = "") {
    return "<text x=\"" + formatPixels(x) + "\" y=\"" + formatPixels(y) + "\" text-anchor=\"" +
           anchor + "\"" + more + ">" + escapeXml(text) + "</text>\n";
}

class ChartRenderer {
public:
    ChartRenderer(const sim::StudyChart& chart, double top)
        : m_chart(chart), m_top(top), m_x(chart.logarithmicX), m_y(chart.logarithmicY) {
        for (const auto& line : chart.lines) {
            for (const auto& [x, y] : line.points) {
                m_x.extendRange(x);
                m_y.extendRange(y);
            }
        }
        m_x.finalize();
        m_y.finalize();
        m_y.addHeadroom();
    }

    std::string draw() const {
        std::string text = svgTextElement(kLeft, m_top + 24, m_chart.title, "start",
                                          " font-size=\"15\" font-weight=\"600\"");
        text += drawAxes();
        for (std::size_t i = 0; i < m_chart.lines.size(); ++i) {
            text += drawSeries(m_chart.lines[i], i);
        }
        return text;
    }

private:
    double mapX(double value) const {
        return kLeft + m_x.normalize(value) * (kChartWidth - kLeft - kRight);
    }
    double mapY(double value) const {
        return m_top + kChartHeight - kBottom -
               m_y.normalize(value) * (kChartHeight - kTop - kBottom);
    }

    std::string drawAxes() const {
        std::string text;
        const double bottom = m_top + kChartHeight - kBottom;
        for (const double tick : m_y.ticks()) {
            text += "<line x1=\"" + formatPixels(kLeft) + "\" x2=\"" +
                    formatPixels(kChartWidth - kRight) + "\" y1=\"" + formatPixels(mapY(tick)) +
                    "\" y2=\"" + formatPixels(mapY(tick)) + "\" stroke=\"#e2e2e2\"/>\n";
            text += svgTextElement(kLeft - 8, mapY(tick) + 4, formatCompactNumber(tick), "end");
        }
        for (const double tick : m_x.ticks()) {
            text += svgTextElement(mapX(tick), bottom + 18, formatCompactNumber(tick), "middle");
        }
        text += "<line x1=\"" + formatPixels(kLeft) + "\" x2=\"" +
                formatPixels(kChartWidth - kRight) + "\" y1=\"" + formatPixels(bottom) +
                "\" y2=\"" + formatPixels(bottom) + "\" stroke=\"#5b5b5b\"/>\n";
        text += svgTextElement((kLeft + kChartWidth - kRight) / 2, bottom + 40, m_chart.xLabel,
                               "middle");
        text += svgTextElement(kLeft, m_top + 44, m_chart.yLabel, "start", " fill=\"#5b5b5b\"");
        return text;
    }

    /// A series of theoretical values is drawn in the same color as the measured series that
    /// precedes it, so that the two appear as a pair.
    std::string drawSeries(const sim::StudyChart::Line& line, std::size_t number) const {
        std::size_t color = 0;
        for (std::size_t i = 1; i <= number; ++i) {
            color += m_chart.lines[i].theoretical ? 0 : 1;
        }
        const std::string stroke = kColors[color % kColors.size()];
        const std::string dash =
            line.theoretical ? " stroke-dasharray=\"5 4\" opacity=\"0.7\"" : "";
        std::string path;
        std::string dots;
        for (const auto& [x, y] : line.points) {
            path += (path.empty() ? "" : " ") + formatPixels(mapX(x)) + "," + formatPixels(mapY(y));
            if (!line.theoretical && line.points.size() <= kMaxDots) {
                dots += "<circle r=\"3\" fill=\"" + stroke + "\" cx=\"" + formatPixels(mapX(x)) +
                        "\" cy=\"" + formatPixels(mapY(y)) + "\"/>\n";
            }
        }
        const double y = m_top + kTop + 10 + 18 * static_cast<double>(number);
        const double x = kChartWidth - kRight + 16;
        return "<polyline fill=\"none\" stroke-width=\"2\" stroke=\"" + stroke + "\"" + dash +
               " points=\"" + path + "\"/>\n<line stroke-width=\"2\" stroke=\"" + stroke + "\"" +
               dash + " x1=\"" + formatPixels(x) + "\" x2=\"" + formatPixels(x + 24) + "\" y1=\"" +
               formatPixels(y) + "\" y2=\"" + formatPixels(y) + "\"/>\n" +
               svgTextElement(x + 32, y + 4, line.name, "start") + dots;
    }

    const sim::StudyChart& m_chart;
    double m_top;
    Axis m_x;
    Axis m_y;
};

}  // namespace

std::string studySvg(const sim::StudyResult& result) {
    const double height = kChartHeight * static_cast<double>(result.charts.size());
    const std::string size =
        "width=\"" + formatPixels(kChartWidth) + "\" height=\"" + formatPixels(height) + "\"";
    std::string text = "<svg xmlns=\"http://www.w3.org/2000/svg\" " + size + " viewBox=\"0 0 " +
                       formatPixels(kChartWidth) + " " + formatPixels(height) +
                       "\" font-family=\"sans-serif\" font-size=\"12\" fill=\"#222222\">\n"
                       "<rect " +
                       size + " fill=\"#ffffff\"/>\n";
    for (std::size_t i = 0; i < result.charts.size(); ++i) {
        text += ChartRenderer(result.charts[i], kChartHeight * static_cast<double>(i)).draw();
    }
    return text + "</svg>\n";
}

}  // namespace swimscope::cli
