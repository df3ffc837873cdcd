#pragma once

#include "gui/models/connectivity/connectivity_model.h"
#include "gui/widgets/tables/matrix_view.h"

namespace swimscope::gui {

/// Measured round trips: the row asks, the column is asked.
class ConnectivityMatrix final : public MatrixView {
    Q_OBJECT

public:
    explicit ConnectivityMatrix(const ConnectivityModel& model, QWidget* parent = nullptr);
    /// Takes the model's new order; the selected pair stays selected.
    void syncWithModel();
    QString cellText(int row, int column) const override;
    /// "reaches it in 0.9 ms", "does not reach it", "not asked yet", translated.
    QString describeLink(int from, int to) const;

protected:
    int rows() const override { return m_model.count(); }
    int columns() const override { return m_model.count(); }
    QString rowName(int row) const override { return m_model.name(row); }
    QString columnName(int column) const override { return m_model.name(column); }
    void paintCell(QPainter& painter, const QRect& cell, int row, int column) override;

private:
    void paintLink(QPainter& painter, const QRect& box, const LinkMeasurement& link) const;

    const ConnectivityModel& m_model;
    QString m_from;
    QString m_to;
};

/// A barred circle: the way does not work.
void paintUnreachableMark(QPainter& painter, const QRectF& box);

}  // namespace swimscope::gui
