#include "gui/lab/map/painting/message_glyph.h"

#include <QCoreApplication>
#include <QPainter>
#include <QPolygonF>

#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

namespace {

struct MessageGlyphText {
    Q_DECLARE_TR_FUNCTIONS(MessageGlyph)
};

const QPolygonF& arrowShape() {
    static const QPolygonF shape{{{5.5, 0}, {-4.5, 4.6}, {-4.5, -4.6}}};
    return shape;
}

void paintRing(QPainter& painter, const QColor& color, bool dot) {
    painter.setPen(QPen(theme().surface, 4.6));
    painter.setBrush(theme().surface);
    painter.drawEllipse(QPointF(), 4.6, 4.6);
    painter.setPen(QPen(color, 2));
    painter.drawEllipse(QPointF(), 4.6, 4.6);
    if (dot) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(color);
        painter.drawEllipse(QPointF(), 1.8, 1.8);
    }
}

/// Paints a filled shape with an outline in the background color, so that it stands out from lines
/// behind it.
void paintFilledShape(QPainter& painter, const QPolygonF& shape, const QColor& color) {
    painter.setPen(QPen(theme().surface, 2.4, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(Qt::NoBrush);
    painter.drawPolygon(shape);
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawPolygon(shape);
}

void paintBarredArrow(QPainter& painter, const QColor& color) {
    painter.setPen(QPen(theme().surface, 4.2, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(theme().surface);
    painter.drawPolygon(arrowShape());
    painter.setPen(QPen(color, 1.7, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.drawPolygon(arrowShape());
    painter.drawLine(QPointF(-4, -5.4), QPointF(4, 5.4));
}

void paintDoubleBarGlyph(QPainter& painter, const QColor& color) {
    for (const double x : {-2.6, 2.6}) {
        painter.setPen(QPen(theme().surface, 5.4, Qt::SolidLine, Qt::FlatCap));
        painter.drawLine(QPointF(x, -6.4), QPointF(x, 6.4));
    }
    for (const double x : {-2.6, 2.6}) {
        painter.setPen(QPen(color, 2.8, Qt::SolidLine, Qt::FlatCap));
        painter.drawLine(QPointF(x, -5.6), QPointF(x, 5.6));
    }
}

void paintEncryptedGlyph(QPainter& painter, const QColor& color) {
    const QRectF box(-4, -4, 8, 8);
    painter.setPen(QPen(theme().surface, 2.4));
    painter.setBrush(color);
    painter.drawRect(box.adjusted(-1, -1, 1, 1));
}

}  // namespace

MessageStyle messageStyle(sim::MessageKind kind) {
    switch (kind) {
        case sim::MessageKind::Ping:
            return MessageStyle::Ping;
        case sim::MessageKind::IndirectPing:
            return MessageStyle::Indirect;
        case sim::MessageKind::Ack:
            return MessageStyle::Ack;
        case sim::MessageKind::Nack:
            return MessageStyle::Nack;
        case sim::MessageKind::Suspect:
        case sim::MessageKind::Alive:
        case sim::MessageKind::Dead:
        case sim::MessageKind::User:
        case sim::MessageKind::Gossip:
            return MessageStyle::Gossip;
        case sim::MessageKind::Stream:
            return MessageStyle::PushPull;
        case sim::MessageKind::Opaque:
            break;
    }
    return MessageStyle::Opaque;
}

QColor messageColor(MessageStyle style) {
    const Theme& t = theme();
    switch (style) {
        case MessageStyle::Ping:
        case MessageStyle::Indirect:
            return t.series1;
        case MessageStyle::Ack:
            return t.series2;
        case MessageStyle::Gossip:
            return t.series3;
        case MessageStyle::PushPull:
            return t.series4;
        case MessageStyle::Nack:
            return t.series5;
        case MessageStyle::Opaque:
        case MessageStyle::Count:
            break;
    }
    return t.series6;
}

QString messageStyleName(MessageStyle style) {
    switch (style) {
        case MessageStyle::Ping:
            return MessageGlyphText::tr("ping");
        case MessageStyle::Ack:
            return MessageGlyphText::tr("ack");
        case MessageStyle::Indirect:
            return MessageGlyphText::tr("indirect");
        case MessageStyle::Nack:
            return MessageGlyphText::tr("nack");
        case MessageStyle::Gossip:
            return MessageGlyphText::tr("gossip");
        case MessageStyle::PushPull:
            return MessageGlyphText::tr("TCP");
        case MessageStyle::Opaque:
        case MessageStyle::Count:
            break;
    }
    return MessageGlyphText::tr("encrypted");
}

QString messageKindLabel(sim::MessageKind kind) {
    switch (kind) {
        case sim::MessageKind::Ping:
            return MessageGlyphText::tr("Ping");
        case sim::MessageKind::IndirectPing:
            return MessageGlyphText::tr("Indirect probe request");
        case sim::MessageKind::Ack:
            return MessageGlyphText::tr("Ack");
        case sim::MessageKind::Nack:
            return MessageGlyphText::tr("Nack");
        case sim::MessageKind::Suspect:
            return MessageGlyphText::tr("Gossip: suspect");
        case sim::MessageKind::Alive:
            return MessageGlyphText::tr("Gossip: alive");
        case sim::MessageKind::Dead:
            return MessageGlyphText::tr("Gossip: dead");
        case sim::MessageKind::User:
            return MessageGlyphText::tr("User message");
        case sim::MessageKind::Gossip:
            return MessageGlyphText::tr("Compound message");
        case sim::MessageKind::Stream:
            return MessageGlyphText::tr("TCP segment (push/pull or ping)");
        case sim::MessageKind::Opaque:
            break;
    }
    return MessageGlyphText::tr("Encrypted or compressed");
}

void paintMessage(QPainter& painter, const QPointF& center, MessageStyle style, double angle,
                  double size) {
    const QColor color = messageColor(style);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(center);
    painter.scale(size, size);
    if (style != MessageStyle::Gossip) {
        painter.rotate(qRadiansToDegrees(angle));
    }
    switch (style) {
        case MessageStyle::Ping:
            paintRing(painter, color, /*dot=*/false);
            break;
        case MessageStyle::Indirect:
            paintRing(painter, color, /*dot=*/true);
            break;
        case MessageStyle::Ack:
            paintFilledShape(painter, arrowShape(), color);
            break;
        case MessageStyle::Nack:
            paintBarredArrow(painter, color);
            break;
        case MessageStyle::Gossip: {
            static const QPolygonF star = starShape(6.2, 2.7);
            paintFilledShape(painter, star, color);
            break;
        }
        case MessageStyle::PushPull:
            paintDoubleBarGlyph(painter, color);
            break;
        case MessageStyle::Opaque:
        case MessageStyle::Count:
            paintEncryptedGlyph(painter, color);
            break;
    }
    painter.restore();
}

}  // namespace swimscope::gui
