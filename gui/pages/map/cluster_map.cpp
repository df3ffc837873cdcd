#include "gui/pages/map/cluster_map.h"

#include <QMenu>
#include <QPushButton>
#include <QSysInfo>
#include <algorithm>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/connectivity/connectivity_model.h"
#include "gui/models/logs/console_row.h"
#include "gui/models/logs/packet_log_model.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/nodes/node_text.h"
#include "gui/models/status/findings_model.h"
#include "gui/models/status/session_status.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/pages/row_menu.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/motion_settings.h"
#include "gui/widgets/tables/filter_bar.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr std::chrono::milliseconds kMapCountdownInterval{200};
constexpr std::chrono::milliseconds kMapRefreshDelay{1000};

bool hasGroupTags(const NodeStore& store) {
    for (int i = 0; i < store.size(); ++i) {
        if (!store.at(i).isLocal && !store.at(i).tags.empty()) {
            return true;
        }
    }
    return false;
}

/// Returns an empty string if the message does not concern the node.
QString describeReceipt(const events::MessageRecord& message, const NodeName& name) {
    for (const events::Transmission& copy : message.transmissions) {
        if (copy.isFirstCopy && copy.to == name.wireBytes() && hasSpread(message)) {
            return MapText::tr("first copy from %1 at %2")
                .arg(NodeName(copy.from).escaped(), formatElapsed(copy));
        }
    }
    const events::RecipientResult* result = message.findRecipient(name.wireBytes());
    if (result == nullptr) {
        return {};
    }
    return translatePhrase(hasSpread(message) ? events::formatDeliveryEvidence(message, *result)
                                              : events::formatRecipientStatus(result->status()));
}

}  // namespace

ClusterMap::ClusterMap(const PageModels& models, NodesPane& nodes, QWidget* parent)
    : MapView(parent), m_models(models), m_nodes(nodes) {
    makeControls();
    m_refreshTimer.setSingleShot(true);
    connect(&m_refreshTimer, &QTimer::timeout, this, &ClusterMap::refresh);
    connect(&models.nodes, &NodeTableModel::countsChanged, this, &ClusterMap::followStates);
    connect(&models.nodes, &NodeTableModel::layoutChanged, this,
            [this] { scheduleRefresh(kMapRefreshDelay); });
    connect(&models.nodes, &NodeTableModel::dataChanged, this, &ClusterMap::followCells);
    // A row that is repainted between two ticks, for example under the pointer, has a newer RTT.
    onWidgetEvents(*nodes.table().viewport(), {QEvent::Paint}, [this] {
        if (m_isShown && hasOutdatedRtt()) {
            scheduleRefresh(std::chrono::milliseconds::zero());
        }
    });
    connect(&models.connectivity, &ConnectivityModel::layoutChanged, this, [this] {
        if (!isLarge() || scene().map.partition) {
            scheduleRefresh(kMapRefreshDelay);
        }
    });
    connect(&models.findings, &FindingsModel::statusUpdated, this, [this] {
        scheduleRefresh(isLarge() ? kMapRefreshDelay : std::chrono::milliseconds::zero());
    });
    connect(&models.status, &SessionStatus::changed, this, &ClusterMap::followSession);
    connect(&models.status.clock(), &SessionClock::replayingChanged, this,
            &ClusterMap::followSession);
    const SessionClock* clock = &models.status.clock();
    setAnimationClock([clock] { return clock->animationTime(); });
    connect(clock, &SessionClock::frozenChanged, this, &ClusterMap::followClock);
    connect(clock, &SessionClock::pausedChanged, this, &ClusterMap::followClock);
    connect(&models.packets, &PacketLogModel::stateChanged, this, &ClusterMap::followSession);
    connect(&models.packets, &PacketLogModel::modelReset, this, [this] { m_chosenTag.reset(); });
    connect(nodes.traits().filterBar, &FilterBar::filterChanged, this, &ClusterMap::refresh);
    connect(nodes.table().selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &ClusterMap::updateSelection);
    connect(this, &MapView::nodeActivated, &nodes.table(), &NodeTableView::detailsRequested);
    connect(this, &MapView::formChanged, this, &ClusterMap::updatePacketSource);
}

void ClusterMap::makeControls() {
    m_controls = makeWidget<QWidget>(this, QStringLiteral("mapControls"));
    m_groupButton = makeButton(m_controls, QStringLiteral("mapGroupButton"), "menu");
    m_groupButton->setText(tr("No groups"));
    m_groupButton->setToolTip(tr("Group the nodes by a tag"));
    auto* menu = makeWidget<QMenu>(m_groupButton, QStringLiteral("mapGroupMenu"));
    menu->setAccessibleName(m_groupButton->toolTip());
    m_groupButton->setMenu(menu);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fillGroupMenu(*menu); });
    makeRowLayout(m_controls, {m_groupButton});
}

void ClusterMap::fillGroupMenu(QMenu& menu) {
    const std::string current = findGroupTag();
    const auto addChoice = [&](const QString& text, const std::string& key) {
        QAction* action = menu.addAction(text, this, [this, key] {
            m_chosenTag = key;
            refresh();
        });
        action->setCheckable(true);
        action->setChecked(key == current);
    };
    menu.clear();
    addChoice(tr("No groups"), {});
    menu.addSeparator();
    for (const std::string& key : listGroupTags(m_models.nodes.store())) {
        addChoice(RowMenu::toItemText(menu, TextFormat::escapeName(key)), key);
    }
}

std::string ClusterMap::findGroupTag() const {
    return m_chosenTag ? *m_chosenTag : findDefaultGroupTag(m_models.nodes.store());
}

void ClusterMap::showEvent(QShowEvent*) {
    m_isShown = true;
    refresh();
}

void ClusterMap::hideEvent(QHideEvent*) {
    m_isShown = false;
    m_refreshTimer.stop();
    disconnect(m_packetConnection);
    // The user can inspect a packet on another tab and return.
    if (!isStill()) {
        clearPackets();
    }
}

void ClusterMap::followClock() {
    const SessionClock& clock = m_models.status.clock();
    setStill(clock.isFrozen() || clock.isPaused());
    if (m_isShown) {
        refresh();
    } else if (!isStill()) {
        clearPackets();
    }
}

void ClusterMap::scheduleRefresh(std::chrono::milliseconds delay) {
    const bool isDueEarlier =
        m_refreshTimer.isActive() && m_refreshTimer.intervalAsDuration() <= delay;
    if (m_isShown && !isDueEarlier) {
        m_refreshTimer.start(delay);
    }
}

bool ClusterMap::isLarge() const {
    return scene().map.nodes.size() > kMaxLabeledMapNodes;
}

/// Labels repeat the table's values, so they must change before the next frame is painted.
void ClusterMap::followStates() {
    if (isLarge()) {
        scheduleRefresh(kMapCountdownInterval);
    } else if (m_models.nodes.totalCount() == 0) {
        // A jump in the history empties the model and then fills it.
        scheduleRefresh(std::chrono::milliseconds::zero());
    } else {
        refresh();
    }
}

/// A large map has no labels, so it ignores the ticks of the table.
void ClusterMap::followCells(const QModelIndex& first, const QModelIndex& last) {
    const bool includesRtt =
        first.column() <= NodeTableModel::Rtt && NodeTableModel::Rtt <= last.column();
    if (includesRtt && !isLarge()) {
        refresh();
    }
}

void ClusterMap::followSession() {
    if (m_isShown) {
        setSnapshot(scene().map, describeHost(scene().map));
        updatePacketSource();
    }
}

bool ClusterMap::hasOutdatedRtt() const {
    return !isLarge() && std::ranges::any_of(scene().map.nodes, [this](const MapNode& node) {
        const NodeRecord* record = m_models.nodes.record(node.name);
        return node.rttText != (record ? displayedRttText(*record) : QString());
    });
}

void ClusterMap::refresh() {
    if (!m_isShown) {
        return;
    }
    const std::string tag = findGroupTag();
    const QString tagText =
        RowMenu::toItemText(*m_groupButton->menu(), TextFormat::escapeName(tag));
    m_groupButton->setText(tag.empty() ? tr("No groups") : tr("By %1").arg(tagText));
    m_groupButton->setVisible(!tag.empty() || hasGroupTags(m_models.nodes.store()));
    MapSnapshot map =
        takeMapSnapshot(m_models.nodes, m_models.connectivity, m_models.findings.status(), tag,
                        m_models.status.clock().now(), scene().message);
    const bool hasTimer =
        std::ranges::any_of(map.nodes, [](const MapNode& node) { return node.timer.has_value(); });
    const bool hasChanged = map != scene().map;
    if (hasOutdatedRtt()) {
        // The model announces new RTTs only once per second, so the table could show older ones.
        const NodeTableView& table = m_nodes.table();
        table.viewport()->update(table.columnViewportPosition(NodeTableModel::Rtt), 0,
                                 table.columnWidth(NodeTableModel::Rtt), table.height());
    }
    setSnapshot(map, describeHost(map));
    updateSelection();
    updatePacketSource();
    if (hasTimer && hasChanged && !isMotionReduced()) {
        scheduleRefresh(kMapCountdownInterval);
    }
}

MapHost ClusterMap::describeHost(const MapSnapshot& map) const {
    const bool isCapture =
        m_models.packets.availability() == PacketLogModel::Availability::Inherent;
    if (map.localNode || map.nodes.isEmpty() || isCapture) {
        return {};
    }
    const diagnosis::ClusterStatusRef& status = m_models.findings.status();
    if (status && !status->enginePod.empty()) {
        return {TextFormat::escapeName(status->enginePod), tr("pod")};
    }
    const RemoteStatus& remote = m_models.status.remote();
    if (!remote.command().isEmpty()) {
        return {remote.command(), tr("remote host")};
    }
    if (m_models.history.source() == HistoryModel::Source::File) {
        return {QStringLiteral("Swimscope"), tr("recording")};
    }
    return {QSysInfo::machineHostName(), remote.isAttached() ? tr("service") : tr("this host")};
}

QString ClusterMap::describeNode(const NodeName& name) const {
    const NodeRecord* record = m_models.nodes.record(name);
    const diagnosis::ClusterStatusRef& status = m_models.findings.status();
    if (record == nullptr || !status) {
        return {};
    }
    QStringList lines{accessibleSummary(*record, m_models.status.clock().now())};
    for (const diagnosis::Finding& finding : status->findings) {
        if (finding.isAlarm() && std::ranges::count(finding.nodes, name.wireBytes()) > 0) {
            lines << translatePhrase(finding.text);
        }
    }
    const QString result = scene().message ? describeReceipt(*scene().message, name) : QString();
    if (!result.isEmpty()) {
        lines << tr("Selected message: %1").arg(result);
    }
    return lines.join(u'\n');
}

void ClusterMap::selectNode(const NodeName& name, bool isToggle) {
    m_nodes.revealNode(name);
    const auto command =
        isToggle ? QItemSelectionModel::Toggle : QItemSelectionModel::ClearAndSelect;
    m_nodes.table().selectionModel()->setCurrentIndex(
        m_models.nodes.index(m_models.nodes.findRow(name), NodeTableModel::Name),
        command | QItemSelectionModel::Rows);
}

void ClusterMap::updateSelection() {
    if (m_isShown) {
        const NodeNames names = m_nodes.selectedNodes();
        setSelection({names.begin(), names.end()}, m_nodes.table().selectedNode());
    }
}

void ClusterMap::markRecipients(const events::MessageRef& message) {
    if (scene().message != message) {
        setMessage(message);
        // The message can involve a node that the map otherwise omits.
        followStates();
    }
}

QString ClusterMap::explainMissingPackets() const {
    using Capture = PacketLogModel::Capture;
    const PacketLogModel& packets = m_models.packets;
    if (m_models.status.clock().isReplaying()) {
        return tr("No packets in a replay");
    }
    if (!packets.isLive()) {
        return packets.availability() == PacketLogModel::Availability::Inherent
                   ? reasonIf(!scene().message, tr("Select a message to follow it"))
                   : tr("No packet capture");
    }
    if (scene().layout.form != MapLayout::Form::Ring) {
        return tr("No packets at this size");
    }
    if (packets.availability() == PacketLogModel::Availability::OnRequest &&
        packets.capture() == Capture::NotRequested) {
        return tr("No packets until you open Packets");
    }
    return reasonIf(packets.capture() == Capture::Paused, tr("No packets: capture paused"));
}

QString ClusterMap::describeTraffic() const {
    if (QString reason = explainMissingPackets(); !reason.isEmpty()) {
        return reason;
    }
    if (m_models.status.capture().kind == events::CaptureState::Kind::Running) {
        return {};
    }
    return m_models.status.isObserving() ? tr("Swimscope’s measurements only")
                                         : tr("Packets of the local node only");
}

void ClusterMap::updatePacketSource() {
    if (!m_isShown) {
        return;
    }
    const bool hasPackets = explainMissingPackets().isEmpty();
    setPacketNote(describeTraffic(), hasPackets);
    if (!hasPackets) {
        disconnect(m_packetConnection);
        clearPackets();
        return;
    }
    if (!m_packetConnection) {
        m_packetConnection = connect(&m_models.packets, &PacketLogModel::packetCaptured, this,
                                     &ClusterMap::handlePacket);
    }
}

void ClusterMap::handlePacket(const LoggedPacket& logged) {
    // The poller can reach both sides. Its packets would make the local node look like a bridge.
    if (logged.packet.isMeasurement && scene().map.partition && scene().map.localNode) {
        return;
    }
    if (const std::optional<MapPacket> packet = MapPacket::fromCapture(logged)) {
        addPacket(*packet);
    }
}

}  // namespace swimscope::gui

#include "moc_cluster_map.cpp"
