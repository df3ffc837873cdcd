#include "gui/app/window/window_widgets.h"

#include <QMainWindow>
#include <QScrollArea>
#include <QStackedWidget>
#include <QStatusBar>
#include <QToolBar>
#include <QToolButton>

#include "gui/app/window/main_tool_bar.h"
#include "gui/bridge/session_bridge.h"
#include "gui/pages/connect/welcome_page.h"
#include "gui/pages/frame/headline_bar.h"
#include "gui/pages/frame/notice_bar.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/status_line.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/widgets/box_layout.h"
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

}  // namespace

WindowWidgets::WindowWidgets(QMainWindow& window, SessionBridge& bridge,
                             ConnectionController& connections) {
    toolBar = new MainToolBar(bridge.status(), connections, &window);
    addFixedToolBar(window, Qt::TopToolBarArea, toolBar, QStringLiteral("mainToolBar"));
    centralStack = makeWidget<QStackedWidget>(&window, QStringLiteral("middle"));
    makeWindowBars(window, bridge);
    makeCentralWidget(window, bridge);
    toolBar->setAccessibleName(tr("Toolbar"));
    bannerBar->setAccessibleName(tr("Connection status"));
}

void WindowWidgets::makeWindowBars(QMainWindow& window, SessionBridge& bridge) {
    window.addToolBarBreak(Qt::TopToolBarArea);
    bannerBar = new QToolBar(&window);
    addFixedToolBar(window, Qt::TopToolBarArea, bannerBar, QStringLiteral("stripBar"));
    headline = new HeadlineBar(bridge.findings());
    notices = new NoticeBar(headline, bridge.findings(), window);
    bannerBar->addWidget(notices);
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
         bridge.console(), bridge.packets(), bridge.status(), bridge.history(), bridge.decoding()},
        centralStack);
    // The welcome view needs to scroll in a short window.
    centralStack->addWidget(makeScrollArea(centralStack, QStringLiteral("welcomeScroll"), welcome));
    centralStack->addWidget(pages);
    demoButton = makeToolButton(pages, QStringLiteral("demoButton"), Qt::ToolButtonTextOnly);
    pages->nodes().addTool(demoButton);
    setTabOrderFromLayout(*centralStack);
    window.setCentralWidget(centralStack);
}

Banner* WindowWidgets::addBanner(const QString& objectName) const {
    return notices->addBanner(objectName);
}

}  // namespace swimscope::gui
