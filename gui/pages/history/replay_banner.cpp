#include "gui/pages/history/replay_banner.h"

#include <QLabel>
#include <algorithm>

#include "gui/models/common/text_format.h"
#include "gui/models/history/history_model.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

ReplayBanner::ReplayBanner(const HistoryModel& history, QWidget* parent)
    : QFrame(parent), m_history(history) {
    setObjectName(QStringLiteral("replayBanner"));
    m_title = makeLabel(this, QStringLiteral("replayTitle"), FontRole::Heading, "replay");
    m_text = makeLabel(this, QStringLiteral("replayText"), FontRole::Body, "replay");
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_live = makeLabel(this, QStringLiteral("replayLive"), FontRole::BodyStrong);
    makeRowLayout(this, {m_title, {m_text, 1}, m_live}, {.margins = {16, 4, 12, 4}, .spacing = 12});
    hide();
}

QString ReplayBanner::describeCursor() const {
    const recording::WallTime cursor = *m_history.cursor();
    const recording::Summary& outline = *m_history.outline();
    const auto next =
        std::ranges::upper_bound(outline.observed, cursor, {}, &recording::TimeRange::from);
    if (next != outline.observed.begin() && next != outline.observed.end() &&
        next[-1].until < cursor) {
        return tr("The cluster was not observed at this time. Showing the state at %1.")
            .arg(TextFormat::shortTime(toEpochTime(next[-1].until)));
    }
    switch (m_history.source()) {
        case HistoryModel::Source::RunningSession:
            return tr("Recording continues. Sending and desktop notifications are off.");
        case HistoryModel::Source::EndedSession:
            return tr("The session has ended.");
        case HistoryModel::Source::File:
            break;
    }
    return tr("This is a recording. Swimscope is not connected to the cluster.");
}

void ReplayBanner::refresh(const ClusterHeadline& live, const QString& error) {
    setVisible(m_history.cursor().has_value());
    setAccessibleName(tr("Replay notice"));
    if (!m_history.cursor()) {
        return;
    }
    m_title->setText(
        tr("Replay of %1").arg(TextFormat::dayAndTime(toEpochTime(*m_history.cursor()))));
    m_text->setText(error.isEmpty() ? describeCursor() : error);
    m_text->setToolTip(TextFormat::toolTip(m_text->text()));
    const bool hasProblem = live.level() == ClusterHeadline::Level::Critical ||
                            live.level() == ClusterHeadline::Level::Warning;
    m_live->setText(hasProblem ? tr("Now: %1").arg(live.shortText()) : tr("Now: no problems"));
    m_live->setToolTip(TextFormat::toolTip(live.text()));
    setStyleProperty(*m_live, "tone",
                     hasProblem ? QStringLiteral("replayAlert") : QStringLiteral("replay"));
    m_live->setVisible(m_history.source() == HistoryModel::Source::RunningSession &&
                       live.level() != ClusterHeadline::Level::Unknown);
}

}  // namespace swimscope::gui

#include "moc_replay_banner.cpp"
