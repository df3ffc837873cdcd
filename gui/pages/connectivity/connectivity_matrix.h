#pragma once

#include "gui/models/connectivity/connectivity_model.h"
#include "gui/widgets/tables/matrix_view.h"

namespace swimscope::gui {

/// Matrix of measured round-trip times. Rows are the probing nodes and columns are the targets.
/// A cell shows its RTT or failure as text if the text fits.
class ConnectivityMatrix final : public MatrixView {
    Q_OBJECT

public:
    explicit ConnectivityMatrix(const ConnectivityModel& model, QWidget* parent = nullptr);
    /// Adopts the model's new node order. The selected pair stays selected.
    void syncWithModel();
    int rows() const override { return m_model.nodeCount(); }
    int columns() const override { return m_model.nodeCount(); }
    QString rowName(int row) const override { return m_model.nodeNameAt(row); }
    QString columnName(int column) const override { return m_model.nodeNameAt(column); }
    QString cellText(int row, int column) const override;
    /// Returns a translated description of a link, such as "reachable (RTT 0.9 ms)",
    /// "unreachable" or "not measured".
    QString describeLink(int from, int to) const;

protected:
    void paintCell(QPainter& painter, const QRect& cell, int row, int column) override;
    QSize maxCellSize() const override { return {168, 112}; }

private:
    void paintLink(QPainter& painter, const QRect& box, const LinkMeasurement& link) const;

    const ConnectivityModel& m_model;
    QString m_from;
    QString m_to;
};

/// Paints the slashed circle that marks an unreachable link.
void paintUnreachableIcon(QPainter& painter, const QRectF& box);

}  // namespace swimscope::gui
