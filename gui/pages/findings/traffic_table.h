#pragma once

#include <QTableWidget>
#include <vector>

#include "engine/monitor/events/traffic_summary.h"

namespace swimscope::gui {

/// Shows the summary of a capture at its full height, for use inside a scroll area. The rows that
/// count particular messages are links.
class TrafficTable final : public QTableWidget {
    Q_OBJECT

public:
    explicit TrafficTable(QWidget* parent);
    void setRows(std::vector<events::TrafficRow> rows);

Q_SIGNALS:
    void messagesRequested(const swimscope::events::TrafficRow& row);

private:
    bool isLink(int row) const;
    void requestMessages(int row);
    void fillCells();
    void fitHeight();

    std::vector<events::TrafficRow> m_rows;
};

}  // namespace swimscope::gui
