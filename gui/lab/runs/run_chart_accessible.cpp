#include "gui/lab/runs/run_chart_accessible.h"

#include "gui/lab/runs/run_chart.h"
#include "gui/widgets/accessible_items.h"

namespace swimscope::gui {

RunChartAccessible::RunChartAccessible(RunChart* chart)
    : QAccessibleWidget(chart, QAccessible::Chart) {}

void RunChartAccessible::install() {
    installAccessible<RunChart, RunChartAccessible>();
}

QString RunChartAccessible::text(QAccessible::Text what) const {
    if (what == QAccessible::Value) {
        return qobject_cast<RunChart*>(widget())->accessibleValue();
    }
    return QAccessibleWidget::text(what);
}

}  // namespace swimscope::gui
