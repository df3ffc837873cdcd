#pragma once

#include <QWidget>
#include <optional>
#include <vector>

#include "engine/common/base/time.h"
#include "gui/models/common/node_name.h"
#include "gui/models/nodes/reported_state_model.h"

class QLabel;
class QListView;
class QPushButton;

namespace swimscope::gui {

/// Section of the node details that lists the state that each observer reports for the node. Up to
/// eight rows are visible at once.
class ReportedStatesView final : public QWidget {
    Q_OBJECT

public:
    explicit ReportedStatesView(QWidget* parent = nullptr);
    /// Sets the rows. The list hides itself if there are none.
    void setReportedStates(std::vector<ReportedStateRow> reports, base::WallTime now);

Q_SIGNALS:
    /// Emitted when a row is activated. An unset `observer` requests all observers.
    void observerSelected(const std::optional<NodeName>& observer);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void activateRow(const QModelIndex& index);

    ReportedStateModel m_model;
    QLabel* m_title;
    QPushButton* m_all;
    QListView* m_list;
};

}  // namespace swimscope::gui
