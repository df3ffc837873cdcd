#pragma once

#include <QRectF>

#include "engine/monitor/events/message_record.h"

class QPainter;

namespace swimscope::gui {

/// Paints the delivery status of a message as a rounded shape: solid if confirmed, tinted if sent,
/// red if failed, and dashed if unknown. Changes the painter's pen and brush.
void paintReceiptShape(QPainter& painter, const QRectF& rect, double radius,
                       events::RecipientStatus status);
/// Paints the shape as a circle, with a check mark if confirmed and a cross if failed.
void paintReceiptGlyph(QPainter& painter, const QRectF& rect, events::RecipientStatus status);

}  // namespace swimscope::gui
