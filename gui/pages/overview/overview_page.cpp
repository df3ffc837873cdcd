#include "gui/pages/overview/overview_page.h"

namespace swimscope::gui {

OverviewPage::OverviewPage(HistoryModel&, const FindingsModel&, QWidget* parent) : QFrame(parent) {
    setObjectName(QStringLiteral("overviewPage"));
    setProperty("panel", QStringLiteral("surface"));
}

}  // namespace swimscope::gui

#include "moc_overview_page.cpp"
