#include "gui/app/window/window_layout.h"

#include <QMainWindow>
#include <QMenuBar>
#include <QShortcut>
#include <QStackedWidget>
#include <QStatusBar>
#include <QToolBar>

#include "gui/app/window/main_tool_bar.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/pages/cluster/cluster_page.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/projector_style.h"

namespace swimscope::gui {
WindowLayout::WindowLayout(const WindowWidgets& parts, WindowMenus& menus, QMainWindow& window)
    : QObject(&window),
      m_widgets(parts),
      m_menus(menus),
      m_window(window),
      m_exitProjectorShortcut(new QShortcut(Qt::Key_Escape, &window)),
      m_exitProjectorAction(parts.bannerBar->addAction(tr("Exit projector mode"), this,
                                                       [this] { setProjectorMode(false); })) {
    m_exitProjectorAction->setObjectName(QStringLiteral("exitProjector"));
    m_exitProjectorAction->setVisible(false);
    m_exitProjectorShortcut->setObjectName(QStringLiteral("leaveProjector"));
    m_exitProjectorShortcut->setEnabled(false);
    connect(m_exitProjectorShortcut, &QShortcut::activated, this,
            [this] { setProjectorMode(false); });
    addActions();
}

void WindowLayout::addActions() {
    using Section = WindowMenus::Section;
    const auto noPages = [this] { return noPagesReason(); };
    m_menus.add(
        Section::Screen, {"actionFullScreen", tr("&Full screen"), "F11"},
        [this] { setFullScreen(!m_window.isFullScreen()); }, {},
        [this] { return m_window.isFullScreen(); });
    m_menus.add(
        Section::Screen, {"actionProjector", tr("&Projector mode"), "Shift+F11"},
        [this] { setProjectorMode(!isProjectorMode()); }, noPages,
        [this] { return isProjectorMode(); });
}

QString WindowLayout::noPagesReason() const {
    return reasonIf(!m_sessionVisible, tr("Connect to a cluster or start the demo cluster"));
}

void WindowLayout::setSessionVisible(bool visible) {
    if (!visible) {
        setProjectorMode(false);
    }
    m_sessionVisible = visible;
    m_widgets.centralStack->setCurrentIndex(visible ? 1 : 0);
    m_widgets.bannerBar->setVisible(visible);
    m_widgets.toolBar->setVisible(visible && !m_isProjectorMode);
    Q_EMIT sessionVisibilityChanged();
}

void WindowLayout::setProjectorMode(bool on) {
    if (m_isProjectorMode == on) {
        return;
    }
    m_isProjectorMode = on;
    setProjectorStyle(on);
    m_window.menuBar()->setVisible(!on);
    m_window.statusBar()->setVisible(!on);
    m_exitProjectorShortcut->setEnabled(on);
    m_exitProjectorAction->setVisible(on);
    m_widgets.pages->cluster().setProjectorMode(on);
    setSessionVisible(m_sessionVisible);
    setFullScreen(on);
}

void WindowLayout::setFullScreen(bool on) {
    if (on) {
        m_window.showFullScreen();
    } else {
        m_window.showNormal();
    }
    m_menus.refresh();
}

}  // namespace swimscope::gui

#include "moc_window_layout.cpp"
