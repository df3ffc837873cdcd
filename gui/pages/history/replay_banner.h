#pragma once

#include <QFrame>

#include "gui/models/status/cluster_headline.h"

class QLabel;

namespace swimscope::gui {

class HistoryModel;

/// Marks the window as showing the past, and reports the current status of the cluster meanwhile.
/// It is hidden while the history has no cursor.
class ReplayBanner final : public QFrame {
    Q_OBJECT

public:
    explicit ReplayBanner(const HistoryModel& history, QWidget* parent = nullptr);
    /// Updates all text. `live` is the headline of the running session. `error` is empty unless the
    /// instant at the cursor cannot be replayed.
    void refresh(const ClusterHeadline& live, const QString& error);

private:
    QString describeCursor() const;

    const HistoryModel& m_history;
    QLabel* m_title;
    QLabel* m_text;
    QLabel* m_live;
};

}  // namespace swimscope::gui
