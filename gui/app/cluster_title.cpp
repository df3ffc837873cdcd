#include "gui/app/cluster_title.h"

#include <QPushButton>
#include <optional>
#include <utility>

#include "gui/app/connection_flow.h"
#include "gui/app/help_dialogs.h"
#include "gui/app/lab_flow.h"
#include "gui/app/window_layout.h"
#include "gui/app/window_parts.h"
#include "gui/bridge/session_bridge.h"
#include "gui/views/cluster_colour.h"
#include "gui/views/safety_strip.h"
#include "gui/views/severity_mark.h"
#include "gui/views/theme.h"
#include "gui/views/view_rail.h"

namespace swimscope::gui {
namespace {

constexpr int kButtonSwatch = 10;

struct Badge {
    int count = 0;
    std::optional<Glyph> mark;
};

/// As many as the headline speaks of; what is only worth knowing counts where nothing is wrong.
Badge badgeOf(const FindingsModel& findings) {
    const int critical = findings.countOf(diagnosis::Severity::Critical);
    const int warnings = findings.countOf(diagnosis::Severity::Warning);
    const int infos = findings.countOf(diagnosis::Severity::Info);
    if (critical + warnings > 0) {
        return {critical + warnings, glyphOf(critical > 0 ? diagnosis::Severity::Critical
                                                          : diagnosis::Severity::Warning)};
    }
    return infos > 0 ? Badge{infos, glyphOf(diagnosis::Severity::Info)} : Badge{};
}

}  // namespace

ClusterTitle::ClusterTitle(SessionBridge& bridge, const WindowParts& parts,
                           const WindowLayout& layout, const ConnectionFlow& connections,
                           const LabFlow& labs, QWidget& window)
    : QObject(&window),
      m_bridge(bridge),
      m_parts(parts),
      m_layout(layout),
      m_connections(connections),
      m_labs(labs),
      m_window(window) {
    window.setWindowIcon(applicationIcon());
    connect(&bridge.findings(), &FindingsModel::concluded, this, &ClusterTitle::onConcluded);
    connect(&bridge.lab(), &LabModel::nodesChanged, this, &ClusterTitle::refreshNote);
    connect(&labs, &LabFlow::started, this, &ClusterTitle::refresh);
}

QString ClusterTitle::name() const {
    if (m_bridge.status().lab() != LabKind::None) {
        const QString title = m_labs.title();
        return title.isEmpty() ? tr("Lab") : tr("Lab: %1").arg(title);
    }
    return m_bridge.status().demo()                 ? tr("Demo")
           : !m_connections.clusterName().isEmpty() ? m_connections.clusterName()
                                                    : tr("Cluster");
}

void ClusterTitle::refresh() {
    refreshButton();
    refreshNote();
    const SessionStatus& status = m_bridge.status();
    const ClusterProfile& cluster = m_connections.cluster();
    const bool ours = status.demo() || status.lab() != LabKind::None;
    const bool production = cluster.production && !ours;
    m_parts.strip->setCluster(ours ? QString() : cluster.colour, production);
    const QString title = production ? tr("%1 (production)").arg(name()) : name();
    const QString brief = m_bridge.findings().headline().brief();
    const QString said = brief.isEmpty() ? title : tr("%1, %2", "2 dead, prod").arg(brief, title);
    m_window.setWindowTitle(m_layout.isOpen() ? tr("%1 - Swimscope").arg(said)
                                              : QStringLiteral("Swimscope"));
}

void ClusterTitle::refreshButton() {
    const SessionStatus& status = m_bridge.status();
    const bool lab = status.lab() != LabKind::None;
    const QColor colour =
        status.demo() || lab ? theme().s3 : clusterColour(m_connections.cluster().colour);
    QPushButton& button = *m_parts.cluster;
    button.setText(name());
    button.setIcon(QIcon(clusterSwatch(colour, kButtonSwatch)));
    button.setAccessibleName(tr("Cluster: %1").arg(name()));
    button.setToolTip(
        lab ? tr("Press to connect to a cluster")
        : status.isMember()
            ? tr("Others join at %1. Press to change this connection.").arg(status.address())
            : tr("Press to change this connection."));
}

void ClusterTitle::refreshNote() {
    const sim::LabFrame& frame = m_bridge.lab().frame();
    if (frame.nodes.empty() || frame.script == nullptr) {
        return m_parts.strip->setNote({});
    }
    const QString nodes = tr("%n node(s)", nullptr, static_cast<int>(frame.nodes.size()));
    m_parts.strip->setNote(
        frame.live ? nodes : tr("%1, seed %2").arg(nodes).arg(frame.script->cluster.seed));
}

void ClusterTitle::onConcluded() {
    const FindingsModel& findings = m_bridge.findings();
    const Badge badge = badgeOf(findings);
    m_parts.rail->setBadge(ViewRail::Findings, badge.count, badge.mark);
    const ClusterHeadline::Level level = findings.headline().level();
    if (std::exchange(m_level, level) != level) {
        m_window.setWindowIcon(markedIcon(level));
    }
    refresh();
}

}  // namespace swimscope::gui

#include "moc_cluster_title.cpp"
