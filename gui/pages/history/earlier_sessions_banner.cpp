#include "gui/pages/history/earlier_sessions_banner.h"

#include <QLabel>
#include <QPushButton>
#include <algorithm>

#include "gui/models/common/text_format.h"
#include "gui/models/history/history_model.h"
#include "gui/models/status/session_clock.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

EarlierSessionsBanner::EarlierSessionsBanner(HistoryModel& history, const SessionClock& clock,
                                             QWidget* parent)
    : QFrame(parent), m_history(history), m_clock(clock) {
    setObjectName(QStringLiteral("earlierSessionsBanner"));
    setProperty("banner", QStringLiteral("info"));
    m_text = makeParagraph(this, QStringLiteral("earlierSessionsText"));
    m_action = makeButton(this, QStringLiteral("showPreviousSession"));
    makeRowLayout(this, {new GlyphLabel(Glyph::Info, 16, this), {m_text, 1}, m_action},
                  {.margins = {12, 3, 8, 3}, .spacing = 8});
    connect(m_action, &QPushButton::clicked, this, [this, &history] {
        if (const auto end = findPreviousSessionEnd()) {
            history.seek(*end);
        }
    });
    connect(&history, &HistoryModel::infoChanged, this, &EarlierSessionsBanner::refresh);
    connect(&history, &HistoryModel::cursorChanged, this, &EarlierSessionsBanner::refresh);
    refresh();
}

std::optional<recording::WallTime> EarlierSessionsBanner::findPreviousSessionEnd() const {
    const std::vector<recording::TimeRange>& observed = m_history.outline()->observed;
    const auto current = std::ranges::lower_bound(observed, fromEpochTime(m_clock.startTime()), {},
                                                  &recording::TimeRange::until);
    if (current == observed.begin() || current == observed.end()) {
        return std::nullopt;
    }
    return current[-1].until;
}

void EarlierSessionsBanner::refresh() {
    const auto end = m_history.cursor() ? std::nullopt : findPreviousSessionEnd();
    setVisible(end.has_value());
    setAccessibleName(tr("History notice"));
    m_action->setText(tr("Show previous session"));
    m_action->setAccessibleName(m_action->text());
    if (end) {
        m_text->setText(tr("This page lists only the current session. The history also has earlier "
                           "sessions, until %1.")
                            .arg(TextFormat::dayAndTime(toEpochTime(*end))));
    }
}

}  // namespace swimscope::gui

#include "moc_earlier_sessions_banner.cpp"
