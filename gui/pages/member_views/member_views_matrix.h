#pragma once

#include <QPixmap>
#include <map>

#include "engine/base/time.h"
#include "gui/models/member_views/member_views_model.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/tables/matrix_view.h"

namespace swimscope::gui {

/// Matrix of reported states, with one row per observed node and one column per observer. The
/// node's verdict is shown to the right of each row.
class MemberViewsMatrix final : public MatrixView {
    Q_OBJECT

public:
    enum Mode { State, Incarnation, Metadata };

    explicit MemberViewsMatrix(MemberViewsModel& model, QWidget* parent = nullptr);
    void setMode(Mode mode);
    Mode mode() const { return m_mode; }
    /// Sets the current time used to display ages.
    void tick(base::WallTime now);
    /// Adopts the model's new row and column order.
    void syncWithModel();
    QString cellText(int row, int column) const override;

protected:
    void paintCell(QPainter& painter, const QRect& cell, int row, int column) override;
    QString rowNote(int row) const override;
    QString columnNote(int column) const override;
    QColor rowNoteColor(int row) const override;
    QString rowNoteTitle() const override { return tr("Verdict"); }
    QString columnNoteTitle() const override { return tr("Data age (s)"); }
    void paintOverlay(QPainter& painter) override;
    QSize maxCellSize() const override { return {120, 64}; }

private:
    void paintEntry(QPainter& painter, const QRect& cell, int row, int column);
    void paintState(QPainter& painter, const QRect& cell, const poller::ViewRow& reported,
                    bool self, bool changed);
    void paintMetadata(QPainter& painter, const QRect& cell, bool differs);
    /// Returns the pixmap of a state mark, which is rendered once and then cached.
    const QPixmap& cachedStateIcon(wire::NodeState reported, bool self);

    const MemberViewsModel& m_model;
    Mode m_mode = State;
    base::WallTime m_now{};
    std::map<std::pair<int, bool>, QPixmap> m_stateIconCache;
};

}  // namespace swimscope::gui
