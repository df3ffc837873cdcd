#pragma once

#include "gui/widgets/tables/cell_paint.h"

namespace swimscope::gui {

class ConsoleModel;

/// Paints the rows of the Console. The type is a symbol before the node, and a message has its
/// payload on a tinted background, followed by the result. The call ends the row if there is room.
class ConsoleDelegate final : public RowDelegate {
public:
    ConsoleDelegate(const ConsoleModel& model, QObject* parent)
        : RowDelegate(parent), m_model(model) {}
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

protected:
    void paintContent(QPainter& painter, const QRect& content,
                      const QModelIndex& index) const override;

private:
    TextRun makeRun(const QModelIndex& index) const;

    const ConsoleModel& m_model;
};

}  // namespace swimscope::gui
