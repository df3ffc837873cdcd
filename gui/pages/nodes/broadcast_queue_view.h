#pragma once

#include <QWidget>
#include <vector>

#include "engine/monitor/events/local_node_sample.h"

class QLabel;
class QTableWidget;

namespace swimscope::gui {

/// Lists the local node's queued broadcasts with their transmissions. A broadcast is usually queued
/// for less than a second, so the latest finished ones fill the spare rows.
class BroadcastQueueView final : public QWidget {
    Q_OBJECT

public:
    explicit BroadcastQueueView(QWidget* parent = nullptr);
    void showSample(const events::LocalNodeSample& sample);
    /// Also removes the finished broadcasts.
    void clear();

private:
    void showRow(int row, bool isQueued);

    /// The queued broadcasts, followed by the finished ones.
    std::vector<events::QueuedBroadcast> m_rows;
    QLabel* m_count;
    QTableWidget* m_table;
};

}  // namespace swimscope::gui
