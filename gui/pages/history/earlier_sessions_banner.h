#pragma once

#include <QFrame>
#include <optional>

#include "engine/recording/summary.h"

class QLabel;
class QPushButton;

namespace swimscope::gui {

class HistoryModel;
class SessionClock;

/// Leads from a page that lists only the current session to the end of the previous session. It is
/// hidden during a replay and if the history has no earlier session.
class EarlierSessionsBanner final : public QFrame {
    Q_OBJECT

public:
    EarlierSessionsBanner(HistoryModel& history, const SessionClock& clock, QWidget* parent);

private:
    std::optional<recording::WallTime> findPreviousSessionEnd() const;
    void refresh();

    const HistoryModel& m_history;
    const SessionClock& m_clock;
    QLabel* m_text;
    QPushButton* m_action;
};

}  // namespace swimscope::gui
