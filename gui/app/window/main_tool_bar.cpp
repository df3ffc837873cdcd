#include "gui/app/window/main_tool_bar.h"

#include <QMenu>
#include <QPushButton>
#include <QToolButton>

#include "gui/app/window/cluster_menus.h"
#include "gui/app/window/window_menus.h"
#include "gui/pages/frame/state_counts.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kToolBarHeight = 44;

QToolButton* makeToolButton(QWidget* parent, QAction* action, Qt::ToolButtonStyle style) {
    auto* button = makeWidget<QToolButton>(parent, action->objectName() + QStringLiteral("Button"));
    button->setProperty("kind", QStringLiteral("tool"));
    button->setDefaultAction(action);
    button->setToolButtonStyle(style);
    button->setIconSize(style == Qt::ToolButtonIconOnly ? QSize(16, 16) : QSize(20, 16));
    button->setFocusPolicy(Qt::TabFocus);
    const auto name = [button, action] {
        button->setAccessibleName(action->iconText());
        button->setAccessibleDescription(action->statusTip());
    };
    QObject::connect(action, &QAction::changed, button, name);
    name();
    return button;
}

QWidget* makePollingControls(QWidget* parent, const WindowMenus& menus) {
    auto* controls = makeWidget<QWidget>(parent, QStringLiteral("pollingControls"));
    QToolButton* refresh = makeToolButton(controls, menus.refresh, Qt::ToolButtonTextBesideIcon);
    auto* settings = makeWidget<QMenu>(refresh, QStringLiteral("pollingMenu"));
    settings->addMenu(menus.pollInterval);
    settings->addMenu(menus.rateLimit);
    refresh->setMenu(settings);
    refresh->setPopupMode(QToolButton::MenuButtonPopup);
    makeRowLayout(
        controls,
        {refresh, makeToolButton(controls, menus.pausePolling, Qt::ToolButtonTextBesideIcon)},
        {.margins = {12, 0, 0, 0}, .spacing = 6});
    return controls;
}

}  // namespace

MainToolBar::MainToolBar(NodeTableModel& nodes, const WindowMenus& menus,
                         ConnectionController& connections, QWidget* parent)
    : QToolBar(parent) {
    auto* row = makeWidget<QFrame>(this, QStringLiteral("toolRow"));
    setScaledHeight(*row, kToolBarHeight);
    row->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_cluster = makeButton(row, QStringLiteral("clusterButton"));
    m_cluster->setFont(fontForRole(FontRole::Heading));
    m_cluster->setIconSize({18, 10});
    m_polling = makePollingControls(row, menus);
    m_counts = new StateCounts(nodes, row);
    QToolButton* connectTo = makeToolButton(row, menus.connectTo, Qt::ToolButtonTextBesideIcon);
    auto* saved = makeWidget<QMenu>(connectTo, QStringLiteral("savedMenu"));
    saved->setToolTipsVisible(true);
    setupProfilesMenu(*saved, connections);
    connectTo->setMenu(saved);
    connectTo->setPopupMode(QToolButton::MenuButtonPopup);
    makeRowLayout(
        row,
        {m_cluster, connectTo, makeToolButton(row, menus.disconnect, Qt::ToolButtonTextBesideIcon),
         m_polling, Stretch{}, m_counts, makeToolButton(row, menus.find, Qt::ToolButtonIconOnly),
         makeToolButton(row, menus.details, Qt::ToolButtonIconOnly)},
        {.margins = {12, 0, 12, 0}, .spacing = 6});
    addWidget(row);
}

}  // namespace swimscope::gui
