#pragma once

#include <array>

#include "engine/base/time.h"
#include "gui/models/connectivity/connectivity_model.h"
#include "gui/widgets/tables/matrix_view.h"

namespace swimscope::gui {

/// The round-trip times at which the cell color changes to the next level of Theme::heat. They are
/// fixed, so that a fast network always has pale cells.
inline constexpr std::array kHeatThresholds{
    std::chrono::milliseconds(2), std::chrono::milliseconds(5), std::chrono::milliseconds(20),
    std::chrono::milliseconds(50), std::chrono::milliseconds(150)};

/// Matrix of measured round-trip times. Columns are the probing nodes, like the observers of the
/// member views, and rows are the targets.
/// A cell shows its RTT or failure as text if the text fits.
class ConnectivityMatrix final : public MatrixView {
    Q_OBJECT

public:
    explicit ConnectivityMatrix(ConnectivityModel& model, QWidget* parent = nullptr);
    /// Adopts the model's nodes and partition groups.
    void syncWithModel();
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
};

/// Paints the slashed circle that marks an unreachable link.
void paintUnreachableIcon(QPainter& painter, const QRectF& box);

}  // namespace swimscope::gui
