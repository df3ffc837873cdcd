#include "gui/app/window/main_tool_bar.h"

#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QTabBar>
#include <QToolButton>

#include "gui/app/window/cluster_menus.h"
#include "gui/models/status/session_status.h"
#include "gui/pages/frame/mode_switch.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/icons.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kToolBarHeight = 40;
constexpr int kMinClusterButtonWidth = 64;
constexpr int kMinWidthForButtonTexts = 1100;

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

MainToolBar::MainToolBar(const SessionStatus& status, ConnectionController& connections,
                         QWidget* parent)
    : QToolBar(parent) {
    auto* row = makeWidget<QFrame>(this, QStringLiteral("toolRow"));
    setScaledHeight(*row, kToolBarHeight);
    row->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_cluster = makeButton(row, QStringLiteral("clusterButton"));
    m_cluster->setMinimumWidth(kMinClusterButtonWidth);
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
    makeTabs(row);
    learnButton = makeToolButton(row, QStringLiteral("learnButton"), Qt::ToolButtonIconOnly);
    learnButton->setText(tr("Learn SWIM"));
    learnButton->setToolTip(learnButton->text());
    learnButton->setAccessibleName(learnButton->text());
    learnButton->setIcon(icon(QStringLiteral("lab")));
    inspectorButton =
        makeToolButton(row, QStringLiteral("inspectorButton"), Qt::ToolButtonIconOnly);
    stopCaptureButton =
        makeToolButton(row, QStringLiteral("stopCaptureButton"), Qt::ToolButtonTextOnly);
    captureProgress =
        makeLabel(row, QStringLiteral("captureProgress"), FontRole::Body, "secondary");
    captureProgress->setMinimumWidth(1);
    makeRowLayout(row,
                  {m_cluster,
                   {m_production, 0, Qt::AlignVCenter},
                   {attached, 0, Qt::AlignVCenter},
                   modeSwitch,
                   Spacing{8},
                   {tabs, 0, Qt::AlignBottom},
                   Stretch{},
                   captureProgress,
                   stopCaptureButton,
                   learnButton,
                   disconnectButton,
                   inspectorButton},
                  {.margins = {4, 0, 8, 0}});
    // Otherwise QToolBar would hide a row that does not fit.
    row->setMinimumWidth(1);
    addWidget(row);
    onWidgetEvents(*this, {QEvent::Resize}, [this] { fitToWidth(); });
}

void MainToolBar::makeTabs(QWidget* row) {
    tabs = makeWidget<QTabBar>(row, QStringLiteral("pageTabs"));
    tabs->setAccessibleName(tr("Pages"));
    tabs->setUsesScrollButtons(false);
    tabs->setExpanding(false);
    // The tabs keep the size hint of the style at their insertion.
    tabs->ensurePolished();
    for (const QString& title : {tr("Cluster"), tr("Timeline"), tr("Compare"), tr("Packets")}) {
        const int index = tabs->addTab(title);
        tabs->setTabToolTip(index, QKeySequence(QStringLiteral("Ctrl+%1").arg(index + 1))
                                       .toString(QKeySequence::NativeText));
    }
}

void MainToolBar::fitToWidth() {
    const bool isNarrow = width() < scaled(kMinWidthForButtonTexts);
    tabs->parentWidget()->layout()->setSpacing(isNarrow ? 2 : 8);
    for (QToolButton* button : {learnButton, disconnectButton}) {
        button->setToolButtonStyle(isNarrow ? Qt::ToolButtonIconOnly : Qt::ToolButtonTextOnly);
    }
}

void MainToolBar::setProduction(bool isProduction) {
    m_production->setVisible(isProduction);
}

void MainToolBar::setTabVisible(int index, bool isVisible) {
    // Qt cancels a pending layout if a call changes nothing, and does not resize the tab bar.
    if (tabs->isTabVisible(index) != isVisible) {
        tabs->setTabVisible(index, isVisible);
        tabs->updateGeometry();
    }
}

}  // namespace swimscope::gui
