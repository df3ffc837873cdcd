#pragma once

#include <QRectF>

#include "engine/events/message_record.h"

class QPainter;

namespace swimscope::gui {

/// Paints the delivery status of a message as a check mark, an arrow, a cross or a dash in a
/// circle. Changes the painter's pen and brush.
void paintReceiptGlyph(QPainter& painter, const QRectF& rect, events::RecipientStatus status);

}  // namespace swimscope::gui
