#include "gui/app/window/main_tool_bar.h"

#include <QHBoxLayout>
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
    auto* button = new QToolButton(parent);
    button->setObjectName(action->objectName() + QStringLiteral("Button"));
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

}  // namespace

MainToolBar::MainToolBar(NodeTableModel& nodes, const WindowMenus& menus,
                         ConnectionController& connections, QWidget* parent)
    : QToolBar(parent) {
    auto* row = new QFrame(this);
    row->setObjectName(QStringLiteral("toolRow"));
    setScaledHeight(*row, kToolBarHeight);
    row->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_cluster = makeButton(row, QStringLiteral("clusterButton"));
    m_cluster->setFont(fontForRole(FontRole::Heading));
    m_cluster->setIconSize({18, 10});
    m_counts = new StateCounts(nodes, row);
    QToolButton* connectTo = makeToolButton(row, menus.connectTo, Qt::ToolButtonTextBesideIcon);
    auto* saved = new QMenu(connectTo);
    saved->setObjectName(QStringLiteral("savedMenu"));
    saved->setToolTipsVisible(true);
    setupProfilesMenu(*saved, connections);
    connectTo->setMenu(saved);
    connectTo->setPopupMode(QToolButton::MenuButtonPopup);
    auto* layout = new QHBoxLayout(row);
    layout->setContentsMargins(12, 0, 12, 0);
    layout->setSpacing(6);
    layout->addWidget(m_cluster);
    layout->addWidget(connectTo);
    layout->addWidget(makeToolButton(row, menus.disconnect, Qt::ToolButtonTextBesideIcon));
    layout->addStretch(1);
    layout->addWidget(m_counts);
    layout->addWidget(makeToolButton(row, menus.find, Qt::ToolButtonIconOnly));
    layout->addWidget(makeToolButton(row, menus.details, Qt::ToolButtonIconOnly));
    addWidget(row);
}

}  // namespace swimscope::gui
