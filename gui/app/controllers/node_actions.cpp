#include "gui/app/controllers/node_actions.h"

#include <QAbstractScrollArea>
#include <QClipboard>
#include <QCursor>
#include <QGuiApplication>
#include <QMenu>
#include <QToolTip>
#include <algorithm>
#include <chrono>
#include <utility>

#include "gui/app/controllers/local_fault_actions.h"
#include "gui/app/controllers/page_navigator.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/compare/compare_page.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/status_line.h"
#include "gui/pages/nodes/keys_dialog.h"
#include "gui/pages/nodes/local_node_section.h"
#include "gui/pages/nodes/metadata_dialog.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/pages/row_menu.h"
#include "gui/pages/table_page.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/icons.h"

namespace swimscope::gui {
namespace {

/// Limits the number of submenus, because a finding can involve thousands of nodes.
constexpr qsizetype kMaxMenuNodes = 12;

/// Returns the global position of the current cell of `focus`, or else that of the pointer.
QPoint findToolTipPosition(const QWidget* focus) {
    if (const auto* view = qobject_cast<const QAbstractScrollArea*>(focus)) {
        const QRect cell = view->inputMethodQuery(Qt::ImCursorRectangle).toRect();
        if (view->viewport()->rect().intersects(cell)) {
            return view->viewport()->mapToGlobal(QPoint(cell.left(), cell.center().y()));
        }
    }
    return QCursor::pos();
}

}  // namespace

NodeActions::NodeActions(SessionBridge& bridge, WindowMenus& menus, const WindowWidgets& widgets,
                         PageNavigator& navigator, QWidget& window)
    : QObject(&window),
      m_bridge(bridge),
      m_widgets(widgets),
      m_navigator(navigator),
      m_window(window) {
    const auto withTarget = [this](auto action) {
        return [this, action] {
            if (const std::optional<NodeName> node = target()) {
                action(*node);
            }
        };
    };
    m_showDetails = menus.createAction({"actionShowDetails", tr("Show d&etails"), "", "details"},
                                       [this] { m_navigator.showDetails(); });
    m_showInNodes = menus.createAction(
        {"actionShowInNodes", tr("Show &node"), "", "nodes"},
        withTarget([this](const NodeName& node) { m_navigator.showNode(node); }));
    m_showInMemberViews = menus.createAction(
        {"actionShowInMemberViews", tr("Compare member &views"), "", "member-views"},
        withTarget([this](const NodeName& node) { m_navigator.showReportedState(node, node); }));
    m_fetch =
        menus.createAction({"actionFetch", tr("Fetch member &list"), "", "observe"},
                           withTarget([this](const NodeName& node) { fetchMemberList(node); }));
    m_copyAddress =
        menus.createAction({"actionCopyNodeAddress", tr("Copy &address"), "", "copy"}, [this] {
            if (const NodeRecord* node = m_bridge.nodes().record(target())) {
                QGuiApplication::clipboard()->setText(node->addressText());
            }
        });
    m_ping = menus.createAction({"actionPing", tr("P&ing node"), "", "send"},
                                withTarget([this](const NodeName& node) { ping(node); }));
    m_message = menus.createAction(
        {"actionMessage", tr("Send &message to node…"), "", "messages"},
        withTarget([this](const NodeName& node) { m_navigator.composeMessage(node); }));
    m_editMetadata = menus.createAction({"actionEditMetadata", tr("Edit metadata…")},
                                        [this] { editMetadata(); });
    m_changeKeys =
        menus.createAction({"actionChangeKeys", tr("Change keys…")}, [this] { changeKeys(); });
    m_faults = new LocalFaultActions(bridge, menus, this);
    // Buttons show the icon text.
    m_ping->setIconText(tr("Ping"));
    m_message->setIconText(tr("Send message"));
    m_editMetadata->setIconText(tr("Edit metadata…"));
    m_changeKeys->setIconText(tr("Keys…"));
    widgets.pages->nodes().setPeerActions(*m_ping, *m_message);
    widgets.pages->nodes().setLocalNodeActions(
        {*m_editMetadata, *m_changeKeys, m_faults->crash(), m_faults->freeze()});

    connect(&m_widgets.pages->compare(), &ComparePage::fetchRequested, this,
            [this](const QString& address) {
                m_fetchCommand = m_bridge.submit(poller::FetchMembers{address.toStdString()});
            });
    connect(widgets.pages, &SessionPages::rowMenuAboutToShow, this, &NodeActions::fillRowMenu);
    connect(widgets.pages, &SessionPages::selectedNodeChanged, this, &NodeActions::updateActions);
    connect(&bridge.status(), &SessionStatus::changed, this, &NodeActions::updateActions);
    connect(&bridge.nodes(), &NodeTableModel::countsChanged, this, &NodeActions::updateActions);
    connect(&bridge, &SessionBridge::started, this, &NodeActions::updateActions);
    connect(&bridge, &SessionBridge::commandFinished, this, &NodeActions::handleResult);
    connect(&bridge, &SessionBridge::stopped, this, [this] {
        // The next session reuses the command IDs.
        m_pingCommand = {};
        m_fetchCommand = 0;
        m_widgets.pages->nodes().showPingResult({}, /*failed=*/false);
        if (m_dialog) {
            m_dialog->reject();
        }
        updateActions();
    });
    updateActions();
}

std::optional<NodeName> NodeActions::target() const {
    return m_isRowMenuOpen ? m_menuTarget : m_navigator.selectedNode();
}

void NodeActions::setMenuTarget(std::optional<NodeName> node) {
    m_isRowMenuOpen = true;
    m_menuTarget = std::move(node);
    updateActions();
}

void NodeActions::updateActions() {
    const SessionStatus& status = m_bridge.status();
    const std::optional<NodeName> name = target();
    const NodeRecord* node = m_bridge.nodes().record(name);
    const NodeRecord* local = m_bridge.nodes().record(status.nodeName());

    const QString noSession = firstReason(
        {status.commandBlockReason(), reasonIf(!m_bridge.isRunning(), tr("Not connected"))});
    const QString noNode =
        firstReason({reasonIf(!name, tr("No node is selected")),
                     reasonIf(node == nullptr, tr("This node is not in the node table"))});
    const QString noAddress = reasonIf(node != nullptr && node->addressText().isEmpty(),
                                       tr("The node's address is unknown"));
    const QString noPeer = firstReason(
        {noSession, noNode,
         reasonIf(node != nullptr && node->isLocal, tr("Not available for the local node"))});
    const QString notPolled =
        reasonIf(!name || !m_bridge.memberViews().snapshot().containsNode(*name),
                 tr("This node is not in any polled member list"));
    const QString noPing =
        firstReason({noPeer,
                     reasonIf(status.isObserving() && status.cluster().isTcpOnly,
                              tr("Pings require UDP, but this cluster uses only TCP")),
                     reasonIf(status.connectionState().mode == AccessMode::ObserveTcp,
                              tr("Pings require UDP, but the mode is Observe (TCP only)"))});
    const QString noLocalNode =
        reasonIf(local == nullptr || !local->isLocal || status.isObserving(),
                 tr("Only Join mode has a local node"));
    const QString faulted =
        reasonIf(status.hasLocalFault(), translatePhrase(status.connectionState().text));

    setDisabledReason(*m_showDetails, noNode);
    setDisabledReason(*m_showInNodes, noNode);
    setDisabledReason(*m_showInMemberViews, firstReason({noNode, notPolled}));
    setDisabledReason(*m_fetch, firstReason({noNode, noAddress, noSession}));
    setDisabledReason(*m_copyAddress, firstReason({noNode, noAddress}));
    setDisabledReason(*m_ping, firstReason({noPing, faulted}));
    setDisabledReason(*m_message, firstReason({noPeer, status.readOnlyReason()}));
    setDisabledReason(*m_changeKeys, firstReason({noSession, faulted, noLocalNode}));
    setDisabledReason(*m_editMetadata, firstReason({noSession, faulted, noLocalNode}));
}

void NodeActions::fillRowMenu(QMenu* menu, const TablePage* page) {
    // The menu is destroyed after the chosen action has run.
    connect(menu, &QObject::destroyed, this, [this] {
        m_isRowMenuOpen = false;
        updateActions();
    });
    const NodeNames names = page->rowContext().members;
    if (names.size() < 2) {
        setMenuTarget(firstNode(names));
        addToRowMenu(*menu);
    } else {
        for (const NodeName& name : names.mid(0, kMaxMenuNodes)) {
            QMenu* submenu = menu->addMenu(RowMenu::toItemText(*menu, name.escaped()));
            submenu->setToolTipsVisible(true);
            submenu->menuAction()->setToolTip(TextFormat::toolTip(name.escaped()));
            connect(submenu, &QMenu::aboutToShow, this, [this, name] { setMenuTarget(name); });
            addToRowMenu(*submenu);
            addAcknowledgeActions(*submenu, {name});
        }
    }
    if (names.size() > kMaxMenuNodes) {
        menu->addAction(tr("and %n more", nullptr, static_cast<int>(names.size() - kMaxMenuNodes)))
            ->setEnabled(false);
    }
    addAcknowledgeActions(*menu, page->selectedNodes());
}

void NodeActions::addToRowMenu(QMenu& menu) {
    const bool isNodeTable = &m_widgets.pages->currentTablePage() == &m_widgets.pages->nodes();
    menu.addAction(isNodeTable ? m_showDetails : m_showInNodes);
    if (!m_bridge.status().capabilities().hasDiagnosis) {
        menu.addAction(m_copyAddress);
        return;
    }
    if (m_widgets.pages->currentTab() != Tab::Compare) {
        menu.addAction(m_showInMemberViews);
    }
    menu.addActions({m_fetch, m_copyAddress});
    menu.addSeparator();
    menu.addActions({m_ping, m_message});
    if (target() && target() == m_bridge.status().nodeName()) {
        menu.addSeparator();
        menu.addActions({&m_faults->crash(), &m_faults->freeze()});
    }
}

void NodeActions::addAcknowledgeActions(QMenu& menu, const NodeNames& names) {
    for (const bool acknowledge : {true, false}) {
        NodeNames nodes = names;
        nodes.removeIf([this, acknowledge](const NodeName& name) {
            const NodeRecord* node = m_bridge.nodes().record(name);
            const bool isDead =
                node != nullptr && node->status.verdict() == diagnosis::Verdict::Dead;
            return !isDead || node->status.isAcknowledged() == acknowledge;
        });
        if (nodes.isEmpty() || !m_bridge.status().capabilities().hasDiagnosis) {
            continue;
        }
        const bool isOnlyInHistory = std::ranges::all_of(nodes, [this](const NodeName& name) {
            return m_bridge.nodes().record(name)->status.isOnlyInHistory();
        });
        const QString label = isOnlyInHistory ? tr("F&orget") : tr("Ackn&owledge");
        QAction* action = menu.addAction(
            icon(acknowledge ? QStringLiteral("check") : QStringLiteral("undo")),
            acknowledge ? label : tr("&Undo acknowledgment"), this,
            [this, nodes, acknowledge] { m_bridge.setAcknowledged(nodes, acknowledge); });
        setDisabledReason(*action, m_bridge.status().commandBlockReason());
        if (action->isEnabled()) {
            action->setToolTip(RowMenu::acknowledgeToolTip(isOnlyInHistory));
        }
    }
}

void NodeActions::ping(const NodeName& name) {
    m_pingCommand = {m_bridge.ping(name), name};
    const bool isShown = m_pingCommand.id != 0 && name == m_navigator.selectedNode();
    m_widgets.pages->nodes().showPingResult(isShown ? tr("Waiting for an ack…") : QString(),
                                            /*failed=*/false);
}

void NodeActions::fetchMemberList(const NodeName& name) {
    if (const NodeRecord* node = m_bridge.nodes().record(name)) {
        m_fetchCommand = m_bridge.submit(poller::FetchMembers{node->addressText().toStdString()});
        m_navigator.showReportedState(name, name);
    }
}

void NodeActions::changeKeys() {
    using Action = session::KeysCommand::Action;
    auto* dialog = new KeysDialog(&m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    const auto submitAs = [this](Action action) {
        return [this, action](const base::Bytes& key) {
            m_keysCommand = m_bridge.submit(session::KeysCommand{action, key});
            m_keyListCommand = m_bridge.submit(session::KeysCommand{});
        };
    };
    m_keysCommand = 0;
    m_keyListCommand = m_bridge.submit(session::KeysCommand{});
    connect(dialog, &KeysDialog::addRequested, this, submitAs(Action::Add));
    connect(dialog, &KeysDialog::useRequested, this, submitAs(Action::Use));
    connect(dialog, &KeysDialog::removeRequested, this, submitAs(Action::Remove));
    connect(&m_bridge, &SessionBridge::commandFinished, dialog,
            [this, dialog](const events::CommandResult& result) {
                if (result.id == m_keysCommand) {
                    dialog->showResult(translateCapitalized(result.text.phrase()), !result.ok);
                } else if (result.id == m_keyListCommand) {
                    dialog->showKeyring(translatePhrase(result.text));
                }
            });
    connect(&m_bridge, &SessionBridge::commandRefused, dialog,
            [dialog](const QString& reason) { dialog->showResult(reason, /*failed=*/true); });
    connect(&m_bridge, &SessionBridge::stopped, dialog, &QDialog::reject);
    dialog->open();
}

void NodeActions::editMetadata() {
    const SessionStatus& status = m_bridge.status();
    const NodeRecord* local = m_bridge.nodes().record(status.nodeName());
    if (local == nullptr) {
        return;
    }
    m_metadataCommand = 0;
    m_dialog = new MetadataDialog(base::toBytes(local->meta()),
                                  status.sendContext().usesSerfProtocol(), &m_window);
    m_dialog->useSchema(m_bridge.decoding().schema());
    m_dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_dialog, &MetadataDialog::applyRequested, this, &NodeActions::applyMetadata);
    m_dialog->open();
}

void NodeActions::applyMetadata(const base::Bytes& meta, bool isConfirmed) {
    m_metadataCommand = m_bridge.submit(session::SetMetaCommand{meta, isConfirmed});
    if (m_metadataCommand == 0) {
        m_dialog->showFailure(tr("Cannot apply: the session does not accept commands"),
                              /*canConfirm=*/false);
    }
}

void NodeActions::handleResult(const events::CommandResult& result) {
    if (result.id == 0) {
        return;
    }
    if (result.id == m_pingCommand.id) {
        showPingResult(result);
    } else if (result.id == m_fetchCommand) {
        m_widgets.status->showTemporaryMessage(translateCapitalized(result.text.phrase()));
    } else if (result.id == m_metadataCommand && m_dialog) {
        if (result.ok) {
            m_dialog->accept();
            return;
        }
        m_dialog->showFailure(translateCapitalized(result.text.phrase()), result.isRejected);
    }
}

void NodeActions::showPingResult(const events::CommandResult& result) {
    const QString time = TextFormat::timeOfDay(m_bridge.status().clock().liveTime());
    const QString text =
        result.ok && result.elapsed
            ? tr("%1: Ack from %2 (RTT %3)", "time, node, round-trip time")
                  .arg(time, m_pingCommand.node.escaped(), TextFormat::rtt(result.elapsed))
            : tr("%1: %2", "time, result of a ping")
                  .arg(time, translateCapitalized(result.text.phrase()));
    NodesPane& pane = m_widgets.pages->nodes();
    if (pane.selectedNode() == m_pingCommand.node) {
        pane.showPingResult(text, !result.ok);
    }
    if (pane.selectedNode() != m_pingCommand.node || !pane.isShowingDetails()) {
        QToolTip::showText(findToolTipPosition(m_window.focusWidget()), TextFormat::toolTip(text),
                           &m_window);
    }
}

}  // namespace swimscope::gui

#include "moc_node_actions.cpp"
