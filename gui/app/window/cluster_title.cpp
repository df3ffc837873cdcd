#include "gui/app/window/cluster_title.h"

#include <QFileInfo>
#include <QPushButton>
#include <algorithm>
#include <optional>
#include <utility>

#include "engine/node/app_protocols/member_role.h"
#include "gui/app/controllers/connection_controller.h"
#include "gui/app/window/help_dialogs.h"
#include "gui/app/window/main_tool_bar.h"
#include "gui/app/window/window_layout.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/style/cluster_color.h"
#include "gui/widgets/style/icons.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_events.h"

namespace swimscope::gui {
namespace {

constexpr int kButtonSwatch = 10;
constexpr int kMaxClusterNameWidth = 200;
constexpr int kMaxRecordedNameLength = 48;

}  // namespace

ClusterTitle::ClusterTitle(SessionBridge& bridge, const WindowWidgets& parts,
                           const WindowLayout& layout, const ConnectionController& connections,
                           QWidget& window)
    : QObject(&window),
      m_bridge(bridge),
      m_widgets(parts),
      m_layout(layout),
      m_connections(connections),
      m_window(window) {
    window.setWindowIcon(applicationIcon());
    onWidgetEvents(window, {QEvent::Resize}, [this] { refreshButton(); });
    connect(&bridge.findings(), &FindingsModel::statusUpdated, this,
            &ClusterTitle::onStatusEvaluated);
    connect(&connections, &ConnectionController::nameChanged, this, &ClusterTitle::refresh);
}

QString ClusterTitle::name() const {
    if (const auto* file = m_bridge.captureBridge().settings().file();
        file && m_bridge.captureBridge().state() != CaptureBridge::State::Closed) {
        const QString fileName = QFileInfo(QFile::decodeName(file->path.c_str())).fileName();
        return file->path == "-" ? tr("Standard input") : fileName;
    }
    if (m_bridge.history().source() == HistoryModel::Source::File) {
        const QString recorded = TextFormat::escapeName(m_bridge.history().info().clusterName);
        return recorded.isEmpty() ? tr("Recording") : recorded.left(kMaxRecordedNameLength);
    }
    if (m_bridge.status().isDemo()) {
        return tr("Demo cluster");
    }
    return m_connections.clusterName().isEmpty() ? tr("Cluster") : m_connections.clusterName();
}

void ClusterTitle::refresh() {
    refreshButton();
    const SessionStatus& status = m_bridge.status();
    const ClusterProfile& cluster = m_connections.clusterProfile();
    const bool production = cluster.production && status.capabilities().isRealTime;
    m_widgets.toolBar->setProduction(production);
    QString title = production ? tr("%1 (production)").arg(name()) : name();
    // The windows of one Swimscope cluster differ only in their node.
    const NodeRecord* local = m_bridge.nodes().record(status.nodeName());
    const bool isMember = local != nullptr && !status.isDemo() &&
                          app_protocols::isInSwimscopeCluster(*local->status.identity());
    if (isMember && local->name().escaped() != name()) {
        title = tr("%1 in %2", "node, cluster").arg(local->name().escaped(), title);
    }
    const QString fullTitle = m_bridge.findings().headline().makeTitle(title);
    const QString pattern =
        status.clock().isReplaying() ? tr("Replay: %1 - Swimscope") : tr("%1 - Swimscope");
    m_window.setWindowTitle(m_layout.isSessionVisible() ? pattern.arg(fullTitle)
                                                        : QStringLiteral("Swimscope"));
}

void ClusterTitle::refreshButton() {
    const SessionStatus& status = m_bridge.status();
    const QColor color =
        status.isDemo() ? theme().series3 : clusterColor(m_connections.clusterProfile().color);
    QPushButton& button = m_widgets.toolBar->clusterButton();
    const int width = std::min(scaled(kMaxClusterNameWidth), m_window.width() / 6);
    button.setText(elideText(name(), button.font(), width));
    // Setting an icon lays out the whole window again.
    if (m_color != color) {
        m_color = color;
        // The style leaves almost no space after an icon, so the image gets a transparent margin.
        const QImage swatch = clusterSwatch(color, kButtonSwatch).toImage();
        button.setIcon(
            QPixmap::fromImage(swatch.copy(0, 0, swatch.width() * 3 / 2, swatch.height())));
    }
    button.setAccessibleName(tr("Cluster: %1").arg(name()));
    button.setToolTip(
        TextFormat::toolTip(name() + QLatin1Char('\n') + tr("Switch or edit the connection")));
}

void ClusterTitle::onStatusEvaluated() {
    const FindingsModel& findings = m_bridge.findings();
    const diagnosis::Health health = findings.headline().health();
    if (m_health != health) {
        m_health = health;
        m_window.setWindowIcon(badgedAppIcon(health));
    }
    refresh();
}

}  // namespace swimscope::gui

#include "moc_cluster_title.cpp"
