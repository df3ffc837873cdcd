#pragma once

#include "gui/widgets/tables/cell_paint.h"

namespace swimscope::gui {

/// Paints a row of the node table: the state as a glyph and a label, the address with a dimmed
/// port, and the RTT trend as a sparkline. Exceptions to a common value are emphasized.
class NodeDelegate final : public RowDelegate {
    Q_OBJECT

public:
    using RowDelegate::RowDelegate;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

protected:
    bool isRecentlyChanged(const QModelIndex& index) const override;
    void paintContent(QPainter& painter, const QRect& content,
                      const QModelIndex& index) const override;
};

}  // namespace swimscope::gui
