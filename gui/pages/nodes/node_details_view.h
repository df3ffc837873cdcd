#pragma once

#include <QFrame>
#include <QLabel>
#include <optional>

#include "engine/base/time.h"
#include "gui/models/common/node_name.h"

class QToolButton;

namespace swimscope::gui {

class HistoryModel;
class NodeReportView;
class NodeTableModel;

/// Dock that shows the report on the selected node and the buttons that act on that node.
class NodeDetailsView final : public QFrame {
    Q_OBJECT

public:
    explicit NodeDetailsView(const NodeTableModel& model, QWidget* parent = nullptr);
    /// Makes the charts show the recording in the shared time range. `history` must outlive the
    /// view.
    void setHistory(HistoryModel& history);
    void setNode(const std::optional<NodeName>& name);
    std::optional<NodeName> node() const { return m_node; }
    /// Binds the buttons. The button of `editMetadata` appears only for the local node.
    void setActions(QAction& ping, QAction& message, QAction& editMetadata);
    /// Shows `text` above the Ping button until another node is selected.
    void showPingResult(const QString& text, bool failed);
    /// Refreshes the view.
    void tick(base::WallTime now);
    /// Leaves room for the full labels of all buttons.
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    /// Emitted to show the state that `observer` reports for `node` on the Member views page. An
    /// unset `observer` means any observer.
    void memberViewRequested(const NodeName& node, const std::optional<NodeName>& observer);

private:
    QWidget* makeFooter();

    const NodeTableModel& m_model;
    HistoryModel* m_history = nullptr;
    std::optional<NodeName> m_node;
    base::WallTime m_now{};

    NodeReportView* m_body;
    QLabel* m_empty;
    /// Explains why Ping is disabled.
    QLabel* m_disabledReason;
    QLabel* m_pingResult;
    QToolButton* m_editMetadata;
    QToolButton* m_ping;
    QToolButton* m_message;
};

}  // namespace swimscope::gui
