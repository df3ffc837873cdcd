#pragma once

#include <QWidget>
#include <optional>

#include "engine/base/time.h"
#include "gui/models/common/node_name.h"

class QLabel;

namespace swimscope::gui {

class LocalNodeSection;
class NodeProperties;
class NodeTableModel;
class ReportedStatesView;
class RoundTripSection;
class StateHistoryBar;
struct NodeHistory;
struct NodeRecord;

/// Shows one node's status summary, metrics and supporting evidence.
class NodeReportView final : public QWidget {
    Q_OBJECT

public:
    explicit NodeReportView(QWidget* parent = nullptr);
    LocalNodeSection& localNode() const { return *m_localNode; }
    /// Returns the line with the node's address and state. The report on the local node omits the
    /// line, so that the broadcast queue fits.
    QString summary() const;
    /// Shows a record of `model`. The charts prefer the `recorded` history.
    void showNode(const NodeTableModel& model, const NodeRecord& record,
                  const std::optional<NodeHistory>& recorded, base::WallTime now);

Q_SIGNALS:
    /// Emitted when the user picks one of the observers that report a state for the node.
    void observerSelected(const std::optional<NodeName>& observer);

private:
    QWidget* makeHeader();
    QWidget* makeHistorySection();
    void showStatusBanner(const NodeRecord& record, base::WallTime now);

    QLabel* m_summary;
    QLabel* m_statusText;
    LocalNodeSection* m_localNode;
    RoundTripSection* m_roundTrip;
    QLabel* m_historyNumbers;
    StateHistoryBar* m_historyBar;
    ReportedStatesView* m_reportedStates;
    NodeProperties* m_properties;
};

}  // namespace swimscope::gui
