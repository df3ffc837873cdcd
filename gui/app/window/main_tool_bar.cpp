#include "gui/app/window/main_tool_bar.h"

#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>

#include "gui/app/window/cluster_menus.h"
#include "gui/app/window/window_menus.h"
#include "gui/models/status/session_status.h"
#include "gui/pages/frame/mode_switch.h"
#include "gui/pages/frame/state_counts.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kToolBarHeight = 40;

QToolButton* makeToolButton(QWidget* parent, QAction* action, Qt::ToolButtonStyle style) {
    auto* button = makeWidget<QToolButton>(parent, action->objectName() + QStringLiteral("Button"));
    button->setProperty("kind",
                        QLatin1String(style == Qt::ToolButtonIconOnly ? "tool" : "outlined"));
    button->setDefaultAction(action);
    button->setToolButtonStyle(style);
    button->setIconSize({16, 16});
    button->setFocusPolicy(Qt::TabFocus);
    const auto name = [button, action] {
        button->setAccessibleName(action->iconText());
        button->setAccessibleDescription(action->statusTip());
        // The tooltip shows the same text. A status tip would cover the status bar, and Qt does not
        // remove it if the action is enabled while the pointer is over the button.
        button->setStatusTip({});
    };
    QObject::connect(action, &QAction::changed, button, name);
    name();
    return button;
}

QWidget* makePollingControls(QWidget* parent, const WindowMenus& menus) {
    QToolButton* refresh = makeToolButton(parent, menus.refresh, Qt::ToolButtonTextOnly);
    refresh->setObjectName(QStringLiteral("pollingControls"));
    auto* settings = makeWidget<QMenu>(refresh, QStringLiteral("pollingMenu"));
    settings->addAction(menus.pausePolling);
    settings->addMenu(menus.pollInterval);
    settings->addMenu(menus.rateLimit);
    refresh->setMenu(settings);
    refresh->setPopupMode(QToolButton::MenuButtonPopup);
    return refresh;
}

QLabel* makeAttachedBadge(QWidget* parent, const SessionStatus& status) {
    QLabel* badge =
        makeLabel(parent, QStringLiteral("attachedBadge"), FontRole::TinyStrong, "attached");
    badge->setText(MainToolBar::tr("ATTACHED"));
    badge->setToolTip(
        MainToolBar::tr("A service monitors this cluster. This window is read-only and sends "
                        "no traffic to the cluster."));
    badge->hide();
    QObject::connect(&status, &SessionStatus::changed, badge, [badge, &status] {
        badge->setVisible(status.remote().isAttached() && status.remote().isConnected() &&
                          status.phase() != SessionStatus::Phase::Ended);
    });
    return badge;
}

}  // namespace

MainToolBar::MainToolBar(NodeTableModel& nodes, const SessionStatus& status,
                         const WindowMenus& menus, ConnectionController& connections,
                         QWidget* parent)
    : QToolBar(parent) {
    auto* row = makeWidget<QFrame>(this, QStringLiteral("toolRow"));
    setScaledHeight(*row, kToolBarHeight);
    row->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_cluster = makeButton(row, QStringLiteral("clusterButton"));
    m_cluster->setFont(fontForRole(FontRole::Heading));
    m_cluster->setIconSize({18, 10});
    auto* saved = makeWidget<QMenu>(m_cluster, QStringLiteral("savedMenu"));
    saved->setToolTipsVisible(true);
    setupProfilesMenu(*saved, connections);
    m_cluster->setMenu(saved);
    m_production =
        makeLabel(row, QStringLiteral("productionBadge"), FontRole::TinyStrong, "production");
    m_production->setText(tr("PRODUCTION"));
    m_production->setToolTip(
        tr("This profile is marked as production. Sending messages requires confirmation."));
    QLabel* attached = makeAttachedBadge(row, status);
    auto* mode = new ModeSwitch(status, row);
    connect(mode, &ModeSwitch::modeRequested, this, [&menus](AccessMode requested) {
        menus.accessModes[static_cast<int>(requested)]->trigger();
    });
    m_polling = makePollingControls(row, menus);
    makeRowLayout(row,
                  {m_cluster,
                   {m_production, 0, Qt::AlignVCenter},
                   {attached, 0, Qt::AlignVCenter},
                   mode,
                   m_polling,
                   makeToolButton(row, menus.disconnect, Qt::ToolButtonTextOnly),
                   Stretch{},
                   new StateCounts(nodes, row),
                   makeToolButton(row, menus.console, Qt::ToolButtonIconOnly),
                   makeToolButton(row, menus.details, Qt::ToolButtonIconOnly)},
                  {.margins = {12, 0, 12, 0}, .spacing = 8});
    addWidget(row);
}

void MainToolBar::setProduction(bool isProduction) {
    m_production->setVisible(isProduction);
}

}  // namespace swimscope::gui
