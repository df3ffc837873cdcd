#include "gui/app/window/main_tool_bar.h"

#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>

#include "gui/app/window/cluster_menus.h"
#include "gui/models/status/session_status.h"
#include "gui/pages/frame/mode_switch.h"
#include "gui/pages/frame/state_counts.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kToolBarHeight = 40;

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
                         ConnectionController& connections, QWidget* parent)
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
    modeSwitch = new ModeSwitch(status, row);
    disconnectButton =
        makeToolButton(row, QStringLiteral("actionDisconnectButton"), Qt::ToolButtonTextOnly);
    demoButton = makeToolButton(row, QStringLiteral("demoButton"), Qt::ToolButtonTextOnly);
    stopCaptureButton =
        makeToolButton(row, QStringLiteral("stopCaptureButton"), Qt::ToolButtonTextOnly);
    captureProgress =
        makeLabel(row, QStringLiteral("captureProgress"), FontRole::Body, "secondary");
    captureProgress->setMinimumWidth(1);
    auto* counts = new StateCounts(nodes, row);
    makeRowLayout(row,
                  {m_cluster,
                   {m_production, 0, Qt::AlignVCenter},
                   {attached, 0, Qt::AlignVCenter},
                   modeSwitch,
                   disconnectButton,
                   demoButton,
                   stopCaptureButton,
                   captureProgress,
                   Stretch{},
                   counts},
                  {.margins = {12, 0, 12, 0}, .spacing = 8});
    addWidget(row);
}

void MainToolBar::setProduction(bool isProduction) {
    m_production->setVisible(isProduction);
}

}  // namespace swimscope::gui
