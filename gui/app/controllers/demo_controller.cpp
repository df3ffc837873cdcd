#include "gui/app/controllers/demo_controller.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMenu>
#include <QStackedWidget>
#include <QToolButton>
#include <algorithm>
#include <utility>

#include "engine/monitor/session/demo/demo_identity.h"
#include "gui/app/controllers/confirmations.h"
#include "gui/app/controllers/connection_controller.h"
#include "gui/app/controllers/page_navigator.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/pages/connect/welcome_page.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/status_line.h"
#include "gui/pages/inspector/inspector.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/pages/table_page.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

bool canDegrade(const session::DemoNode& node, session::DemoNode::State state) {
    using enum session::DemoNode::State;
    return node.state < (state == Left ? Frozen : state);
}

}  // namespace

DemoController::DemoController(SessionBridge& bridge, ConnectionController& connections,
                               WindowMenus& menus, const WindowWidgets& widgets,
                               PageNavigator& navigator, QObject* parent)
    : QObject(parent),
      m_bridge(bridge),
      m_connections(connections),
      m_widgets(widgets),
      m_navigator(navigator),
      m_menu(makeWidget<QMenu>(widgets.demoButton, QStringLiteral("demoMenu"))),
      m_examples(&menus.addSubmenu(WindowMenus::Section::LocalNode,
                                   {"demoExamplesMenu", tr("Add &your program to the demo")})),
      m_healButton(
          makeToolButton(widgets.pages, QStringLiteral("demoHeal"), Qt::ToolButtonTextOnly)) {
    const QAction* demo =
        menus.add(WindowMenus::Section::LabStart,
                  {"actionDemo", tr("Start &demo cluster"), "", "nodes"}, [this] { start(); });
    connect(widgets.welcome, &WelcomePage::demoRequested, demo, &QAction::trigger);

    QToolButton& button = *widgets.demoButton;
    button.setText(tr("Cause a fault"));
    button.setAccessibleName(button.text());
    button.setMenu(m_menu);
    button.setPopupMode(QToolButton::InstantPopup);
    m_menu->setToolTipsVisible(true);
    m_healButton->setText(tr("Heal"));
    m_healButton->setAccessibleName(m_healButton->text());
    widgets.pages->nodes().addTool(m_healButton);
    setTabOrderFromLayout(*widgets.centralStack);
    connect(m_healButton, &QToolButton::clicked, this, [this] {
        // The button disappears, and Qt would pass the focus on as for the Tab key.
        m_widgets.demoButton->setFocus();
        cluster().heal();
        for (const session::DemoNode& node : cluster().nodes()) {
            if (node.state == NodeState::Killed) {
                showResult(cluster().restart(node.name));
            }
        }
        markFaults();
    });
    connect(m_examples, &QMenu::aboutToShow, this, &DemoController::fillExamples);
    connect(m_menu, &QMenu::aboutToShow, this, &DemoController::fillMenu);
    connect(widgets.pages, &SessionPages::rowMenuAboutToShow, this, &DemoController::fillRowMenu);
    connect(&bridge, &SessionBridge::started, this, &DemoController::updateButton);
    connect(&bridge, &SessionBridge::started, this, &DemoController::showOpening);
    connect(&bridge, &SessionBridge::sessionDestroyed, this, &DemoController::updateButton);
    connect(&bridge.status(), &SessionStatus::changed, this, &DemoController::updateButton);
    connect(&bridge, &SessionBridge::started, this, &DemoController::markFaults);
    connect(&bridge, &SessionBridge::sessionDestroyed, this, &DemoController::markFaults);
    connect(&bridge.status().clock(), &SessionClock::replayingChanged, this,
            &DemoController::markFaults);
    updateButton();
}

void DemoController::start() {
    if (!confirmEndMonitoring(m_bridge, m_widgets.demoButton->window())) {
        return;
    }
    ClusterProfile cluster;
    cluster.settings.source = session::DemoSource{};
    m_widgets.status->showTemporaryMessage(m_connections.start(cluster).error);
}

void DemoController::showOpening() {
    disconnect(m_broadcastConnection);
    if (m_bridge.demoCluster() != nullptr) {
        m_navigator.showPane(ClusterPane::Map);
        m_broadcastConnection = connect(&m_bridge.console(), &ConsoleModel::messagesChanged, this,
                                        &DemoController::selectFirstBroadcast);
    }
}

void DemoController::selectFirstBroadcast() {
    SessionPages& pages = *m_widgets.pages;
    if (pages.currentTab() != Tab::Cluster || !pages.isInspectingOverview()) {
        disconnect(m_broadcastConnection);
        return;
    }
    for (int row = 0; row < m_bridge.console().rowCount(); ++row) {
        const events::MessageRef message = m_bridge.console().message(row);
        if (message && hasSpread(*message)) {
            disconnect(m_broadcastConnection);
            pages.messages().selectMessage(row);
            return;
        }
    }
}

void DemoController::endOpening() {
    disconnect(m_broadcastConnection);
    SessionPages& pages = *m_widgets.pages;
    if (pages.isInspectingMessage()) {
        pages.inspector().reset();
    }
}

void DemoController::updateButton() {
    QToolButton& button = *m_widgets.demoButton;
    const bool hasCluster = m_bridge.demoCluster() != nullptr;
    button.setVisible(hasCluster);
    m_examples->menuAction()->setVisible(hasCluster);
    setDisabledReason(button, firstReason({reasonIf(!m_bridge.isRunning(), tr("Not connected")),
                                           m_bridge.status().commandBlockReason()}));
    // The button keeps its place in a frozen display.
    const bool isOffered = button.isEnabled() || m_bridge.isFrozen();
    m_healButton->setVisible(hasCluster && isOffered && canHeal());
    setDisabledReason(*m_healButton, button.toolTip());
    if (button.isEnabled()) {
        m_healButton->setToolTip(tr("End all faults, and restart killed nodes"));
    }
    if (!hasCluster) {
        m_menu->close();
        m_menu->clear();
    }
}

void DemoController::markFaults() {
    QHash<NodeName, QString> faults;
    if (m_bridge.demoCluster() != nullptr && !m_bridge.status().clock().isReplaying()) {
        for (const session::DemoNode& node : cluster().nodes()) {
            if (node.state == NodeState::Killed) {
                faults[NodeName(node.name)] = tr("crashed");
            } else if (node.state == NodeState::Frozen) {
                faults[NodeName(node.name)] = tr("frozen");
            } else if (node.state == NodeState::Lossy) {
                faults[NodeName(node.name)] = tr("packet loss");
            } else if (node.isCutOff && node.state == NodeState::Running) {
                faults[NodeName(node.name)] = tr("partitioned");
            }
        }
    }
    m_bridge.nodes().setInjectedFaults(faults);
    updateButton();
}

void DemoController::fillMenu() {
    m_menu->clear();
    if (m_bridge.demoCluster() == nullptr) {
        return;
    }
    addFaults(*m_menu, /*node=*/nullptr);
    QAction* partition =
        addItem(*m_menu, "demoPartition",
                tr("Partition zone %1").arg(QLatin1String(session::kDemoZoneA.name)),
                tr("Separate this zone, which has the local node, from the other zones"), [this] {
                    cluster().partition();
                    markFaults();
                    endOpening();
                });
    if (cluster().isPartitioned()) {
        setDisabledReason(*partition, tr("The cluster is already partitioned"));
    }
    m_menu->addSeparator();
    QAction* add = addItem(*m_menu, "demoAdd", tr("Add a node"),
                           tr("Start another node, which joins through one peer"), [this] {
                               showResult(cluster().addNode());
                               endOpening();
                           });
    if (!cluster().canAddNode()) {
        setDisabledReason(*add, tr("The demo has its maximum number of nodes"));
    }
    addFault(*m_menu, /*node=*/nullptr, NodeState::Left);
    for (const session::DemoNode& node : cluster().nodes()) {
        addRestart(*m_menu, node);
    }
    m_menu->addSeparator();
    addRelaySwitch();
}

void DemoController::fillRowMenu(QMenu* menu, const TablePage* page) {
    if (m_bridge.demoCluster() == nullptr || !m_widgets.demoButton->isEnabled()) {
        return;
    }
    connect(&m_bridge, &SessionBridge::sessionDestroyed, menu, &QMenu::close);
    for (const session::DemoNode& node : cluster().nodes()) {
        if (page->rowContext().members == NodeNames{NodeName(node.name)}) {
            menu->addSeparator();
            addFaults(*menu, &node);
            addFault(*menu, &node, NodeState::Left);
            addRestart(*menu, node);
        }
    }
}

void DemoController::addFaults(QMenu& menu, const session::DemoNode* node) {
    for (const NodeState fault : {NodeState::Killed, NodeState::Frozen, NodeState::Lossy}) {
        addFault(menu, node, fault);
    }
}

void DemoController::addFault(QMenu& menu, const session::DemoNode* node, NodeState fault) {
    const std::optional<NodeName> target = node ? NodeName(node->name) : findTarget(fault);
    if (!target || (node && !canDegrade(*node, fault))) {
        return;
    }
    const auto add = [&](const char* objectName, const QString& text, const QString& toolTip) {
        addItem(menu, objectName, text.arg(target->escaped()), toolTip, [this, target, fault] {
            showResult(cluster().degrade(target->wireBytes(), fault));
            endOpening();
        });
    };
    if (fault == NodeState::Killed) {
        add("demoKill", tr("Kill %1"), tr("Stop the node without a graceful leave"));
    } else if (fault == NodeState::Frozen) {
        add("demoFreeze", tr("Freeze %1"),
            tr("A frozen node accepts connections but handles nothing"));
    } else if (fault == NodeState::Lossy) {
        add("demoLoss", tr("Add packet loss to %1"),
            tr("Drop about a third of the node's UDP packets"));
    } else {
        add("demoLeave", tr("Make %1 leave"), tr("Announce a graceful leave, then stop the node"));
    }
}

void DemoController::addRestart(QMenu& menu, const session::DemoNode& node) {
    if (node.state < NodeState::Frozen) {
        return;
    }
    if (node.state == NodeState::Frozen) {
        addItem(menu, "demoResumeNode", tr("Resume %1").arg(NodeName(node.name).escaped()),
                tr("Let the frozen node continue"),
                [this, node] { showResult(cluster().resume(node.name)); });
    }
    addItem(menu, "demoRestart", tr("Restart %1").arg(NodeName(node.name).escaped()),
            tr("Start the node again at its previous address"),
            [this, node] { showResult(cluster().restart(node.name)); });
}

bool DemoController::canHeal() const {
    const auto hasFault = [](const session::DemoNode& node) {
        return node.state != NodeState::Running && node.state != NodeState::Left;
    };
    return cluster().isPartitioned() || std::ranges::any_of(cluster().nodes(), hasFault);
}

void DemoController::addRelaySwitch() {
    const bool isRelaying = cluster().isRelaying();
    QAction* relay = addItem(
        *m_menu, "demoRelay", tr("Nodes relay broadcasts"),
        tr("memberlist does not relay a broadcast. A program must queue it again in NotifyMsg."),
        [this, isRelaying] {
            cluster().setRelaying(!isRelaying);
            m_widgets.status->showTemporaryMessage(
                isRelaying ? tr("The nodes no longer relay. Send a broadcast to see "
                                "which nodes it misses.")
                           : tr("The nodes relay broadcasts again."));
        });
    relay->setCheckable(true);
    relay->setChecked(isRelaying);
    if (!cluster().canStopRelaying()) {
        setDisabledReason(*relay, tr("Serf always relays user events and queries"));
    }
}

void DemoController::fillExamples() {
    m_examples->clear();
    if (m_bridge.demoCluster() == nullptr) {
        return;
    }
    const QString address = QString::fromStdString(cluster().joinAddress().toString());
    addItem(*m_examples, "demoAddress", tr("Copy join address %1").arg(address),
            tr("Your own program can join at %1.").arg(address),
            [address] { QGuiApplication::clipboard()->setText(address); });
    for (const session::ExampleProgram& example : cluster().examplePrograms()) {
        m_examples->addAction(tr("Copy %1 example").arg(QString::fromStdString(example.language)),
                              this, [this, example] { copyExample(example); });
    }
}

QAction* DemoController::addItem(QMenu& menu, const char* objectName, const QString& text,
                                 const QString& toolTip, std::function<void()> run) {
    QAction* item = menu.addAction(text, this, std::move(run));
    item->setObjectName(QLatin1String(objectName));
    item->setToolTip(toolTip);
    return item;
}

std::optional<NodeName> DemoController::findTarget(NodeState fault) const {
    std::optional<NodeName> target;
    NodeState targetState = fault;
    for (const session::DemoNode& node : cluster().nodes()) {
        if (!canDegrade(node, fault)) {
            continue;
        }
        if (NodeName(node.name) == m_navigator.selectedNode()) {
            return m_navigator.selectedNode();
        }
        if (node.state <= targetState) {
            target = NodeName(node.name);
            targetState = node.state;
        }
    }
    return target;
}

void DemoController::showResult(const base::Status& status) {
    if (!status) {
        m_widgets.status->showTemporaryMessage(translatePhrase(status.error().phrase()));
    }
    markFaults();
}

void DemoController::copyExample(const session::ExampleProgram& example) {
    QGuiApplication::clipboard()->setText(QString::fromStdString(example.source));
    if (example.fileName.empty()) {
        m_widgets.status->showTemporaryMessage(tr("Command copied to the clipboard."));
    } else {
        m_widgets.status->showTemporaryMessage(
            tr("Program copied. Save it as %1 and follow the instructions at its top.")
                .arg(QString::fromStdString(example.fileName)));
    }
}

session::DemoCluster& DemoController::cluster() const {
    return *m_bridge.demoCluster();
}

}  // namespace swimscope::gui

#include "moc_demo_controller.cpp"
