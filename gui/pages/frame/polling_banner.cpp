#include "gui/pages/frame/polling_banner.h"

#include <QLabel>
#include <QPushButton>
#include <algorithm>

#include "gui/models/common/text_format.h"
#include "gui/models/status/session_status.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

PollingBanner::PollingBanner(const SessionStatus& status, QWidget* parent)
    : QFrame(parent), m_status(status) {
    setObjectName(QStringLiteral("pollingBanner"));
    setProperty("banner", QStringLiteral("warning"));
    m_text = makeParagraph(this, QStringLiteral("pollingText"));
    m_action = makeButton(this, QStringLiteral("pollingAction"));
    makeRowLayout(this, {new GlyphLabel(Glyph::Warning, 16, this), {m_text, 1}, m_action},
                  {.margins = {12, 3, 8, 3}, .spacing = 8});
    connect(m_action, &QPushButton::clicked, this, [this] {
        m_status.metrics().isPaused() ? Q_EMIT resumeRequested() : Q_EMIT includeSkippedRequested();
    });
    connect(&status, &SessionStatus::changed, this, &PollingBanner::refresh);
    connect(&m_ageTimer, &QTimer::timeout, this, &PollingBanner::refresh);
    refresh();
}

QString PollingBanner::pausedText() const {
    const qint64 polled = m_status.metrics().lastPollTime();
    const qint64 age = std::max<qint64>(0, m_status.clock().liveTime() - polled);
    return polled == 0 ? tr("Polling is paused.")
                       : tr("Polling is paused. The data is from %1 (%2 ago).")
                             .arg(TextFormat::shortTime(polled), TextFormat::duration(age));
}

void PollingBanner::refresh() {
    const int skipped = m_status.metrics().pollingState() ? m_status.cluster().skippedNodeCount : 0;
    setVisible(m_status.remote().isConnected() && (m_status.metrics().isPaused() || skipped > 0));
    if (m_ageTimer.isActive() != m_status.metrics().isPaused()) {
        m_ageTimer.isActive() ? m_ageTimer.stop() : m_ageTimer.start(std::chrono::seconds(1));
    }
    setAccessibleName(tr("Polling notice"));
    m_text->setText(m_status.metrics().isPaused()
                        ? pausedText()
                        : tr("Swimscope skips %Ln node(s) outside the seeds' subnets, because a "
                             "member list can contain arbitrary addresses.",
                             nullptr, skipped));
    m_action->setText(m_status.metrics().isPaused() ? tr("Resume polling")
                                                    : tr("Include these nodes"));
    m_action->setAccessibleName(m_action->text());
    setDisabledReason(*m_action, m_status.remote().commandBlockReason());
}

}  // namespace swimscope::gui

#include "moc_polling_banner.cpp"
