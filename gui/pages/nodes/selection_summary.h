#pragma once

#include <QFrame>
#include <optional>

#include "engine/base/time.h"
#include "gui/models/common/node_name.h"

class QLabel;
class QPushButton;

namespace swimscope::gui {

class GlyphLabel;
class NodeTableModel;

/// One-line summary of the selected node, shown while the node details are closed.
class SelectionSummary final : public QFrame {
    Q_OBJECT

public:
    /// In pixels at 100% zoom.
    static constexpr int kHeight = 30;

    explicit SelectionSummary(const NodeTableModel& model, QWidget* parent = nullptr);
    void setNode(const std::optional<NodeName>& name);
    /// Sets whether the node details are open, in which case the summary is hidden.
    void setDetailsOpen(bool open);
    /// Refreshes the summary.
    void tick(base::WallTime now);

Q_SIGNALS:
    void detailsRequested();

private:
    const NodeTableModel& m_model;
    std::optional<NodeName> m_node;
    bool m_detailsOpen = true;
    GlyphLabel* m_glyph;
    QLabel* m_name;
    QLabel* m_summary;
    QPushButton* m_details;
};

}  // namespace swimscope::gui
