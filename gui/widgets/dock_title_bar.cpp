#include "gui/widgets/dock_title_bar.h"

#include <QDockWidget>
#include <QLabel>
#include <QToolButton>

#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kTitleHeight = 32;

}  // namespace

DockTitleBar::DockTitleBar(QDockWidget* dock) : QFrame(dock), m_dock(dock) {
    setObjectName(dock->objectName() + QStringLiteral("Title"));
    setProperty("panel", QStringLiteral("dockTitle"));
    setScaledHeight(*this, kTitleHeight);
    m_title = makeLabel(this, QStringLiteral("dockTitleText"), FontRole::Heading);
    m_close = makeIconButton(this, QStringLiteral("dockCloseButton"), QStringLiteral("close"));
    makeRowLayout(this, {m_title, Stretch{}, m_close}, {.margins = {12, 0, 6, 0}, .spacing = 2});
    connect(m_close, &QToolButton::clicked, dock, &QWidget::close);
    connect(dock, &QWidget::windowTitleChanged, this, &DockTitleBar::updateTitle);
    dock->setTitleBarWidget(this);
    updateTitle();
}

void DockTitleBar::updateTitle() {
    const QString title = m_dock->windowTitle();
    m_title->setText(title);
    setAccessibleName(title);
    m_close->setToolTip(tr("Close"));
    m_close->setAccessibleName(tr("Close %1").arg(title));
}

}  // namespace swimscope::gui

#include "moc_dock_title_bar.cpp"
