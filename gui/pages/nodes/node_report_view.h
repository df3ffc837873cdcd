#pragma once

#include <QWidget>
#include <optional>

#include "engine/common/base/time.h"
#include "gui/models/common/node_name.h"

class QLabel;

namespace swimscope::gui {

class DecodingModel;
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
    /// `model` must outlive the widget.
    void setDecoding(DecodingModel& model);
    LocalNodeSection& localNode() const { return *m_localNode; }
    /// Shows a record of `model`. The charts prefer the `recorded` history.
    void showNode(const NodeTableModel& model, const NodeRecord& record,
                  const std::optional<NodeHistory>& recorded, base::WallTime now);

Q_SIGNALS:
    /// Emitted when the user picks one of the observers that report a state for the node.
    void observerSelected(const std::optional<NodeName>& observer);

private:
    QWidget* makeStatusBanner();
    QWidget* makeHistorySection();
    void showStatusBanner(const NodeRecord& record, const QString& text);

    QLabel* m_statusText;
    LocalNodeSection* m_localNode;
    RoundTripSection* m_roundTrip;
    QLabel* m_historyNumbers;
    StateHistoryBar* m_historyBar;
    ReportedStatesView* m_reportedStates;
    NodeProperties* m_properties;
};

}  // namespace swimscope::gui
