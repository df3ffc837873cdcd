#pragma once

#include <QAccessibleWidget>

namespace swimscope::gui {

class RunChart;

/// Accessibility interface for RunChart. Reports the line values at the crosshair as the widget's
/// value.
class RunChartAccessible final : public QAccessibleWidget {
public:
    explicit RunChartAccessible(RunChart* chart);
    /// Registers the interface with Qt. Call this before creating the first chart. Repeated calls
    /// are harmless.
    static void install();

    QString text(QAccessible::Text what) const override;
};

}  // namespace swimscope::gui
