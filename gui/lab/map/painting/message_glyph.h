#pragma once

#include <QColor>
#include <QPointF>
#include <QString>

#include "engine/sim/frame/lab_frame.h"

class QPainter;

namespace swimscope::gui {

/// What a message is drawn as: one shape and one colour each.
enum class MessageStyle { Ping, Ack, Indirect, Nack, Gossip, PushPull, Opaque, Count };

MessageStyle messageStyle(sim::MessageKind kind);
QColor messageColor(MessageStyle style);
/// The word of the legend, translated.
QString messageStyleName(MessageStyle style);
/// The kind of one message, more exactly: "news of a suspicion".
QString messageKindLabel(sim::MessageKind kind);
/// Flying towards `angle` (radians, 0 to the right), about 11 pixels wide at a size of 1.
void paintMessage(QPainter& painter, const QPointF& center, MessageStyle style, double angle,
                  double size = 1);

}  // namespace swimscope::gui
