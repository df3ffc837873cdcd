#pragma once

#include <QCoreApplication>
#include <QLabel>
#include <QTimer>

namespace swimscope::gui {

class FindingsModel;
class NodeTableModel;

/// One line with the number of alive servers, if the product has servers, and the median and the
/// highest current RTT of the alive nodes. The line is empty while the connection is lost.
class ClusterSummaryLine final : public QLabel {
    Q_DECLARE_TR_FUNCTIONS(ClusterSummaryLine)

public:
    /// Both models must outlive the line.
    ClusterSummaryLine(const NodeTableModel& nodes, const FindingsModel& findings,
                       QWidget* parent = nullptr);

private:
    void refresh();
    QString describeServers() const;
    QString describeRtt(int maxNameWidth) const;

    const NodeTableModel& m_nodes;
    const FindingsModel& m_findings;
    /// Runs only while the line is visible.
    QTimer m_timer;
};

}  // namespace swimscope::gui
