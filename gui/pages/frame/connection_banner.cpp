#include "gui/pages/frame/connection_banner.h"

#include <QDateTime>
#include <QEvent>
#include <QLabel>
#include <QPainter>
#include <QTextDocument>
#include <QToolButton>
#include <QtMath>
#include <algorithm>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/status/session_status.h"
#include "gui/widgets/style/cluster_color.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kStripHeight = 30;
/// Height with two lines, used when an explanation must be shown in full.
constexpr int kTallHeight = 46;
constexpr int kEdgeWidth = 6;
constexpr int kTrackingPercent = 106;
constexpr int kHatchWidth = 10;
constexpr float kHatchOpacity = 0.35F;

/// The node name is never elided below this width, to keep it recognizable.
constexpr int kMinNameWidth = 90;

using Phase = SessionStatus::Phase;

/// Returns the width that `richText` needs to fit on `lines` lines.
int richTextWidth(const QString& richText, const QFont& font, int lines) {
    QTextDocument document;
    document.setDocumentMargin(0);
    document.setDefaultFont(font);
    document.setHtml(richText);
    const double line = document.size().height();
    int width = qCeil(document.idealWidth()) / lines;
    for (document.setTextWidth(width); document.size().height() > lines * line + 1;) {
        document.setTextWidth(width += QFontMetrics(font).averageCharWidth());
    }
    return width;
}

}  // namespace

ConnectionBanner::ConnectionBanner(const SessionStatus& status, QWidget* parent)
    : QFrame(parent), m_status(status) {
    setObjectName(QStringLiteral("connectionBanner"));
    setScaledHeight(*this, kStripHeight);
    m_icon = makeLabel(this, QStringLiteral("stripIcon"));
    m_icon->setAccessibleName(tr("Mode"));
    m_modeLabel = makeLabel(this, QStringLiteral("stripMode"));
    QFont labelFont = fontForRole(FontRole::SmallStrong);
    labelFont.setWeight(QFont::Bold);
    labelFont.setLetterSpacing(QFont::PercentageSpacing, kTrackingPercent);
    m_modeLabel->setFont(labelFont);
    m_production = makeLabel(this, QStringLiteral("stripProduction"), FontRole::TinyStrong);
    m_description = makeLabel(this, QStringLiteral("stripDescription"));
    m_description->setTextFormat(Qt::RichText);
    m_description->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_health = makeLabel(this, QStringLiteral("stripHealth"));
    m_health->setTextFormat(Qt::RichText);
    m_sendToggle = makeWidget<QToolButton>(this, QStringLiteral("sendingPill"));
    m_sendToggle->setProperty("kind", QStringLiteral("pill"));
    m_sendToggle->setCheckable(true);
    m_sendToggle->setFont(fontForRole(FontRole::SmallStrong));
    m_sendToggle->setFocusPolicy(Qt::TabFocus);
    makeRowLayout(this,
                  {m_icon,
                   m_modeLabel,
                   {m_production, 0, Qt::AlignVCenter},
                   {m_description, 1},
                   m_sendToggle,
                   m_health},
                  {.margins = {kEdgeWidth + 14, 0, 12, 0}, .spacing = 10});
    connect(m_sendToggle, &QToolButton::toggled, this, [this](bool allowed) {
        refresh();
        Q_EMIT sendingAllowedChanged(allowed);
    });
    connect(&status, &SessionStatus::changed, this, &ConnectionBanner::refresh);
    refresh();
    // The icon is a pixmap in the banner's color, so it must be redrawn when the theme changes.
    onWidgetEvents(*this, {QEvent::LanguageChange, QEvent::StyleChange}, [this] { refresh(); });
    onWidgetEvents(*m_description, {QEvent::Resize}, [this] { fitDescription(); });
}

bool ConnectionBanner::isSendingAllowed() const {
    return m_sendToggle->isChecked();
}

void ConnectionBanner::setSendingAllowed(bool allowed) {
    m_sendToggle->setChecked(allowed);
}

QSize ConnectionBanner::sizeHint() const {
    return {600, kStripHeight};
}

void ConnectionBanner::setClusterStyle(const QString& color, bool production) {
    m_color = color;
    m_isProduction = production;
    refresh();
}

void ConnectionBanner::setLabDescription(const QString& note) {
    m_labDescription = note.toHtmlEscaped();
    refresh();
}

void ConnectionBanner::tick() {
    if (m_status.isObserving()) {
        m_health->setText(pollResponseSummary());
    }
}

QString ConnectionBanner::modeLabel() const {
    switch (mode()) {
        case Mode::Simulation:
            return tr("SIMULATION");
        case Mode::LiveLab:
            return tr("LIVE LAB");
        case Mode::Observe:
            return tr("OBSERVE");
        case Mode::ObserveTcp:
            return tr("OBSERVE (TCP ONLY)");
        case Mode::Member:
        case Mode::Inactive:
            break;
    }
    if (m_status.phase() == Phase::Joined) {
        return joinStateLabel();
    }
    const QStringList parts{tr("OFFLINE"), tr("JOINING"), tr("JOINED"), tr("LEAVING"),
                            tr("DISCONNECTED")};
    return parts.value(static_cast<int>(m_status.phase()));
}

/// Returns the label for the current connection state, which can change again after a successful
/// join.
QString ConnectionBanner::joinStateLabel() const {
    using Kind = events::ConnectionState::Kind;
    switch (m_status.connectionState().kind) {
        case Kind::Connecting:
        case Kind::Joining:
            return tr("JOINING");
        case Kind::Refused:
            return tr("REJECTED");
        case Kind::Alone:
            return tr("NO PEERS");
        case Kind::Offline:
            return tr("NO NETWORK");
        case Kind::Leaving:
            return tr("LEAVING");
        case Kind::Left:
            return tr("DISCONNECTED");
        default:
            return tr("JOINED");
    }
}

bool ConnectionBanner::isJoined() const {
    return m_status.connectionState().kind == events::ConnectionState::Kind::Joined;
}

QString ConnectionBanner::pollResponseSummary() const {
    if (const qint64 since = m_status.metrics().connectionLostSince(); since > 0) {
        return tr("No response since %1")
            .arg(QStringLiteral("<b>%1</b>").arg(TextFormat::shortTime(since)));
    }
    if (m_status.metrics().observerCount() == 0) {
        return tr("No response yet");
    }
    const qint64 age = QDateTime::currentMSecsSinceEpoch() - m_status.metrics().lastPollTime();
    return tr("%n member view(s) · last poll %1 ago", nullptr, m_status.metrics().observerCount())
        .arg(QStringLiteral("<b>%1</b>").arg(TextFormat::duration(std::max<qint64>(0, age))));
}

QString ConnectionBanner::description(const QString& localName) const {
    if (const int measured = static_cast<int>(m_status.connectionState().measuredNodes);
        measured > 0 && (mode() == Mode::ObserveTcp || mode() == Mode::Observe)) {
        return tr(
            "Measuring connectivity: pinging %n node(s) directly and indirectly. Not a cluster "
            "member.",
            nullptr, measured);
    }
    switch (mode()) {
        case Mode::Simulation:
            return tr("No network traffic is sent.");
        case Mode::LiveLab:
            return tr("Real sockets on this host. Join address: %1")
                .arg(QStringLiteral("<b>%1</b>").arg(m_status.address().toHtmlEscaped()));
        case Mode::Observe:
            return tr("Not a cluster member. Pings may slightly slow the cluster's gossip.");
        case Mode::ObserveTcp:
            return m_status.connectionState().isTcpFallback
                       ? tr("No node responds over UDP. Switched to TCP only; retrying UDP.")
                       : tr("Not a cluster member. Pings a node only if its TCP poll fails.");
        case Mode::Member:
        case Mode::Inactive:
            break;
    }
    const QString name = QStringLiteral("<b>%1</b>").arg(localName.toHtmlEscaped());
    switch (m_status.phase()) {
        case Phase::Joined:
            if (!isJoined()) {
                return tr("Local node %1: %2")
                    .arg(name, translatePhrase(m_status.connectionState().text).toHtmlEscaped());
            }
            return membershipText(name);
        case Phase::Starting:
            return tr("Joining as %1. Waiting for a node to respond.").arg(name);
        case Phase::Leaving:
            return tr("%1 is leaving the cluster.").arg(name);
        case Phase::Ended:
            return tr("Showing data as of %1.")
                .arg(TextFormat::shortTime(m_status.referenceTime()));
        case Phase::Observing:
        case Phase::Offline:
            break;
    }
    return tr("Not connected to a cluster.");
}

/// Describes the local node's membership, including how many peers list the local node.
QString ConnectionBanner::membershipText(const QString& name) const {
    const events::ConnectionState& state = m_status.connectionState();
    const QString since = TextFormat::shortTime(m_status.connectionStateStartTime());
    if (state.observerCount == 0) {
        return tr("Joined as %1 at %2").arg(name, since);
    }
    const auto strong = [](std::uint32_t count) {
        return QStringLiteral("<b>%1</b>").arg(TextFormat::number(count));
    };
    return tr("Joined as %1 at %2, listed by %3 of %4 nodes")
        .arg(name, since, strong(state.listedBy), strong(state.observerCount));
}

ConnectionBanner::Mode ConnectionBanner::mode() const {
    const Phase phase = m_status.phase();
    const bool open = phase == Phase::Joined || phase == Phase::Leaving ||
                      phase == Phase::Starting || phase == Phase::Observing;
    if (!open) {
        return Mode::Inactive;
    }
    if (m_status.isLabView()) {
        return m_status.labKind() == LabKind::Live ? Mode::LiveLab : Mode::Simulation;
    }
    if (m_status.isObserving()) {
        return m_status.connectionState().mode == AccessMode::Observe ? Mode::Observe
                                                                      : Mode::ObserveTcp;
    }
    return Mode::Member;
}

ConnectionBanner::BannerStyle ConnectionBanner::bannerStyle() const {
    const Theme& t = theme();
    switch (mode()) {
        case Mode::ObserveTcp:
        case Mode::Observe:
            return {t.observeB, t.observeBd, t.observeT, "observe", "stripObserve"};
        case Mode::Member:
            return isJoined() ? BannerStyle{t.joinB, t.joinBd, t.joinT, "join", "strip"}
                              : BannerStyle{t.repB, t.repBd, t.repT, "join", "stripQuiet"};
        case Mode::Simulation:
        case Mode::LiveLab:
            return {t.simB, t.simBd, t.simT, "lab", "stripSim"};
        case Mode::Inactive:
            break;
    }
    return {t.repB, t.repBd, t.repT, "disconnect", "stripQuiet"};
}

QString ConnectionBanner::metricsText() const {
    switch (mode()) {
        case Mode::ObserveTcp:
        case Mode::Observe:
            return pollResponseSummary();
        case Mode::Simulation:
        case Mode::LiveLab:
            return m_labDescription;
        case Mode::Member:
        case Mode::Inactive:
            break;
    }
    return tr("Health score: %1")
        .arg(QStringLiteral("<b>%1</b>").arg(m_status.metrics().healthScore()));
}

QString ConnectionBanner::metricsTooltip() const {
    switch (mode()) {
        case Mode::ObserveTcp:
        case Mode::Observe:
            return tr(
                "Number of nodes whose member list is current, and time since the latest poll");
        case Mode::Simulation:
        case Mode::LiveLab:
            return {};
        case Mode::Member:
        case Mode::Inactive:
            break;
    }
    return tr(
        "Health score of the local node (0 is healthy). Higher values mean that its probes were "
        "acknowledged late or not at all.");
}

void ConnectionBanner::fitDescription() {
    const QString name = m_status.nodeName();
    QString text = description(name);
    const bool isReason = mode() == Mode::Member && !isJoined();
    const int lines =
        isReason && richTextWidth(text, m_description->font(), 1) > m_description->width() ? 2 : 1;
    m_description->setWordWrap(lines > 1);
    setScaledHeight(*this, lines > 1 ? kTallHeight : kStripHeight);
    const auto overflow = [this, lines](const QString& candidate) {
        return richTextWidth(candidate, m_description->font(), lines) - m_description->width();
    };
    if (const int excess = overflow(text); excess > 0) {
        QFont bold = m_description->font();
        bold.setBold(true);
        const int available = QFontMetrics(bold).horizontalAdvance(name) - excess;
        text = description(elideMiddle(name, bold, std::max(available, scaled(kMinNameWidth))));
    }
    QString parts = text;
    while (overflow(text) > 0 && parts.contains(QLatin1Char(' '))) {
        parts.truncate(parts.lastIndexOf(QLatin1Char(' ')));
        text = parts + QChar(0x2026);
    }
    m_description->setText(text);
}

void ConnectionBanner::refresh() {
    const Mode now = mode();
    const BannerStyle current = bannerStyle();
    for (QLabel* label : {m_modeLabel, m_description, m_health}) {
        setStyleProperty(*label, "tone", QLatin1String(current.tone));
    }
    m_icon->setPixmap(
        iconPixmap(QLatin1String(current.icon), current.foreground, 16, devicePixelRatioF()));
    m_modeLabel->setText(modeLabel());
    m_production->setText(tr("PRODUCTION"));
    m_production->setAccessibleName(m_production->text());
    m_production->setToolTip(
        tr("This profile is marked as production. Sending messages requires confirmation."));
    m_production->setVisible(m_isProduction && now != Mode::Inactive);
    const bool onStrong = qstrcmp(current.tone, "strip") == 0;
    setStyleProperty(*m_production, "tone",
                     onStrong ? QStringLiteral("productionStrip") : QStringLiteral("production"));
    setStyleProperty(*m_sendToggle, "tone", QLatin1String(current.tone));
    fitDescription();
    const qint64 since = m_status.connectionStateStartTime();
    const QString sinceText = since > 0 && now != Mode::Inactive
                                  ? tr("Since %1").arg(TextFormat::shortTime(since))
                                  : QString();
    m_modeLabel->setToolTip(sinceText);
    const QString full = description(m_status.nodeName());
    const QString more = now == Mode::Member && isJoined()
                             ? translatePhrase(m_status.connectionState().text).toHtmlEscaped()
                             : sinceText;
    m_description->setToolTip(QStringLiteral("<p>%1</p><p>%2</p>").arg(full, more));
    m_health->setText(metricsText());
    m_health->setToolTip(metricsTooltip());
    m_health->setVisible(now != Mode::Inactive);
    m_sendToggle->setVisible(now == Mode::Member && isJoined());
    m_sendToggle->setText(m_sendToggle->isChecked() ? tr("Sending allowed") : tr("Allow sending"));
    m_sendToggle->setAccessibleName(m_sendToggle->text());
    m_sendToggle->setToolTip(
        m_sendToggle->isChecked()
            ? tr("Message sending is unlocked. Click to lock it.")
            : tr("Message sending is locked. Click to unlock it for this session."));
    setAccessibleName(m_modeLabel->text() + QLatin1Char(' ') + m_status.nodeName());
    m_modeLabel->setAccessibleName(m_modeLabel->text());
    update();
}

void ConnectionBanner::paintEvent(QPaintEvent*) {
    const BannerStyle current = bannerStyle();
    QPainter painter(this);
    painter.fillRect(rect(), current.background);
    if (mode() == Mode::Simulation) {
        paintHatch(painter, current.edge);
    }
    painter.fillRect(QRect(0, 0, width(), 1), current.edge);
    painter.fillRect(QRect(0, height() - 1, width(), 1), current.edge);
    painter.fillRect(QRect(0, 0, kEdgeWidth, height()), clusterStripeColor(current));
}

/// Returns the color of the banner's left edge, which identifies the cluster.
QColor ConnectionBanner::clusterStripeColor(const BannerStyle& current) const {
    if (m_status.hasLab()) {
        return theme().s3;
    }
    const Mode now = mode();
    const bool observing = now == Mode::ObserveTcp || now == Mode::Observe;
    return observing && m_color.isEmpty() ? current.edge : clusterColor(m_color);
}

void ConnectionBanner::paintHatch(QPainter& painter, QColor stripe) const {
    stripe.setAlphaF(kHatchOpacity);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(stripe);
    for (int x = -height(); x < width(); x += 2 * kHatchWidth) {
        painter.drawPolygon(QPolygon({{x, height()},
                                      {x + kHatchWidth, height()},
                                      {x + kHatchWidth + height(), 0},
                                      {x + height(), 0}}));
    }
    painter.restore();
}

}  // namespace swimscope::gui

#include "moc_connection_banner.cpp"
