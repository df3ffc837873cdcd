#pragma once

#include "engine/app_protocols/tags.h"
#include "gui/widgets/tables/cell_paint.h"

namespace swimscope::gui {

class NodeTableModel;

/// Paints a row of the node table: the state as a glyph and a label, the address with a dimmed
/// port, the RTT as a sparkline and a number, and tags as chips. Disagreement and suspicion are
/// highlighted.
class NodeDelegate final : public RowDelegate {
    Q_OBJECT

public:
    using RowDelegate::RowDelegate;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    /// Finds the tags that are equal on all peers, from a sample of the rows. These tags are
    /// painted last.
    void updateCommonTags(const NodeTableModel& model);

protected:
    bool isRecentlyChanged(const QModelIndex& index) const override;
    void paintContent(QPainter& painter, const QRect& content,
                      const QModelIndex& index) const override;

private:
    app_protocols::Tags m_commonTags;
};

}  // namespace swimscope::gui
