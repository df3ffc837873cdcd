#include "gui/pages/frame/connection_banner.h"

#include <QEvent>
#include <QLabel>
#include <QPainter>
#include <algorithm>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/status/session_status.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kStripHeight = 30;
/// Limits the height, because the description may quote a long error from a peer.
constexpr int kMaxStripHeight = 64;
constexpr int kStripPadding = 8;
constexpr int kTrackingPercent = 106;
constexpr int kHatchWidth = 10;
constexpr float kHatchOpacity = 0.35F;

using Phase = SessionStatus::Phase;

}  // namespace

ConnectionBanner::ConnectionBanner(const SessionStatus& status, QWidget* parent)
    : QFrame(parent), m_status(status) {
    setObjectName(QStringLiteral("connectionBanner"));
    m_icon = makeLabel(this, QStringLiteral("stripIcon"));
    m_modeLabel = makeLabel(this, QStringLiteral("stripMode"));
    QFont labelFont = fontForRole(FontRole::SmallStrong);
    labelFont.setWeight(QFont::Bold);
    labelFont.setLetterSpacing(QFont::PercentageSpacing, kTrackingPercent);
    m_modeLabel->setFont(labelFont);
    m_description = makeParagraph(this, QStringLiteral("stripDescription"));
    m_description->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_labDescription = makeLabel(this, QStringLiteral("stripLab"), FontRole::Body, "stripSim");
    makeRowLayout(this, {m_icon, m_modeLabel, {m_description, 1}, m_labDescription},
                  {.margins = {20, 0, 12, 0}, .spacing = 10});
    connect(&status, &SessionStatus::changed, this, &ConnectionBanner::refresh);
    connect(&Zoom::instance(), &Zoom::changed, this, &ConnectionBanner::fitHeight);
    refresh();
    // The icon is a pixmap in the banner's color, so it must be redrawn when the theme changes.
    onWidgetEvents(*this, {QEvent::StyleChange}, [this] { refresh(); });
    onWidgetEvents(*m_description, {QEvent::Resize}, [this] { fitHeight(); });
}

QSize ConnectionBanner::sizeHint() const {
    return {600, scaled(kStripHeight)};
}

void ConnectionBanner::setLabDescription(const QString& note) {
    m_labDescription->setText(note);
}

bool ConnectionBanner::isLabRunning() const {
    return m_status.isLabView() && m_status.phase() != Phase::Ended;
}

ConnectionBanner::Content ConnectionBanner::content() const {
    if (isLabRunning()) {
        return m_status.labKind() == LabKind::Live
                   ? Content{tr("LIVE LAB"),
                             tr("Real sockets on this host. Join address: %1")
                                 .arg(m_status.address()),
                             "lab"}
                   : Content{tr("SIMULATION"), tr("No network traffic is sent."), "lab"};
    }
    if (!m_status.remote().isConnected() && m_status.phase() == Phase::Starting) {
        return remoteContent();
    }
    if (m_status.clock().isReplaying()) {
        return {};
    }
    const RemoteStatus& remote = m_status.remote();
    if (m_status.phase() == Phase::Ended) {
        const qint64 until =
            remote.isConnected() ? m_status.clock().liveTime() : remote.lostSince();
        return {tr("DISCONNECTED"),
                remote.state() == RemoteStatus::State::Connecting
                    ? tr("No connection was established.")
                    : tr("Showing data as of %1.").arg(TextFormat::shortTime(until)),
                "disconnect"};
    }
    return m_status.phase() == Phase::Offline || m_status.isObserving() ? Content() : joinContent();
}

ConnectionBanner::Content ConnectionBanner::remoteContent() const {
    const QString text = translatePhrase(m_status.connectionState().text);
    return m_status.remote().state() == RemoteStatus::State::Reconnecting
               ? Content{tr("CONNECTION LOST"), text, "disconnect", /*isError=*/true}
               : Content{tr("CONNECTING"), text, "connect"};
}

ConnectionBanner::Content ConnectionBanner::joinContent() const {
    using Kind = events::ConnectionState::Kind;
    const events::ConnectionState& state = m_status.connectionState();
    if (m_status.phase() == Phase::Leaving || state.kind == Kind::Leaving) {
        return {tr("LEAVING"), tr("%1 is leaving the cluster.").arg(m_status.nodeName())};
    }
    const QString reason = translateCapitalized(state.text);
    switch (state.kind) {
        case Kind::Connecting:
        case Kind::Joining:
            return {
                tr("JOINING"),
                reason.isEmpty()
                    ? tr("Joining as %1. Waiting for a node to respond.").arg(m_status.nodeName())
                    : reason};
        case Kind::Refused:
            return {tr("REJECTED"), reason};
        case Kind::Alone:
            return {tr("NO PEERS"), reason};
        case Kind::Offline:
            return {tr("NO NETWORK"), reason};
        case Kind::Left:
            return {tr("DISCONNECTED"), reason, "disconnect"};
        default:
            return {};
    }
}

void ConnectionBanner::refresh() {
    const Content current = content();
    const bool isLab = isLabRunning();
    for (QLabel* label : {m_modeLabel, m_description}) {
        setStyleProperty(*label, "tone",
                         QLatin1String(current.isError ? "stripError"
                                       : isLab         ? "stripSim"
                                                       : "stripQuiet"));
    }
    const QColor color = current.isError ? theme().onAccent : isLab ? theme().simT : theme().repT;
    m_icon->setPixmap(iconPixmap(QLatin1String(current.icon), color, 16, devicePixelRatioF()));
    m_icon->setAccessibleName(tr("Mode"));
    m_modeLabel->setText(current.label);
    m_description->setText(current.description);
    // The output of a failed command can be longer than the banner.
    m_description->setToolTip(current.isError ? TextFormat::toolTip(current.description)
                                              : QString());
    m_labDescription->setVisible(isLab);
    setAccessibleName(tr("Connection status"));
    setAccessibleDescription(current.label + QLatin1Char(' ') + current.description);
    setVisible(!current.label.isEmpty());
    fitHeight();
    update();
}

/// The layout of a tool bar ignores heightForWidth(), so the height must be fixed.
void ConnectionBanner::fitHeight() {
    const int text = m_description->heightForWidth(m_description->width()) + kStripPadding;
    setFixedHeight(std::clamp(text, scaled(kStripHeight), scaled(kMaxStripHeight)));
}

void ConnectionBanner::paintEvent(QPaintEvent*) {
    const bool isLab = isLabRunning();
    QPainter painter(this);
    if (content().isError) {
        return painter.fillRect(rect(), theme().danger);
    }
    painter.fillRect(rect(), isLab ? theme().simB : theme().repB);
    if (isLab && m_status.labKind() == LabKind::Simulation) {
        paintHatch(painter);
    }
    painter.fillRect(QRect(0, height() - 1, width(), 1), isLab ? theme().simBd : theme().repBd);
}

void ConnectionBanner::paintHatch(QPainter& painter) const {
    QColor stripe = theme().simBd;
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
