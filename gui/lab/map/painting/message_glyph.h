#pragma once

#include <QColor>
#include <QPointF>
#include <QString>

#include "engine/sim/frame/lab_frame.h"

class QPainter;

namespace swimscope::gui {

/// Visual category of a message. Each category has its own shape and color.
enum class MessageStyle { Ping, Ack, Indirect, Nack, Gossip, PushPull, Opaque, Count };

MessageStyle messageStyle(sim::MessageKind kind);
QColor messageColor(MessageStyle style);
/// Returns the translated legend label for a message style.
QString messageStyleName(MessageStyle style);
/// Returns the translated name of a message kind, which is more specific than its legend label.
QString messageKindLabel(sim::MessageKind kind);
/// Paints a message glyph pointing in direction `angle` (radians, 0 is right). The glyph is about
/// 11 pixels wide at size 1.
void paintMessage(QPainter& painter, const QPointF& center, MessageStyle style, double angle,
                  double size = 1);

}  // namespace swimscope::gui
