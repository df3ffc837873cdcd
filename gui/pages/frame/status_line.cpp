#include "gui/pages/frame/status_line.h"

#include <QLabel>
#include <QLocale>
#include <QTimer>
#include <algorithm>

#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/status/session_status.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kStatusHeight = 23;
constexpr int kMaxApplicationWidth = 400;
constexpr int kMaxLocalNameWidth = 240;
constexpr int kMaxRouteWidth = 200;
constexpr std::chrono::seconds kMessageTimeout{10};

using Phase = SessionStatus::Phase;

}  // namespace

StatusLine::StatusLine(const SessionStatus& status, QWidget* parent)
    : QWidget(parent), m_status(status) {
    setObjectName(QStringLiteral("statusLine"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setScaledHeight(*this, kStatusHeight);
    const auto label = [this](const char* name) {
        return makeLabel(this, QLatin1String(name), FontRole::Small, "secondary");
    };
    m_connection = label("statusLocalNode");
    m_route = label("statusRoute");
    m_health = label("statusHealth");
    m_traffic = label("statusFlow");
    m_dropCountLabel = label("statusLost");
    m_cluster = label("statusCluster");
    // No layout manages this widget. Otherwise each new text would lay out the main window, which
    // repaints everything next to a dock separator.
    auto* items = makeWidget<QWidget>(this, QStringLiteral("statusItems"));
    auto* row = makeRowLayout(items, {m_connection}, {.margins = {12, 0, 12, 0}, .spacing = 8});
    for (QLabel* item : {m_route, m_health, m_traffic, m_dropCountLabel}) {
        item->setProperty("role", QStringLiteral("statusItem"));
        item->setIndent(0);
        row->addWidget(item, 0, Qt::AlignVCenter);
    }
    row->addStretch(1);
    row->addWidget(m_cluster);
    connect(&status, &SessionStatus::changed, this, &StatusLine::refresh);
    refresh();
    onWidgetEvents(*this, {QEvent::Resize}, [this, items] {
        items->resize(size());
        fitItems();
    });
}

void StatusLine::setProgress(const QString& text) {
    m_progress = text;
    refresh();
}

void StatusLine::showTemporaryMessage(const QString& message) {
    setProgress(message);
    QTimer::singleShot(kMessageTimeout, this, [this, message] {
        if (m_progress == message) {
            setProgress({});
        }
    });
}

QString StatusLine::connectionText() const {
    if (!m_progress.isEmpty()) {
        return m_progress;
    }
    const RemoteStatus& remote = m_status.remote();
    if (!remote.isConnected() && m_status.phase() == Phase::Starting) {
        if (remote.state() == RemoteStatus::State::Connecting) {
            return tr("Connecting…");
        }
        return tr("Connection lost at %1, reconnecting…")
            .arg(TextFormat::shortTime(*remote.lostSince()));
    }
    if (remote.isAttached() && m_status.phase() != Phase::Ended) {
        return tr("Attached to a service");
    }
    const QString name = elideMiddle(escapeOrEmpty(m_status.nodeName()), m_connection->font(),
                                     scaled(kMaxLocalNameWidth));
    switch (m_status.phase()) {
        case Phase::Offline:
            return tr("Not connected");
        case Phase::Ended:
            return tr("Disconnected");
        case Phase::Observing:
        case Phase::Starting:
            if (!m_status.isObserving()) {
                return tr("Joining as %1").arg(name);
            }
            if (m_status.connectionState().mode == AccessMode::Observe) {
                return tr("Not a cluster member");
            }
            return tr("Not a cluster member, TCP only");
        case Phase::Leaving:
            return tr("Leaving");
        case Phase::Joined:
            break;
    }
    if (!m_status.nodeName()) {
        return tr("Combined view");
    }
    return m_status.isMember() ? tr("Joined as %1 (%2)").arg(name, m_status.address())
                               : nonMemberText();
}

QString StatusLine::connectionToolTip() const {
    const events::ConnectionState& state = m_status.connectionState();
    if (m_status.phase() == Phase::Observing) {
        if (state.mode == AccessMode::Observe) {
            return tr(
                "Swimscope polls and pings the nodes. Pings may slightly slow the "
                "cluster's gossip.");
        }
        return tr("Swimscope polls the nodes and pings a node only if its poll fails.");
    }
    if (!m_status.isMember()) {
        return {};
    }
    const QString since = TextFormat::shortTime(*m_status.connectionStateStartTime());
    return TextFormat::toolTip(
        tr("Joined as %1 (%2) at %3")
            .arg(escapeOrEmpty(m_status.nodeName()), m_status.address(), since) +
        QLatin1Char('\n') + translateCapitalized(state.text));
}

QString StatusLine::observeHealthText() const {
    const SessionMetrics& metrics = m_status.metrics();
    if (const auto measured = static_cast<int>(m_status.connectionState().measuredNodes);
        measured > 0) {
        return tr("Measuring connectivity of %n node(s)", nullptr, measured);
    }
    if (metrics.isPaused()) {
        return tr("Polling paused");
    }
    if (const auto lostSince = metrics.connectionLostSince()) {
        return tr("No response since %1").arg(TextFormat::shortTime(*lostSince));
    }
    if (metrics.observerCount() == 0 || !metrics.lastPollTime()) {
        return tr("No member list yet");
    }
    const base::Duration age = timeBetween(*metrics.lastPollTime(), m_status.clock().liveTime());
    return tr("%n member view(s), last poll %1 ago", nullptr, metrics.observerCount())
        .arg(TextFormat::duration(age));
}

QString StatusLine::memberHealthText() const {
    const events::ConnectionState& state = m_status.connectionState();
    if (const std::uint32_t score = m_status.metrics().healthScore(); score > 0) {
        return tr("Probes slowed (health score %1)").arg(score);
    }
    if (state.listedBy < state.observerCount) {
        return tr("Listed by %1 of %2 nodes")
            .arg(TextFormat::number(state.listedBy), TextFormat::number(state.observerCount));
    }
    return {};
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
        case events::ConnectionState::Kind::Crashed:
            return tr("%1 has crashed").arg(escapeOrEmpty(m_status.nodeName()));
        case events::ConnectionState::Kind::Frozen:
            return tr("%1 is frozen").arg(escapeOrEmpty(m_status.nodeName()));
        case events::ConnectionState::Kind::Left:
            return tr("Disconnected");
        default:
            return tr("Joining as %1").arg(escapeOrEmpty(m_status.nodeName()));
    }
}

QString StatusLine::applicationText() const {
    const ClusterProperties& cluster = m_status.cluster();
    if (!cluster.pools.empty() && !cluster.pools.front().application.empty()) {
        QStringList names;
        for (const diagnosis::PoolSummary& pool : cluster.pools) {
            names << translatePhrase(diagnosis::formatPoolName(pool));
        }
        names.removeDuplicates();
        return names.join(QStringLiteral(" · "));
    }
    if (cluster.productId.empty() && cluster.application == QLatin1String("auto")) {
        return {};
    }
    const diagnosis::ProductTraits& traits = cluster.product().traits();
    if (&cluster.product() == &diagnosis::knownProducts().plain()) {
        return tr("Plain memberlist");
    }
    return QString::fromStdString(std::string(traits.name));
}

QString StatusLine::clusterText() const {
    if (!m_status.hasReachedCluster()) {
        // Whether the cluster is encrypted is not known yet.
        return m_status.isObserving() ? QString() : tr("No response yet");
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
        m_status.metrics().trafficRate(m_status.clock().liveTime());

    return tr("In %1/s, out %2/s")
        .arg(TextFormat::byteSize(qRound64(flow.in)), TextFormat::byteSize(qRound64(flow.out)));
}

void StatusLine::refresh() {
    const Phase phase = m_status.phase();
    const SessionMetrics& metrics = m_status.metrics();
    const RemoteStatus& remote = m_status.remote();
    const bool known = phase != Phase::Offline && remote.state() != RemoteStatus::State::Connecting;
    const bool isRunning = known && phase != Phase::Ended && remote.isConnected();
    const bool isLost =
        phase == Phase::Starting && remote.state() == RemoteStatus::State::Reconnecting;
    const bool isMember = m_status.isMember();
    const QLocale locale;
    m_connection->setText(connectionText());
    setStyleProperty(*m_connection, "tone", QLatin1String(isLost ? "error" : "secondary"));
    m_connection->setToolTip(connectionToolTip());
    if (isMember) {
        setTextOrHide(*m_health, memberHealthText());
    } else if (isRunning && m_status.isObserving()) {
        setTextOrHide(*m_health, observeHealthText());
    } else {
        setTextOrHide(*m_health, QString());
    }
    if (isMember) {
        m_health->setToolTip(
            tr("The health score of the local node rises above 0 when its probes are "
               "acknowledged late or not at all."));
    } else {
        m_health->setToolTip(
            tr("Number of nodes whose member list is current, and time since the latest poll"));
    }
    m_traffic->setText(isRunning ? trafficText() : QString());
    QStringList losses;
    if (const qulonglong count = metrics.rejectedPacketCount(); count > 0) {
        losses << tr("Incoming packets rejected: %1").arg(locale.toString(count));
    }
    if (const qulonglong count = metrics.droppedEventCount(); count > 0) {
        losses << tr("Events not displayed: %1").arg(locale.toString(count));
    }
    m_dropCountLabel->setText(losses.join(QStringLiteral(" · ")));
    m_dropCountLabel->setToolTip(
        tr("Swimscope rejects a packet that it cannot accept or decode, for example because of "
           "another key or label. It drops events that arrive faster than it can display them."));
    m_cluster->setText(known && phase != Phase::Ended ? clusterText() : QString());
    m_cluster->setToolTip(m_status.cluster().pools.empty()
                              ? QString()
                              : TextFormat::toolTip(describePools(m_status.cluster().pools)));
    const auto& polling = metrics.pollingState();
    QString trafficToolTip;
    if (polling) {
        trafficToolTip =
            tr("All TCP and UDP traffic of Swimscope. Polls and probes are limited to %1/s.")
                .arg(TextFormat::byteSize(static_cast<qint64>(polling->rateLimit)));
    }
    m_traffic->setToolTip(trafficToolTip);
    m_dropCountLabel->setVisible(known &&
                                 metrics.droppedEventCount() + metrics.rejectedPacketCount() > 0);
    for (QLabel* label : {m_connection, m_health, m_traffic, m_dropCountLabel, m_cluster}) {
        label->setAccessibleName(label->text());
    }
    setAccessibleName(tr("Status"));
    refreshRoute();
    fitItems();
}

void StatusLine::refreshRoute() {
    const QString& command = m_status.remote().command();
    QString route = command.isEmpty() ? QString() : tr("via %1").arg(command);
    if (const std::string& pod = m_status.cluster().enginePod; !pod.empty()) {
        route = tr("via pod %1").arg(TextFormat::escapeName(pod));
    }
    // The host is usually at the end of the command.
    setTextOrHide(*m_route, m_route->fontMetrics().elidedText(route, Qt::ElideMiddle,
                                                              scaled(kMaxRouteWidth)));
    m_route->setAccessibleName(route);
    m_route->setToolTip(TextFormat::toolTip(
        tr("via %1").arg(command) + QLatin1Char('\n') +
        tr("All cluster traffic comes from the remote host. In findings and events, “this host” "
           "means the remote host.")));
}

void StatusLine::fitItems() {
    const QWidget* items = m_connection->parentWidget();
    const auto widthOf = [items](const QWidget* item) {
        return item->sizeHint().width() + items->layout()->spacing();
    };
    const QMargins margins = items->layout()->contentsMargins();
    int spare = width() - margins.left() - margins.right();
    for (const QWidget* item : items->findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
        spare -= item == m_cluster || item == m_traffic || item->isHidden() ? 0 : widthOf(item);
    }
    for (QLabel* item : {m_cluster, m_traffic}) {
        const bool isShown = !item->text().isEmpty() && widthOf(item) <= spare;
        item->setVisible(isShown);
        spare -= isShown ? widthOf(item) : 0;
    }
}

}  // namespace swimscope::gui

#include "moc_status_line.cpp"
