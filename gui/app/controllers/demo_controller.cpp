#include "gui/app/controllers/demo_controller.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMenu>
#include <QToolButton>

#include "gui/app/controllers/confirmations.h"
#include "gui/app/controllers/connection_controller.h"
#include "gui/app/controllers/page_navigator.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/pages/connect/welcome_page.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/side_bar.h"
#include "gui/pages/frame/status_line.h"
#include "gui/pages/messages/message_composer.h"
#include "gui/pages/messages/messages_pane.h"
#include "gui/widgets/banner.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

DemoController::DemoController(SessionBridge& bridge, ConnectionController& connections,
                               WindowMenus& menus, const WindowWidgets& widgets,
                               PageNavigator& navigator, QObject* parent)
    : QObject(parent),
      m_bridge(bridge),
      m_connections(connections),
      m_widgets(widgets),
      m_navigator(navigator),
      m_bar(widgets.addBanner(QStringLiteral("demoBar"))) {
    const QAction* demo =
        menus.add(WindowMenus::Section::LabStart,
                  {"actionDemo", tr("Start &demo cluster"), "", "nodes"}, [this] { start(); });
    connect(widgets.welcome, &WelcomePage::demoRequested, demo, &QAction::trigger);
    addButtons();
    connect(&bridge, &SessionBridge::started, this, &DemoController::reload);
    connect(&bridge, &SessionBridge::sessionDestroyed, this, &DemoController::reload);
    connect(&bridge.status(), &SessionStatus::changed, this, &DemoController::updateActions);
    connect(&navigator, &PageNavigator::nodeSelected, this, &DemoController::updateActions);
    updateActions();
}

void DemoController::start() {
    if (!confirmEndMonitoring(m_bridge, m_bar->window())) {
        return;
    }
    ClusterProfile cluster;
    cluster.settings.source = session::DemoSource{};
    m_widgets.status->showTemporaryMessage(m_connections.start(cluster));
}

void DemoController::addButtons() {
    using session::DemoCluster;
    m_kill = m_bar->addButton("demoKill", tr("Kill a node"));
    m_restart = m_bar->addButton("demoRestart", tr("Restart"));
    m_isolate = m_bar->addButton("demoIsolate", tr("Isolate"));
    m_send = m_bar->addButton("demoSend", tr("Send a message"));
    connect(m_kill, &QAction::triggered, this,
            [this] { changeNode(NodeState::Running, &DemoCluster::kill, tr("Killed %1")); });
    connect(m_restart, &QAction::triggered, this,
            [this] { changeNode(NodeState::Killed, &DemoCluster::restart, tr("Restarted %1")); });
    connect(m_isolate, &QAction::triggered, this, &DemoController::toggleIsolation);
    connect(m_send, &QAction::triggered, this, &DemoController::sendMessage);

    m_examples =
        makeToolButton(m_bar, QStringLiteral("demoExamplesButton"), Qt::ToolButtonTextOnly);
    m_examples->setText(tr("Copy example"));
    m_examples->setAccessibleName(m_examples->text());
    m_examples->setToolTip(tr("Copy a program that joins the demo cluster"));
    m_examples->setMenu(makeWidget<QMenu>(m_examples, QStringLiteral("demoExamplesMenu")));
    m_examples->setPopupMode(QToolButton::InstantPopup);
    m_bar->addWidget(m_examples);
}

std::optional<NodeName> DemoController::findTarget(NodeState state) const {
    std::optional<NodeName> target;
    for (const session::DemoNode& node : m_nodes) {
        if (node.state != state) {
            continue;
        }
        target = NodeName(node.name);
        if (target == m_navigator.selectedNode()) {
            break;
        }
    }
    return target;
}

void DemoController::changeNode(NodeState state, NodeChange change, const QString& report) {
    const std::optional<NodeName> name = findTarget(state);
    if (!name) {
        return;
    }
    const base::Status status = (m_bridge.demoCluster()->*change)(name->wireBytes());
    if (!status) {
        m_widgets.status->showTemporaryMessage(translatePhrase(status.error().phrase()));
        return;
    }
    reload();
    m_navigator.selectNode(name);
    m_widgets.status->showTemporaryMessage(report.arg(name->escaped()));
}

void DemoController::toggleIsolation() {
    using session::DemoCluster;
    if (!findTarget(NodeState::Isolated)) {
        changeNode(NodeState::Running, &DemoCluster::isolate, tr("Isolated %1"));
    } else {
        changeNode(NodeState::Isolated, &DemoCluster::heal, tr("Reconnected %1"));
    }
}

void DemoController::sendMessage() {
    OutgoingMessage message{.payload = "hello", .delivery = events::Delivery::Broadcast};
    if (m_bridge.status().rawPayloadLimits().broadcastIsUserEvent) {
        message.delivery = events::Delivery::UserEvent;
        message.name = QStringLiteral("greeting");
    } else {
        // Raw echoes are identical and name no sender, so the log would merge them into one row.
        message.envelope = true;
    }
    m_navigator.showPane(ClusterPane::Messages);
    // If the message cannot be sent, for example in Observe mode, the form shows the reason.
    MessageComposer& composer = m_widgets.pages->messages().composer();
    composer.setMessage(message);
    composer.send(message);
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

void DemoController::reload() {
    m_nodes.clear();
    Banner::Message message;
    QMenu& menu = *m_examples->menu();
    menu.clear();
    if (const session::DemoCluster* cluster = m_bridge.demoCluster()) {
        m_nodes = cluster->nodes();
        message.title = tr("Demo cluster");
        message.text = tr("Your own program can join at %1.")
                           .arg(QString::fromStdString(cluster->joinAddress().toString()));
        for (const session::ExampleProgram& example : cluster->examplePrograms()) {
            menu.addAction(QString::fromStdString(example.language), this,
                           [this, example] { copyExample(example); });
        }
    }
    m_examples->setVisible(!menu.isEmpty());
    m_bar->setMessage(message);
    updateActions();
}

void DemoController::updateActions() {
    const QString blocked = firstReason({reasonIf(!m_bridge.isRunning(), tr("Not connected")),
                                         m_bridge.status().commandBlockReason()});
    const auto update = [&](QAction& action, NodeState state, const QString& effect) {
        const std::optional<NodeName> target = findTarget(state);
        const QString noTarget =
            state == NodeState::Killed ? tr("No node has been killed") : tr("No node is running");
        setDisabledReason(action, firstReason({blocked, reasonIf(!target, noTarget)}));
        if (action.isEnabled()) {
            action.setToolTip(effect.arg(target->escaped()));
        }
    };
    update(*m_kill, NodeState::Running, tr("Stop %1 without a graceful leave"));
    update(*m_restart, NodeState::Killed, tr("Start %1 again"));
    if (!findTarget(NodeState::Isolated)) {
        m_isolate->setText(tr("Isolate"));
        update(*m_isolate, NodeState::Running, tr("Drop all traffic to and from %1"));
    } else {
        m_isolate->setText(tr("Heal"));
        update(*m_isolate, NodeState::Isolated, tr("Restore the traffic of %1 and join again"));
    }
    setDisabledReason(*m_send, blocked);
}

}  // namespace swimscope::gui

#include "moc_demo_controller.cpp"
