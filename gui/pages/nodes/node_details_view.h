#pragma once

#include <QFrame>
#include <QLabel>
#include <optional>

#include "engine/base/time.h"
#include "gui/models/common/node_name.h"

class QBoxLayout;
class QScrollArea;
class QToolButton;

namespace swimscope::gui {

class GlyphLabel;
class HistoryModel;
class LocalNodeSection;
class NodeReportView;
class NodeTableModel;

/// The report on the selected node, below a header with the buttons that act on that node.
class NodeDetailsView final : public QFrame {
    Q_OBJECT

public:
    explicit NodeDetailsView(const NodeTableModel& model, QWidget* parent = nullptr);
    /// Makes the charts show the recording in the shared time range. `history` must outlive the
    /// view.
    void setHistory(HistoryModel& history);
    void setNode(const std::optional<NodeName>& name);
    std::optional<NodeName> node() const { return m_node; }
    LocalNodeSection& localNode() const;
    QBoxLayout& header() const { return *m_header; }
    /// Binds the buttons, which are hidden for the local node.
    void setActions(QAction& ping, QAction& message);
    /// Shows `text` below the Ping button until another node is selected.
    void showPingResult(const QString& text, bool failed);
    /// Refreshes the view.
    void tick(base::WallTime now);

Q_SIGNALS:
    void closeRequested();
    /// Emitted to select the node that is `rows` below this one in the table.
    void stepRequested(int rows);
    /// Emitted to show the state that `observer` reports for `node` on the Member views page. An
    /// unset `observer` means any observer.
    void memberViewRequested(const NodeName& node, const std::optional<NodeName>& observer);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    QWidget* makeHeader();

    const NodeTableModel& m_model;
    HistoryModel* m_history = nullptr;
    std::optional<NodeName> m_node;
    base::WallTime m_now{};

    NodeReportView* m_body;
    QLabel* m_empty;
    QScrollArea* m_scroll;
    QBoxLayout* m_header;
    GlyphLabel* m_glyph;
    QLabel* m_name;
    QLabel* m_localSummary;
    QLabel* m_pingResult;
    QToolButton* m_ping;
    QToolButton* m_message;
};

}  // namespace swimscope::gui
