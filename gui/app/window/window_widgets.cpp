#include "gui/app/window/window_widgets.h"

#include <QDockWidget>
#include <QMainWindow>
#include <QScrollArea>
#include <QStackedWidget>
#include <QStatusBar>
#include <QToolBar>

#include "gui/app/window/main_tool_bar.h"
#include "gui/bridge/session_bridge.h"
#include "gui/pages/connect/welcome_page.h"
#include "gui/pages/frame/headline_bar.h"
#include "gui/pages/frame/notice_bar.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/side_bar.h"
#include "gui/pages/frame/status_line.h"
#include "gui/pages/nodes/node_details_view.h"
#include "gui/widgets/dock_title_bar.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

void addFixedToolBar(QMainWindow& window, Qt::ToolBarArea area, QToolBar* bar,
                     const QString& objectName) {
    bar->setObjectName(objectName);
    bar->setMovable(false);
    bar->setFloatable(false);
    bar->setContextMenuPolicy(Qt::PreventContextMenu);
    bar->layout()->setContentsMargins(0, 0, 0, 0);
    bar->layout()->setSpacing(0);
    window.addToolBar(area, bar);
}

QDockWidget* makeDock(QMainWindow& window, Qt::DockWidgetArea area, const QString& objectName) {
    auto* dock = makeWidget<QDockWidget>(&window, objectName);
    dock->setFeatures(QDockWidget::DockWidgetClosable);
    window.addDockWidget(area, dock);
    return dock;
}

}  // namespace

WindowWidgets::WindowWidgets(QMainWindow& window, SessionBridge& bridge,
                             ConnectionController& connections) {
    toolBar = new MainToolBar(bridge.nodes(), bridge.status(), connections, &window);
    addFixedToolBar(window, Qt::TopToolBarArea, toolBar, QStringLiteral("mainToolBar"));
    centralStack = makeWidget<QStackedWidget>(&window, QStringLiteral("middle"));
    makeWindowBars(window, bridge);
    makeCentralWidget(window, bridge);
    makeDocks(window, bridge);
    const auto name = [](QWidget& dock, const QString& title) {
        dock.setWindowTitle(title);
        dock.setAccessibleName(title);
    };
    name(*detailsDock, tr("Node details"));
    toolBar->setAccessibleName(tr("Toolbar"));
    bannerBar->setAccessibleName(tr("Connection status"));
    sideToolBar->setAccessibleName(tr("Navigation"));
}

void WindowWidgets::makeWindowBars(QMainWindow& window, SessionBridge& bridge) {
    window.addToolBarBreak(Qt::TopToolBarArea);
    bannerBar = new QToolBar(&window);
    addFixedToolBar(window, Qt::TopToolBarArea, bannerBar, QStringLiteral("stripBar"));
    headline = new HeadlineBar(bridge.findings());
    notices = new NoticeBar(headline, *centralStack);
    bannerBar->addWidget(notices);
    sideToolBar = new QToolBar(&window);
    addFixedToolBar(window, Qt::LeftToolBarArea, sideToolBar, QStringLiteral("sideBarMenu"));
    sideBar = new SideBar(sideToolBar);
    sideBar->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Expanding);
    sideToolBar->addWidget(sideBar);
    status = new StatusLine(bridge.status(), &window);
    QStatusBar& statusBar = *window.statusBar();
    statusBar.setObjectName(QStringLiteral("statusBar"));
    statusBar.setSizeGripEnabled(false);
    statusBar.setContentsMargins(0, 0, 0, 0);
    statusBar.addWidget(status, 1);
}

void WindowWidgets::makeCentralWidget(QMainWindow& window, SessionBridge& bridge) {
    welcome = new WelcomePage(centralStack);
    pages = new SessionPages(
        {bridge.nodes(), bridge.memberViews(), bridge.connectivity(), bridge.findings(),
         bridge.events(), bridge.messages(), bridge.packets(), bridge.status(), bridge.history()},
        centralStack);
    // The welcome view needs to scroll in a short window.
    centralStack->addWidget(makeScrollArea(centralStack, QStringLiteral("welcomeScroll"), welcome));
    centralStack->addWidget(pages);
    setTabOrderFromLayout(*centralStack);
    window.setCentralWidget(centralStack);
}

void WindowWidgets::makeDocks(QMainWindow& window, SessionBridge& bridge) {
    window.setCorner(Qt::BottomRightCorner, Qt::RightDockWidgetArea);
    window.setDockOptions({});
    detailsDock = makeDock(window, Qt::RightDockWidgetArea, QStringLiteral("detailsDock"));
    details = new NodeDetailsView(bridge.nodes(), detailsDock);
    details->setHistory(bridge.history());
    detailsDock->setWidget(details);
    new DockTitleBar(detailsDock);
    window.resizeDocks({detailsDock}, {332}, Qt::Horizontal);
}

Banner* WindowWidgets::addBanner(const QString& objectName) const {
    return notices->addBanner(objectName);
}

}  // namespace swimscope::gui
