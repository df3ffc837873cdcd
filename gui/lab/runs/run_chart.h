#pragma once

#include <QString>
#include <QWidget>
#include <functional>
#include <optional>
#include <vector>

namespace swimscope::gui {

/// Lines over a common axis of seconds. They differ by dash and by the mark at their end as well as
/// by colour; each is named above the plot with its value at the cross-hair, or else its last one.
/// The arrow keys move the cross-hair, Escape puts it away.
class RunChart final : public QWidget {
    Q_OBJECT

public:
    struct Point {
        double seconds = 0;
        /// Equal unless one point stands for many.
        double low = 0;
        double high = 0;
    };
    struct Line {
        QString name;
        std::vector<Point> points;
        /// A value holds until the next one.
        bool steps = false;
    };
    using Format = std::function<QString(double)>;

    explicit RunChart(QWidget* parent = nullptr);
    void setTitle(const QString& title);
    /// How values are written, and where the axis ends at least; with `fixedTop` it ends there.
    void setScale(Format format, double top, bool fixedTop = false);
    /// From left to right `from` to `to` seconds; the first line is solid, the second dashed.
    void setLines(std::vector<Line> lines, double from, double to);
    /// The instant that the rest of the lab shows; nothing for none.
    void setPlayhead(std::optional<double> seconds);

    /// Where the cross-hair is.
    std::optional<double> crosshair() const { return m_crosshair; }
    /// Elsewhere: another chart of the same time.
    void setCrosshair(std::optional<double> seconds);
    /// The value of a line then; nothing before its first point.
    static std::optional<double> valueAt(const Line& line, double seconds);
    /// The chart in words: its name and the values that are named above it.
    QString accessibleValue() const;
    const QString& title() const { return m_title; }

    QSize sizeHint() const override { return {320, 150}; }
    QSize minimumSizeHint() const override { return {220, 120}; }

Q_SIGNALS:
    void crosshairMoved(std::optional<double> seconds);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    QRectF plotRect() const;
    double timeToX(double seconds) const;
    double valueToY(double value, double maximum) const;
    double axisMaximum() const;
    QString valueText(const Line& line) const;
    void moveCrosshair(std::optional<double> seconds);
    void paintHeader(QPainter& painter) const;
    void paintAxes(QPainter& painter) const;
    void paintLine(QPainter& painter, int index) const;
    void paintCrosshair(QPainter& painter) const;

    QString m_title;
    Format m_format;
    double m_minTop = 1;
    bool m_fixedTop = false;
    std::vector<Line> m_lines;
    double m_from = 0;
    double m_to = 1;
    std::optional<double> m_playhead;
    std::optional<double> m_crosshair;
};

/// The sample of a chart's line: its dash and its mark, for legends elsewhere.
void paintLineSample(QPainter& painter, const QRectF& rect, int index);

}  // namespace swimscope::gui
