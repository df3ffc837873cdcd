#pragma once

#include <QFrame>

namespace swimscope::gui {

class FindingsModel;
class HistoryModel;

/// The landing page: summary tiles and the timeline of the recorded history.
class OverviewPage final : public QFrame {
    Q_OBJECT

public:
    /// `findings` supplies the cluster status at the cursor. Both models must outlive the page.
    OverviewPage(HistoryModel& history, const FindingsModel& findings, QWidget* parent = nullptr);

Q_SIGNALS:
    /// Emitted to export an incident report of HistoryModel::range().
    void reportRequested();
};

}  // namespace swimscope::gui
