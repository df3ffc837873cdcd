#include "gui/pages/frame/status_line.h"

#include <QLabel>
#include <QLocale>
#include <QTimer>

#include "engine/diagnosis/formatting.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/status/session_status.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kStatusHeight = 23;
constexpr int kMaxApplicationWidth = 400;
constexpr int kMessageTimeoutMs = 10'000;

using Phase = SessionStatus::Phase;

QFrame* makeDivider(QWidget* parent) {
    QFrame* line = makeHairline(parent);
    line->setFixedSize(1, 14);
    return line;
}

}  // namespace

StatusLine::StatusLine(const SessionStatus& status, const NodeTableModel& nodes, QWidget* parent)
    : QWidget(parent), m_status(status), m_nodes(nodes) {
    setObjectName(QStringLiteral("statusLine"));
    setScaledHeight(*this, kStatusHeight);
    const auto label = [this](const char* name) {
        return makeLabel(this, QLatin1String(name), FontRole::Small, "secondary");
    };
    m_connection = label("statusLocalNode");
    m_count = label("statusCount");
    m_traffic = label("statusFlow");
    m_dropCountLabel = label("statusLost");
    m_cluster = label("statusCluster");
    auto* row = makeRowLayout(this, {m_connection}, {.margins = {12, 0, 12, 0}, .spacing = 12});
    for (QLabel* item : {m_count, m_traffic}) {
        row->addWidget(makeDivider(this));
        row->addWidget(item);
    }
    m_dropCountDivider = makeDivider(this);
    row->addWidget(m_dropCountDivider);
    row->addWidget(m_dropCountLabel);
    row->addStretch(1);
    row->addWidget(m_cluster);
    connect(&status, &SessionStatus::changed, this, &StatusLine::refresh);
    connect(&nodes, &NodeTableModel::countsChanged, this, &StatusLine::refresh);
    onLanguageChange(*this, [this] { refresh(); });
}

void StatusLine::setProgress(const QString& text) {
    m_progress = text;
    refresh();
}

void StatusLine::showTemporaryMessage(const QString& message) {
    setProgress(message);
    QTimer::singleShot(kMessageTimeoutMs, this, [this, message] {
        if (m_progress == message) {
            setProgress({});
        }
    });
}

QString StatusLine::connectionText() const {
    if (!m_progress.isEmpty()) {
        return m_progress;
    }
    if (m_status.labKind() == LabKind::Simulation && m_status.phase() == Phase::Joined) {
        return m_status.nodeName().isEmpty()
                   ? tr("Simulation, combined view")
                   : tr("Simulation, view from %1").arg(m_status.nodeName());
    }
    switch (m_status.phase()) {
        case Phase::Offline:
            return tr("Not connected");
        case Phase::Ended:
            return tr("Disconnected");
        case Phase::Observing:
            return m_status.metrics().isPaused() ? tr("Polling paused")
                   : m_status.metrics().connectionLostSince() > 0
                       ? tr("No nodes responding")
                       : tr("Polling %n node(s)", nullptr, m_status.metrics().observerCount());
        case Phase::Starting:
            if (m_status.isObserving()) {
                return tr("Waiting for a response");
            }
            return tr("Joining as %1").arg(m_status.nodeName());
        case Phase::Leaving:
            return tr("Leaving");
        case Phase::Joined:
            break;
    }
    if (m_status.nodeName().isEmpty()) {
        return tr("Combined view");
    }
    return m_status.isMember()
               ? tr("Joined as %1 (%2)").arg(m_status.nodeName(), m_status.address())
               : nonMemberText();
}

/// Returns the status text for a local node that is running but is not a cluster member.
QString StatusLine::nonMemberText() const {
    switch (m_status.connectionState().kind) {
        case events::ConnectionState::Kind::Refused:
            return tr("Not a cluster member");
        case events::ConnectionState::Kind::Offline:
            return tr("No network");
        case events::ConnectionState::Kind::Leaving:
            return tr("Leaving");
        case events::ConnectionState::Kind::Left:
            return tr("Disconnected");
        default:
            return tr("Joining as %1").arg(m_status.nodeName());
    }
}

QString StatusLine::applicationText() const {
    const ClusterProperties& cluster = m_status.cluster();
    if (!cluster.pools.empty() && !cluster.pools.front().application.empty()) {
        QStringList names;
        for (const diagnosis::PoolSummary& pool : cluster.pools) {
            names << translatePhrase(diagnosis::formatPoolName(pool));
        }
        return names.join(QStringLiteral(" · "));
    }
    // Without a detected product, only the application protocol is known.
    return cluster.application == QLatin1String("serf")           ? tr("Serf")
           : cluster.application == QLatin1String("alertmanager") ? tr("Alertmanager")
           : cluster.application == QLatin1String("dskit")        ? tr("dskit (e.g. Loki, Mimir)")
           : cluster.application == QLatin1String("auto")         ? QString()
                                                                  : tr("Plain memberlist");
}

QString StatusLine::clusterText() const {
    if (m_status.labKind() == LabKind::Simulation) {
        return tr("The same random seed reproduces this run");
    }
    if (m_status.phase() == SessionStatus::Phase::Joined &&
        m_status.connectionState().kind == events::ConnectionState::Kind::Connecting) {
        return tr("No response yet");
    }
    QStringList parts;
    if (const QString application = applicationText(); !application.isEmpty()) {
        parts << elideText(application, m_cluster->font(), scaled(kMaxApplicationWidth));
    }
    if (!m_status.cluster().label.isEmpty()) {
        parts << tr("label “%1”").arg(m_status.cluster().label);
    }
    parts << (m_status.cluster().isEncrypted ? tr("encrypted") : tr("not encrypted"));
    return parts.join(tr(", "));
}

QString StatusLine::trafficText() const {
    const SessionMetrics::TrafficRate flow =
        m_status.metrics().trafficRate(m_status.referenceTime());
    if (!m_status.isLabView()) {
        return tr("In %1/s, out %2/s")
            .arg(TextFormat::byteSize(qRound64(flow.in)), TextFormat::byteSize(qRound64(flow.out)));
    }
    const QLocale locale;
    return tr("Packets/s: %1 in, %2 out")
        .arg(locale.toString(qRound(flow.in)), locale.toString(qRound(flow.out)));
}

void StatusLine::refresh() {
    const bool known = m_status.phase() != Phase::Offline;
    const QLocale locale;
    m_connection->setText(connectionText());
    m_count->setText(tr("%n node(s)", nullptr, m_nodes.totalCount()));
    m_traffic->setText(trafficText());
    m_dropCountLabel->setText(
        tr("Dropped %1, rejected %2")
            .arg(locale.toString(qulonglong(m_status.metrics().droppedEventCount())),
                 locale.toString(qulonglong(m_status.metrics().rejectedPacketCount()))));
    m_dropCountLabel->setToolTip(
        tr("Number of events dropped before they could be displayed and number of incoming packets "
           "rejected"));
    m_cluster->setText(clusterText());
    m_cluster->setToolTip(m_status.cluster().pools.empty()
                              ? QString()
                              : TextFormat::toolTip(describePools(m_status.cluster().pools)));
    const auto& polling = m_status.metrics().pollingState();
    m_traffic->setToolTip(
        polling ? tr("All TCP and UDP traffic of Swimscope. Polls and probes are limited to %1/s.")
                      .arg(TextFormat::byteSize(static_cast<qint64>(polling->rateLimit)))
                : QString());
    const SessionMetrics& metrics = m_status.metrics();
    const bool hasDrops = known && metrics.droppedEventCount() + metrics.rejectedPacketCount() > 0;
    for (QLabel* label : {m_count, m_traffic, m_dropCountLabel, m_cluster}) {
        label->setVisible(label == m_dropCountLabel ? hasDrops : known);
        label->setAccessibleName(label->text());
    }
    m_connection->setAccessibleName(m_connection->text());
    for (auto* line : findChildren<QFrame*>(QStringLiteral("hairline"))) {
        line->setVisible(line == m_dropCountDivider ? hasDrops : known);
    }
    setAccessibleName(tr("Status"));
}

}  // namespace swimscope::gui

#include "moc_status_line.cpp"
