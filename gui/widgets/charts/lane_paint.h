#pragma once

#include <QRectF>
#include <QString>
#include <optional>
#include <span>

#include "engine/monitor/recording/timeline/lane_layout.h"
#include "engine/monitor/recording/timeline/wall_time_scale.h"

class QPainter;

/// Painting of node states over time. States differ in height, outline or mark as well as in color.
namespace swimscope::gui {

/// Paints one state in `box`, which has the full height of a lane. A wide box gets the state's
/// name.
void paintLaneState(QPainter& painter, const QRectF& box, diagnosis::MemberState state);
/// Paints the tick of a suspicion, centered on `x`.
void paintSuspicionTick(QPainter& painter, double x, double top, double height);
/// Paints the states and suspicions of a lane. Both must be sorted by time.
void paintLane(QPainter& painter, const recording::WallTimeScale& scale, double top, double height,
               std::span<const recording::StateInterval> intervals,
               std::span<const base::WallTime> suspicions);
/// Paints a collapsed lane, in which each state has its share of the height.
void paintLaneShares(QPainter& painter, const recording::WallTimeScale& scale, double top,
                     double height, std::span<const recording::StateShares> periods);
/// Paints the hatching of a period that was not observed.
void paintGap(QPainter& painter, const QRectF& box);
/// Paints those of `gaps` that overlap the scale.
void paintGaps(QPainter& painter, const recording::WallTimeScale& scale, double top, double height,
               std::span<const recording::TimeRange> gaps);
/// Paints the cursor if there is one within the scale.
void paintCursorLine(QPainter& painter, const recording::WallTimeScale& scale, double top,
                     double height, std::optional<base::WallTime> cursor);
/// Paint the label of a tick, and the badge with the time under the pointer. `top` is the middle of
/// the top edge. Both stay within a widget that is `width` pixels wide.
void paintTickLabel(QPainter& painter, const QPointF& top, const QString& text, int width);
void paintTimeBadge(QPainter& painter, const QPointF& top, const QString& text, int width);

}  // namespace swimscope::gui
