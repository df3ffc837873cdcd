#pragma once

#include <QLabel>
#include <optional>

#include "engine/common/base/time.h"
#include "gui/models/common/node_name.h"
#include "gui/pages/inspector/inspector_view.h"

class QScrollArea;
class QToolButton;

namespace swimscope::gui {

class DecodingModel;
class GlyphLabel;
class HistoryModel;
class LocalNodeSection;
class NodeReportView;
class NodeTableModel;
struct NodeRecord;

/// The report on the selected node, below a header with the buttons that act on that node.
class NodeDetailsView final : public InspectorView {
    Q_OBJECT

public:
    explicit NodeDetailsView(const NodeTableModel& model, QWidget* parent = nullptr);
    /// Makes the charts show the recording in the shared time range. `history` must outlive the
    /// view.
    void setHistory(HistoryModel& history);
    void setNode(const std::optional<NodeName>& name);
    std::optional<NodeName> node() const { return m_node; }
    /// `model` must outlive the widget.
    void setDecoding(DecodingModel& model);
    LocalNodeSection& localNode() const;
    /// Binds the buttons, which are hidden for the local node.
    void setActions(QAction& ping, QAction& message);
    /// Shows `text` below the Ping button until another node is selected.
    void showPingResult(const QString& text, bool failed);
    /// Refreshes the view.
    void tick(base::WallTime now);

Q_SIGNALS:
    /// Emitted to show the state that `observer` reports for `node` on the Compare tab. An
    /// unset `observer` means any observer.
    void memberViewRequested(const NodeName& node, const std::optional<NodeName>& observer);

private:
    QLayout* makeHeader(QWidget* parent);
    QString describeState(const NodeRecord& record) const;

    const NodeTableModel& m_model;
    HistoryModel* m_history = nullptr;
    std::optional<NodeName> m_node;
    base::WallTime m_now{};

    NodeReportView* m_body;
    QScrollArea* m_scroll;
    QWidget* m_buttons;
    GlyphLabel* m_glyph;
    QLabel* m_name;
    QLabel* m_summary;
    QLabel* m_pingResult;
    QToolButton* m_ping;
    QToolButton* m_message;
};

}  // namespace swimscope::gui
