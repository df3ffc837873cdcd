#pragma once

#include <QList>
#include <QRectF>
#include <QString>

#include "engine/sim/frame/lab_frame.h"

class QPainter;

namespace swimscope::gui {

struct Theme;

/// The size of a lesson's picture, before it is scaled to the available space.
inline constexpr QSize kLessonCanvas(960, 400);

/// A text that was drawn, and its place on the canvas.
struct PaintedLabel {
    QString text;
    QRectF rect;
};

/// Draws the scene of `step` as large as fits into `area`. The packets are where they are at the
/// virtual time `now`, so a reply never appears before its request has arrived.
QList<PaintedLabel> paintLessonStep(QPainter& painter, const QRectF& area, const Theme& colors,
                                    const sim::LessonStep& step, base::Instant now);

}  // namespace swimscope::gui
